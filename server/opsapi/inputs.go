package opsapi

import (
	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

type incidentsInput struct {
	rest.Paging
	Kind     ops.Kind  `query:"kind"`
	State    ops.State `query:"state" enum:"open,acknowledged,assigned,resolved,all" doc:"empty: what is not over"`
	Unit     string    `query:"unit" maxLength:"32" doc:"in the court of this unit, or of one below it"`
	Assignee string    `query:"assignee" maxLength:"64" doc:"user; me: the session's own"`
	Case     string    `query:"case" maxLength:"40" doc:"number of a case that stands still"`
	Text     string    `query:"text" maxLength:"100"`
}

type incidentInput struct {
	rest.IDPath
	rest.Paging // of its cases
}

// IncidentNote is an action on an incident with an optional comment. Version is the version that was read
// (optimistic locking).
type IncidentNote struct {
	Version int64  `json:"version" minimum:"1"`
	Text    string `json:"text,omitempty" maxLength:"500" text:"lines"`
}

// IncidentReason is an action on an incident with a required comment.
type IncidentReason struct {
	Version int64  `json:"version" minimum:"1"`
	Text    string `json:"text" minLength:"1" blank:"no" maxLength:"500" text:"lines"`
}

// IncidentAssignment assigns an incident to a user who monitors the same area.
type IncidentAssignment struct {
	Version int64  `json:"version" minimum:"1"`
	User    string `json:"user" minLength:"1" maxLength:"64"`
	Text    string `json:"text,omitempty" maxLength:"500" text:"lines"`
}

// RemedyOrder is a request to apply a repair to the cases of an incident.
type RemedyOrder struct {
	Remedy   ops.Remedy           `json:"remedy"`
	Version  int64                `json:"version" minimum:"1"`
	Reason   string               `json:"reason" minLength:"1" blank:"no" maxLength:"500" text:"lines"`
	Cases    []string             `json:"cases,omitempty" maxItems:"50" doc:"empty: all cases of the incident"`
	Target   *cases.Target        `json:"target,omitempty"`
	Days     int                  `json:"days,omitempty" minimum:"1" maximum:"366"`
	Notice   string               `json:"notice,omitempty" maxLength:"80" doc:"to be displayed again"`
	ReturnTo string               `json:"return_to,omitempty" maxLength:"64"`
	Mode     procedure.ReturnMode `json:"mode,omitempty" enum:"rerun,straight"`
	Files    []string             `json:"files,omitempty" maxItems:"50" doc:"what an outside body has answered"`

	secondPerson string // the name of the second person, once he has approved
}

type proposalsInput struct {
	State ops.ProposalState `query:"state" default:"pending"`
	After string            `query:"after" maxLength:"80" doc:"the last id of the page before; a page shorter than limit is the last"`
	Limit int               `query:"limit" minimum:"1" maximum:"200" default:"200"`
}

// SecondOpinion is the second person's reason for approving or declining a proposal.
type SecondOpinion struct {
	Reason string `json:"reason" minLength:"1" blank:"no" maxLength:"500" text:"lines"`
}

type viewsInput struct {
	Page string `query:"page" maxLength:"40" doc:"views of this page only"`
}

// ViewPath names a saved view. The client chooses the id.
type ViewPath struct {
	ID string `path:"id" minLength:"16" maxLength:"64" pattern:"^[A-Za-z0-9_-]+$"`
}

// ViewInput is a request to save a page's filter under a name.
type ViewInput struct {
	Page  string `json:"page" minLength:"1" maxLength:"40" pattern:"^[a-z-]+$" doc:"such as ops"`
	Name  string `json:"name" minLength:"1" blank:"no" maxLength:"40"`
	Query string `json:"query" maxLength:"500" doc:"of the page's address, without the question mark"`
}

type viewInput struct {
	ViewPath
	Body ViewInput
}
