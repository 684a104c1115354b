package admin

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// UnitPath is the path parameter of a unit code.
type UnitPath struct {
	Code string `path:"code" maxLength:"32"`
}

type usersInput struct {
	Text  string `query:"text" maxLength:"50" doc:"a text to find in the login or the name; or each of its words there, or in the unit and the name of one post"`
	Unit  string `query:"unit" maxLength:"32" doc:"the code of a unit in which the users must have a post"`
	After string `query:"after" maxLength:"64" doc:"the last login of the page before; a page shorter than limit is the last"`
	Limit int    `query:"limit" minimum:"1" maximum:"200" default:"200"`
}

type peopleInput struct {
	Text   string            `query:"text" maxLength:"100" doc:"the words to find; all must stand in the name, the login, or the unit and the post of a person"`
	Role   procedure.Role    `query:"role" maxLength:"64" doc:"the role that the people must have"`
	Levels []procedure.Level `query:"levels,explode" enum:"city,district,department,street,community" doc:"the levels to search; the people have the post in a unit of one of them"`
	Near   string            `query:"near" maxLength:"32" doc:"the unit whose people come first; default: that of the active post"`
	Limit  int               `query:"limit" minimum:"1" maximum:"50" default:"20"`
}

// NewUser is the body that creates an account.
type NewUser struct {
	ID       string `json:"id" minLength:"2" maxLength:"64" pattern:"^[a-z0-9][a-z0-9._-]*$"`
	Name     string `json:"name" minLength:"1" maxLength:"50"`
	Password string `json:"password" minLength:"1" maxLength:"256"`
}

// UserChange is a partial update of an account.
type UserChange struct {
	Name     *string `json:"name,omitempty" minLength:"1" maxLength:"50"`
	Disabled *bool   `json:"disabled,omitempty"`
	Password *string `json:"password,omitempty" minLength:"1" maxLength:"256"`
}

// NewPost is the body that gives a user a post for a term.
type NewPost struct {
	User   string         `json:"user" minLength:"1" maxLength:"64"`
	Unit   string         `json:"unit" minLength:"1" maxLength:"32"`
	Role   procedure.Role `json:"role,omitempty" maxLength:"64" doc:"a built-in post; either this or custom"`
	Custom string         `json:"custom,omitempty" maxLength:"64" doc:"the id of a custom post; the response is the row of its first duty"`
	From   string         `json:"from" format:"date"`
	To     string         `json:"to,omitempty" format:"date" forever:"9999-12-31" doc:"the last day of the term; empty or 9999-12-31 if it has no end"`
}

// NewUnit is the body that adds a unit to the tree.
type NewUnit struct {
	Code   string          `json:"code" minLength:"1" maxLength:"32" pattern:"^[A-Za-z0-9-]+$"`
	Name   string          `json:"name" minLength:"1" maxLength:"80"`
	Level  procedure.Level `json:"level" enum:"city,district,department,street,community"`
	Parent string          `json:"parent,omitempty" maxLength:"32"`
}

// UnitChange is a partial update of a unit: its name, or whether it is disabled.
type UnitChange struct {
	Name     *string `json:"name,omitempty" minLength:"1" maxLength:"80"`
	Disabled *bool   `json:"disabled,omitempty"`
}

type unitChangeInput struct {
	UnitPath
	Body UnitChange
}

type yearInput struct {
	Year int `path:"year" minimum:"1900" maximum:"2300"`
	Body YearChange
}

// YearChange is the holidays of a year, with the revision of the calendar in which they were edited.
type YearChange struct {
	calendar.YearTable
	rest.Revised
}

// CalendarText is a year's holidays as text: the official notice, the common public data format, or this
// project's format.
type CalendarText struct {
	Text string `json:"text" minLength:"1" maxLength:"65536" text:"lines"`
}

// RedateOrder is the body that recomputes running deadlines with the current calendar.
type RedateOrder struct {
	Cases  []string `json:"cases" maxItems:"1000" required:"false" doc:"the numbers of the cases chosen"`
	All    bool     `json:"all,omitempty" doc:"whether to take all cases whose deadlines would move"`
	Reason string   `json:"reason" minLength:"1" maxLength:"500" text:"lines"`
}
