package opsapi

import (
	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// BatchCases is a filter that selects open cases for a batch.
type BatchCases struct {
	Kind  procedure.Kind      `json:"kind,omitempty" maxLength:"64"`
	State procedure.CaseState `json:"state,omitempty" enum:"running,executing"`
	Card  string              `json:"card,omitempty" enum:"yellow,red"`
	Unit  string              `json:"unit,omitempty" maxLength:"32" doc:"the code of a unit; it selects the cases filed by this unit, or by one below it"`
	Stage string              `json:"stage,omitempty" maxLength:"64" doc:"the key of a stage; it selects the cases with an open task of this stage, and that task only"`
	Text  string              `json:"text,omitempty" maxLength:"100"`
}

// BatchIncidents is a filter that selects the cases blocked by unresolved incidents.
type BatchIncidents struct {
	Kind     ops.Kind  `json:"kind"`
	ID       string    `json:"id,omitempty" maxLength:"80" doc:"the id of the only incident to select"`
	State    ops.State `json:"state,omitempty" enum:"open,acknowledged,assigned"`
	Unit     string    `json:"unit,omitempty" maxLength:"32"`
	Assignee string    `json:"assignee,omitempty" maxLength:"64" doc:"the login of the assignee; me for the session's own"`
	Case     string    `json:"case,omitempty" maxLength:"40" doc:"the number of a case; it selects the incidents that hold it up"`
	Stage    string    `json:"stage,omitempty" maxLength:"64" doc:"the key of a stage; it selects the incidents about a task of this stage"`
	Text     string    `json:"text,omitempty" maxLength:"100"`
}

// BatchRow names a row of GET /ops/rows.
type BatchRow struct {
	Case string `json:"case" maxLength:"40" doc:"the number of the row's case"`
	Task string `json:"task,omitempty" maxLength:"80" doc:"the id of the row's task, if it has one"`
}

// BatchOrder is a request to apply one repair to many cases. Exactly one of Rows, Cases and Incidents selects them.
type BatchOrder struct {
	Rows      []BatchRow      `json:"rows,omitempty" maxItems:"1000" doc:"the chosen rows of GET /ops/rows; one that is no longer listed, or does not offer the remedy, is left out"`
	Cases     *BatchCases     `json:"cases,omitempty"`
	Incidents *BatchIncidents `json:"incidents,omitempty"`
	Remedy    ops.Remedy      `json:"remedy" enum:"urge,reassign,escalate,extend,resume,copy,terminate,suspend,continue,retry,hold,rewind,reconcile,abandon,redeliver"`
	Reason    string          `json:"reason" minLength:"1" blank:"no" maxLength:"500" text:"lines"`
	Target    *cases.Target   `json:"target,omitempty"`
	Days      int             `json:"days,omitempty" minimum:"1" maximum:"366"`
}

// BatchDecision is a request to run, stop or resume a batch. Version is the version that was read (optimistic locking).
type BatchDecision struct {
	Version int64  `json:"version" minimum:"1"`
	Text    string `json:"text,omitempty" maxLength:"500" text:"lines"`
}

// BatchOpinion is the second person's approval of a batch.
type BatchOpinion struct {
	Version int64  `json:"version" minimum:"1"`
	Reason  string `json:"reason" minLength:"1" blank:"no" maxLength:"500" text:"lines"`
}

type batchRemediesInput struct {
	Kind ops.Kind `query:"kind" doc:"the kind of the incidents; empty for a batch of cases"`
}

type batchItemsInput struct {
	rest.IDPath
	rest.Paging
	State ops.ItemState `query:"state"`
}

// BatchView is a batch with what the session may do with it now.
type BatchView struct {
	ops.Batch
	May BatchRights `json:"may"`
}

// BatchRights is what the session may do with a batch now.
type BatchRights struct {
	Confirm bool `json:"confirm"`
	Run     bool `json:"run"`
	Stop    bool `json:"stop"`
	Resume  bool `json:"resume"`
}
