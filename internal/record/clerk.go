package record

import (
	"time"

	"gongzhi/internal/procedure"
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
}

// ClerkChange adds namings to a case, and takes others off its list.
type ClerkChange struct {
	Case    Case
	Unit    string // the unit in which the clerks work
	Named   []Clerk
	Removed []Clerk // one that had lapsed has no EndedBy
	// Lapse says why the system has ended the namings in Removed, or is "". The clerks, Namer and Served are told.
	Lapse  string
	Namer  procedure.Holder   // the post that can name others
	Served []procedure.Holder // the posts for which the clerks have worked
}
