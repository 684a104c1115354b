package record

import (
	"strings"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// Clerk is one naming of a colleague for the clerical work of a case (经办人).
type Clerk struct {
	User    string           `json:"user" doc:"the login of the clerk"`
	Name    string           `json:"name" doc:"the name of the clerk"`
	Post    string           `json:"post" doc:"the titles of the clerk's posts in the unit at the time of the naming"`
	NamedBy procedure.Actor  `json:"named_by" doc:"the person who named the clerk"`
	NamedAt time.Time        `json:"named_at" doc:"the time of the naming"`
	EndedBy *procedure.Actor `json:"ended_by,omitempty" doc:"the person who ended the naming; absent if it stands, or has lapsed with the clerk's post or the case"`
	EndedAt *time.Time       `json:"ended_at,omitempty" doc:"the time at which that person ended it"`
	Active  bool             `json:"active" doc:"whether the naming gives its rights today"`

	// Turn counts the earlier namings of the same user in the case.
	Turn int `json:"-"`
	// Listed is set until a change of the case's clerks leaves the naming out. A listed naming may have lapsed.
	Listed bool `json:"-"`
	// Limited is set if the case let its clerks only draft at the time of the naming.
	Limited bool `json:"-"`
}

// IsForAnyClerk reports whether t is an open task of the organiser that every able clerk of its case can answer. That
// is not so for a second entry, since a clerk may have made the first.
func (t Task) IsForAnyClerk(c Case, p procedure.Procedure) bool {
	organiser := procedure.Holder{Unit: c.Unit, Role: p.OrganiserOf(c.InitiatorRole)}
	isWithOrganiser := t.Holder.User == "" && t.Holder.IsSame(organiser) && t.Added == "" && t.Owner == nil
	isClerical := len(p.Clerks.Answers[t.Stage]) > 0 && t.Stage != procedure.SecondEntryStage
	return t.State == TaskOpen && isWithOrganiser && isClerical
}

// DescribeClerks returns the Chinese phrase which says that some clerks can answer a task.
func DescribeClerks(clerks []Clerk) string {
	return "可由经办人" + strings.Join(slicex.Map(clerks, func(c Clerk) string { return c.Name }), "、") + "办理"
}

// ClerkChange adds namings to a case, and takes others off its list.
type ClerkChange struct {
	Case    Case
	Named   []Clerk
	Removed []Clerk // one that had lapsed has no EndedBy
}
