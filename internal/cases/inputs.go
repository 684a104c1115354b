package cases

import (
	"encoding/json"

	"gongzhi/procedure"
)

// CaseInput is a request to file a case.
type CaseInput struct {
	Kind        procedure.Kind  `json:"kind" minLength:"1" maxLength:"64"`
	Form        json.RawMessage `json:"form"`
	Files       []string        `json:"files" maxItems:"50" required:"false"`
	Reference   string          `json:"reference,omitempty" maxLength:"64" doc:"a service account's own number for the case; it files one case for each"`
	Draft       string          `json:"draft,omitempty" maxLength:"80" doc:"the draft it was written in, removed when the case is filed"`
	Preparation *PreparationRef `json:"preparation,omitempty" doc:"the assistant's filing that this one submits; the record names both"`
}

// Target is the recipient of an action: a role or a person in a unit.
type Target struct {
	Unit string         `json:"unit" minLength:"1" maxLength:"32"`
	Role procedure.Role `json:"role,omitempty" maxLength:"64"`
	User string         `json:"user,omitempty" maxLength:"64"`
}

// CaseAction is a request for an action on a case.
type CaseAction struct {
	Action  procedure.Action `json:"action" enum:"withdraw,terminate,copy,pause,resume,complain,suspend,continue,republish,amend,separate,urge"`
	Stage   string           `json:"stage,omitempty" maxLength:"64" doc:"the amendment to open; the result names its task"`
	Opinion string           `json:"opinion,omitempty" maxLength:"20000" text:"lines"`
	Target  *Target          `json:"target,omitempty"`
	Ground  string           `json:"ground,omitempty" maxLength:"32"`
	Notice  string           `json:"notice,omitempty" maxLength:"80" doc:"to be displayed again"`
	Days    int              `json:"days,omitempty" minimum:"1" maximum:"90" doc:"of that display"`
	Files   []string         `json:"files,omitempty" maxItems:"50"`
	// SecondPerson is set by the server: see record.Command.
	SecondPerson string `json:"-"`
}

// TaskAction is a request for an action on a task.
type TaskAction struct {
	Action      procedure.Action     `json:"action" enum:"answer,transfer,delegate,add_before,add_after,remove_signer,take_back,urge,read,escalate,extend,send_back"`
	Answer      procedure.Answer     `json:"answer,omitempty" maxLength:"32"`
	Opinion     string               `json:"opinion,omitempty" maxLength:"20000" text:"lines"`
	Files       []string             `json:"files,omitempty" maxItems:"50"`
	Public      bool                 `json:"public,omitempty" doc:"publishes what needs.public names, for everybody to read"`
	Fields      json.RawMessage      `json:"fields,omitempty"`
	Form        json.RawMessage      `json:"form,omitempty" doc:"the application as corrected, where needs.form is set (补正)"`
	Preparation *PreparationRef      `json:"preparation,omitempty" doc:"the assistant's answer that this one submits; the record names both"`
	Happened    *HappenedInput       `json:"happened,omitempty" doc:"of an answer whose step was taken on an earlier day, where needs.earliest_day is set"`
	Disputed    []string             `json:"disputed,omitempty" maxItems:"100" doc:"fields of the application that must be corrected, where needs.disputed is set"`
	Target      *Target              `json:"target,omitempty"`
	AlsoTo      []Target             `json:"also_to,omitempty" maxItems:"20" doc:"the people beside target, where needs.to.people allows several"`
	ReturnTo    string               `json:"return_to,omitempty" maxLength:"64"`
	Mode        procedure.ReturnMode `json:"mode,omitempty" enum:"rerun,straight"`
	Join        string               `json:"join,omitempty" maxLength:"80" doc:"the number of the case to join this one to, where needs.join is set"`
	Removed     string               `json:"removed,omitempty" maxLength:"80"`
	Days        int                  `json:"days,omitempty" minimum:"1" maximum:"366"` // of an extension
	All         bool                 `json:"all,omitempty" doc:"of urge: also everybody else who has not answered in the stage of this task, and can be urged now"`
	// SecondPerson is set by the server: see record.Command.
	SecondPerson string `json:"-"`
}
