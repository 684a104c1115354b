package record

import (
	"slices"

	"gongzhi/internal/procedure"
)

// DistrictSetup is what a district has chosen on the setup page (开始使用). The zero value uses every procedure.
type DistrictSetup struct {
	Unused       []string `json:"unused,omitempty"`        // the groups of built-in procedures that are switched off
	Unconfirmed  bool     `json:"unconfirmed,omitempty"`   // Unused is still the default of a new district
	RulesChecked bool     `json:"rules_checked,omitempty"` // an administrator has accepted the rules as they are
}

// Uses reports whether a group of procedures is switched on. The empty group, that of a district's own
// procedures, always is.
func (s DistrictSetup) Uses(group string) bool { return !slices.Contains(s.Unused, group) }

// Founding is the first administrator of an installation, with the district if there is no unit yet.
type Founding struct {
	District     *Unit // nil: the post is in a unit that exists
	Setup        DistrictSetup
	User         User
	PasswordHash string
	Post         Post
}

// ErrFounded returns the refusal of a Founding in an installation that is already in use.
func ErrFounded() error {
	return procedure.Conflictf("founding.done", "本系统已启用，该网址已失效。请使用账号登录。")
}
