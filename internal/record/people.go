package record

import (
	"cmp"
	"time"

	"gongzhi/internal/procedure"
)

// Post is a role held by a user in a unit for a term.
type Post struct {
	ID       string         `json:"id" doc:"the id of the appointment"`
	User     string         `json:"user" doc:"the login of the holder"`
	Unit     string         `json:"unit" doc:"the code of the unit in which the post is held"`
	UnitName string         `json:"unit_name" doc:"the name of that unit"`
	Role     procedure.Role `json:"role" doc:"the code of the role, by which procedures address the post"`
	RoleName string         `json:"role_name" doc:"the Chinese title of the post"`
	Custom   string         `json:"custom,omitempty" doc:"the custom post of which this is one duty; role_name is its title"`
	From     string         `json:"from" doc:"the first day of the term, as YYYY-MM-DD"`
	To       string         `json:"to,omitempty" doc:"the last day of the term, as YYYY-MM-DD; empty if the term has no end"`
	Waits    bool           `json:"waits,omitempty" doc:"whether the appointment holds only once a second person has confirmed it (复核)"`
	Revision int64          `json:"revision,omitempty" doc:"the revision of the office and the superior, to be sent with a change of them; only in the posts of an account"`
	Placement
}

// Watched is an administrator's change to a protected post or account, or to a district's rules,
// pending a second person's approval.
type Watched struct {
	Post     *Post        `json:"post,omitempty"`     // to be given
	Duties   []Post       `json:"duties,omitempty"`   // the further duties of Post, if it is a custom post
	Ends     string       `json:"ends,omitempty"`     // the id of a post to be ended
	Disable  bool         `json:"disable,omitempty"`  // the account is disabled
	Enable   bool         `json:"enable,omitempty"`   // the account is enabled again
	User     string       `json:"user,omitempty"`     // whose account it is about otherwise
	Password string       `json:"password,omitempty"` // the hash of a new password
	Factor   bool         `json:"factor,omitempty"`   // the second factor is taken away
	Identity *string      `json:"identity,omitempty"` // the login at the identity provider to be bound; empty: none
	Rules    *RuleVersion `json:"rules,omitempty"`    // to be put in force

	Workplace *string `json:"workplace,omitempty"` // the workplace account to be set; empty: none

	Placements map[string]Placement `json:"placements,omitempty"` // to be set, by the id of a post
}

// Subject returns the login of the user whose post or account is changed, or "" if the change names none.
func (w Watched) Subject() string {
	if w.Post != nil {
		return w.Post.User
	}
	return w.User
}

// User is an account.
type User struct {
	ID       string `json:"id"` // login
	Name     string `json:"name"`
	Disabled bool   `json:"disabled"`
	Posts    []Post `json:"posts,omitempty"`

	PasswordSince time.Time `json:"-"` // when the password was set; zero if unknown
	PasswordGiven bool      `json:"-"` // somebody else has set the password
	// Qualifier tells the user apart from another of the same name in the district. It is the unit, a post or the
	// login, and is set only when a single account is read.
	Qualifier  string `json:"-"`
	SharesUnit bool   `json:"-"` // with a namesake
}

// Title returns the name under which the user's actions are recorded: «张伟（区财政局）» if there is a namesake.
func (u User) Title() string {
	if u.Qualifier == "" {
		return u.Name
	}
	return u.Name + "（" + u.Qualifier + "）"
}

// TitleInUnit returns the user's name for texts that name the unit anyway. It is qualified only if the same
// unit has a namesake.
func (u User) TitleInUnit() string {
	if u.SharesUnit {
		return u.Title()
	}
	return u.Name
}

// Factor is a user's TOTP second factor (动态口令). Secrets are in base32.
type Factor struct {
	Secret     string    // empty: there is none
	Prepared   string    // a new secret, which takes effect when the user enters one of its codes
	Lost       bool      // a secret exists, but the installation's key cannot decrypt it
	Since      time.Time // when Secret took effect
	Recoveries int       // how many recovery codes are left
}

// On reports whether signing in requires the second factor.
func (f Factor) On() bool { return f.Secret != "" || f.Lost }

// UserFilter selects accounts. Zero values do not filter.
type UserFilter struct {
	Text string // in the login or the name; or each of its words there, or in the unit and the name of one post
	ID   string // exactly this login
	Unit string // with a post there
	// the users of the subtree with this path: those with a post there on Day or later, and those without any whose
	// last one was there
	Area  string
	Day   string // the day on which Area is evaluated
	InUse bool   // without disabled accounts
	After string // the login that the page before ended with
	Limit int    // 0: all
}

// PeopleFilter selects users to whom a task can be assigned. Zero values do not filter.
type PeopleFilter struct {
	Text   string // each of its words occurs in the name, the login, or the unit and the name of one post
	Role   procedure.Role
	Levels []procedure.Level // the levels of the unit of the post
	Day    string            // on which the post is held
	Near   string            // whose people come first: a unit
	Limit  int
}

// UserChange is a partial update of an account. Nil fields are not written, so concurrent changes to them survive.
type UserChange struct {
	Name         *string
	Disabled     *bool
	PasswordHash *string
	Given        bool // the password is set by somebody else
}

// UnitChange is a partial update of a unit. Nil fields are not written.
type UnitChange struct {
	Name     *string
	Disabled *bool
}

// Delegation is a 委托授权: for a period and for named procedures, both see the task; the record says «B 代 A».
type Delegation struct {
	ID        string           `json:"id"`
	From      string           `json:"from"` // user A
	FromName  string           `json:"from_name"`
	To        string           `json:"to"` // user B
	ToName    string           `json:"to_name"`
	FromTitle string           `json:"from_title,omitempty" doc:"the name to show, if there is a namesake"`
	ToTitle   string           `json:"to_title,omitempty" doc:"the name to show, if there is a namesake"`
	Kinds     []procedure.Kind `json:"kinds"` // empty: all
	Begin     string           `json:"begin"` // civil days, inclusive
	End       string           `json:"end"`
	Revoked   *time.Time       `json:"revoked,omitempty"`
}

// Delegator returns the name under which the delegator is shown and recorded, as User.Title does.
func (d Delegation) Delegator() string { return cmp.Or(d.FromTitle, d.FromName) }

// HolderQuery asks which units hold a seat of a case.
type HolderQuery = procedure.HolderQuery
