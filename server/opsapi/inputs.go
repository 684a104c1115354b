package opsapi

import (
	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

type incidentsInput struct {
	rest.Paging
	Kind     ops.Kind  `query:"kind" doc:"the code of the only kind of incident to list"`
	State    ops.State `query:"state" enum:"open,acknowledged,assigned,resolved,all" doc:"the state of the incidents to list; by default all that are not resolved"`
	Unit     string    `query:"unit" maxLength:"32" doc:"the code of a unit; it selects the incidents for which this unit, or one below it, is responsible"`
	Assignee string    `query:"assignee" maxLength:"64" doc:"the login of the assignee; me for the session's own"`
	Case     string    `query:"case" maxLength:"40" doc:"the number of a case that the incidents block"`
	Text     string    `query:"text" maxLength:"100" doc:"a text to find in the incident's sentence, cause, responsible party or assignee's name"`
}

type incidentInput struct {
	rest.IDPath
	rest.Paging // the page of its cases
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
	Remedy   ops.Remedy           `json:"remedy" doc:"the code of one of the incident's allowed remedies, such as extend"`
	Version  int64                `json:"version" minimum:"1" doc:"the version of the incident that the caller has read"`
	Reason   string               `json:"reason" minLength:"1" blank:"no" maxLength:"500" text:"lines" doc:"the reason for the remedy, which is recorded"`
	Cases    []string             `json:"cases,omitempty" maxItems:"50" doc:"the numbers of the cases to apply the remedy to; empty for all cases of the incident"`
	Target   *cases.Target        `json:"target,omitempty" doc:"the recipient, where the remedy's needs.target is set"`
	Days     int                  `json:"days,omitempty" minimum:"1" maximum:"366" doc:"the length of the extension or the new display in days, at most the remedy's needs.days"`
	Notice   string               `json:"notice,omitempty" maxLength:"80" doc:"the id of the notice to be displayed again"`
	ReturnTo string               `json:"return_to,omitempty" maxLength:"64" doc:"the key of the stage to which the case goes back, for send_back"`
	Mode     procedure.ReturnMode `json:"mode,omitempty" enum:"rerun,straight" doc:"the way the case goes on after send_back: rerun repeats every stage, and straight comes directly back to the stage that it left"`
	Files    []string             `json:"files,omitempty" maxItems:"50" doc:"the ids of the files with an outside body's answer"`

	secondPerson string // the name of the second person, once he has approved
	details      string // of the confirmed proposal: see describeOrder
	extendsCase  bool   // the extension is that of an emergency's period, and not of a task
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
	Page string `query:"page" maxLength:"40" doc:"the page whose saved views are listed"`
}

// ViewPath names a saved view. The client chooses the id.
type ViewPath struct {
	ID string `path:"id" minLength:"16" maxLength:"64" pattern:"^[A-Za-z0-9_-]+$"`
}

// ViewInput is a request to save a page's filter under a name.
type ViewInput struct {
	Page  string `json:"page" minLength:"1" maxLength:"40" pattern:"^[a-z-]+$" doc:"the page to which the view belongs, such as ops"`
	Name  string `json:"name" minLength:"1" blank:"no" maxLength:"40"`
	Query string `json:"query" maxLength:"500" doc:"the query of the page's address, without the question mark"`
}

type viewInput struct {
	ViewPath
	Body ViewInput
}
