package cases

import (
	"encoding/json"

	"gongzhi/internal/procedure"
)

// CaseInput is a request to file a case.
type CaseInput struct {
	Kind        procedure.Kind  `json:"kind" minLength:"1" maxLength:"64" doc:"the code of the procedure to start, as GET /procedures lists it"`
	Form        json.RawMessage `json:"form" doc:"the application: a JSON object that fits the schema of the procedure's form"`
	Files       []string        `json:"files" maxItems:"50" required:"false" doc:"the ids of the files to attach, from POST /attachments"`
	Reference   string          `json:"reference,omitempty" maxLength:"64" doc:"a service account's own number for the case; it files one case for each"`
	Draft       string          `json:"draft,omitempty" maxLength:"80" doc:"the draft it was written in, removed when the case is filed"`
	Preparation *PreparationRef `json:"preparation,omitempty" doc:"the assistant's filing that this one submits; the record names both"`
}

// Target is the recipient of an action: a role or a person in a unit.
type Target struct {
	Unit string         `json:"unit" minLength:"1" maxLength:"32" doc:"the code of the recipient's unit"`
	Role procedure.Role `json:"role,omitempty" maxLength:"64" doc:"the code of the recipient's role in that unit"`
	User string         `json:"user,omitempty" maxLength:"64" doc:"the login of the recipient, if one person is meant"`
}

// CaseAction is a request for an action on a case.
type CaseAction struct {
	Action  procedure.Action `json:"action" enum:"withdraw,terminate,copy,pause,resume,complain,suspend,continue,republish,extend,amend,separate,urge,set_aside,close_review" doc:"the action to take. terminate is refused here: it is proposed with POST /cases/{number}/remedies, and needs a second person"`
	Stage   string           `json:"stage,omitempty" maxLength:"64" doc:"the amendment to open; the result names its task"`
	Opinion string           `json:"opinion,omitempty" maxLength:"20000" text:"lines"`
	Target  *Target          `json:"target,omitempty"`
	Ground  string           `json:"ground,omitempty" maxLength:"32"`
	Notice  string           `json:"notice,omitempty" maxLength:"80" doc:"the id of the notice to be displayed again"`
	Days    int              `json:"days,omitempty" minimum:"1" maximum:"90" doc:"the length of the new display in days, or the working days by which the period of an emergency is extended"`
	Files   []string         `json:"files,omitempty" maxItems:"50"`
	// SecondPerson is set by the server: see record.Command.
	SecondPerson string `json:"-"`

	isAfterMeeting bool // the review is closed because the meeting's result is being entered
}

// TaskAction is a request for an action on a task.
type TaskAction struct {
	Action      procedure.Action     `json:"action" enum:"answer,transfer,delegate,add_before,add_after,remove_signer,take_back,urge,read,escalate,extend,send_back" doc:"the action to take; the actions of the case say which are allowed, and what each needs. send_back is refused here: it is proposed with POST /cases/{number}/remedies, and needs a second person"`
	Answer      procedure.Answer     `json:"answer,omitempty" maxLength:"32" doc:"the code of one of the task's options, for the action answer"`
	Opinion     string               `json:"opinion,omitempty" maxLength:"20000" text:"lines" doc:"the opinion that goes with an answer, or the reason for another action"`
	Files       []string             `json:"files,omitempty" maxItems:"50" doc:"the ids of the files to attach, from POST /attachments"`
	Fields      json.RawMessage      `json:"fields,omitempty" doc:"the values of the form that belongs to the answer, as a JSON object"`
	Form        json.RawMessage      `json:"form,omitempty" doc:"the application as corrected, where needs.form is set (补正)"`
	Preparation *PreparationRef      `json:"preparation,omitempty" doc:"the assistant's answer that this one submits; the record names both"`
	Happened    *HappenedInput       `json:"happened,omitempty" doc:"the day of an answer's step, if it was taken on an earlier day; only where needs.earliest_day is set"`
	Disputed    []string             `json:"disputed,omitempty" maxItems:"100" doc:"the fields of the application that must be corrected, where needs.disputed is set"`
	Target      *Target              `json:"target,omitempty" doc:"the recipient, where needs.target is set"`
	NameClerk   bool                 `json:"name_clerk,omitempty" doc:"whether a transfer also names the person in target as a clerk of the case (经办人)"`
	AlsoTo      []Target             `json:"also_to,omitempty" maxItems:"20" doc:"the people beside target, where needs.to.people allows several"`
	ReturnTo    string               `json:"return_to,omitempty" maxLength:"64" doc:"the key of the stage to which the case goes back, one of needs.return_to"`
	Mode        procedure.ReturnMode `json:"mode,omitempty" enum:"rerun,straight" doc:"the way the case goes on after a return: rerun repeats every stage, and straight comes directly back to whoever returned it"`
	Join        string               `json:"join,omitempty" maxLength:"80" doc:"the number of the case to join this one to, where needs.join is set"`
	Removed     string               `json:"removed,omitempty" maxLength:"80" doc:"the task id of the signer to remove, one of needs.removable; only for remove_signer"`
	Days        int                  `json:"days,omitempty" minimum:"1" maximum:"366" doc:"the length of an extension in days, at most needs.days"`
	All         bool                 `json:"all,omitempty" doc:"whether urge also reaches everybody else who has not answered in the stage of this task, and can be urged now"`
	Seen        int64                `json:"seen,omitempty" minimum:"1" doc:"the value of batch.seen in the task's row, if the answer is one of a batch. The answer is refused if the form has changed since, or if the task must be answered singly. The case gets its own copy of each file"`
	// SecondPerson is set by the server: see record.Command.
	SecondPerson string `json:"-"`
}
