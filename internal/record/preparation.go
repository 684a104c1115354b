package record

import (
	"encoding/json"
	"time"

	"gongzhi/internal/procedure"
)

// PreparationState is how far a Preparation has got.
type PreparationState string

// The states of a preparation.
const (
	PreparationWaiting   PreparationState = "waiting"
	PreparationReturned  PreparationState = "returned"
	PreparationSubmitted PreparationState = "submitted"
)

// Preparation is an application or an answer that an assistant has drafted (代拟), for somebody in the same unit to
// review and submit. It is not part of a case until then.
type Preparation struct {
	ID      string            `json:"id" doc:"the id to send as preparation.id when submitting it"`
	Version int64             `json:"version" doc:"the version, which grows with each change"`
	State   PreparationState  `json:"state" enum:"waiting,returned,submitted" doc:"the state of the preparation: waiting for review, returned to the assistant, or submitted"`
	Unit    string            `json:"unit" doc:"the code of the unit in which it is prepared and submitted"`
	Role    procedure.Role    `json:"role" doc:"the post that is to submit it"`
	Kind    procedure.Kind    `json:"kind" doc:"the code of the procedure"`
	Title   string            `json:"title" doc:"the title by which lists show the preparation"`
	Case    string            `json:"case,omitempty" doc:"the number of the task's case, or of the case that the filing has become"`
	Task    string            `json:"task,omitempty" doc:"the id of the task; empty for a filing"`
	By      string            `json:"by" doc:"the login of the assistant"`
	ByName  string            `json:"by_name" doc:"the name of the assistant"`
	At      time.Time         `json:"at" doc:"the time of the last change"`
	Signer  string            `json:"signer,omitempty" doc:"the name of whoever has submitted or returned the preparation"`
	Reason  string            `json:"reason,omitempty" doc:"the reason why the preparation was returned"`
	Content PreparedContent   `json:"content" doc:"the input of the assistant; empty once it is submitted"`
	Sheet   *PreparationSheet `json:"sheet,omitempty" doc:"the sheet on which the preparation was entered, if it is the result of a meeting"`
	// IsReentered is set while the result of a meeting is saved that its signer had sent back.
	IsReentered bool `json:"-"`
}

// PreparationSheet marks a preparation as one of the results of a meeting. An office enters these together, and may
// belong to another unit than their signer.
type PreparationSheet struct {
	Title  string           `json:"title" doc:"the name of the meeting's results, with its day"`
	Page   string           `json:"page" doc:"the console's page on which the results are entered and confirmed"`
	Office procedure.Holder `json:"office" doc:"the post that has entered the result, and whose holders may change it"`
}

// PreparedContent is what an assistant has entered.
type PreparedContent struct {
	Form       json.RawMessage      `json:"form,omitempty" doc:"the values that the assistant has entered in the form"`
	Files      []string             `json:"files,omitempty" doc:"the ids of the attached files"`
	Papers     []string             `json:"papers,omitempty" doc:"the files that fields of the form list"`
	Answer     procedure.Answer     `json:"answer,omitempty" doc:"the code of the proposed answer; absent for a filing"`
	Opinion    string               `json:"opinion,omitempty" doc:"the opinion that the assistant has drafted"`
	Target     *procedure.Holder    `json:"target,omitempty" doc:"the proposed recipient, if the answer needs one"`
	AlsoTo     []procedure.Holder   `json:"also_to,omitempty" doc:"the further recipients beside target"`
	ReturnTo   string               `json:"return_to,omitempty" doc:"the key of the stage to which the case is to go back"`
	Mode       procedure.ReturnMode `json:"mode,omitempty" enum:"rerun,straight" doc:"the way the case goes on after a return: rerun repeats every stage, and straight comes directly back to whoever returned it"`
	Disputed   []string             `json:"disputed,omitempty" doc:"the fields of the application that are to be corrected"`
	Hidden     []string             `json:"hidden,omitempty" doc:"the fields of the form that the assistant could not read"`
	HappenedOn string               `json:"happened_on,omitempty" doc:"the civil day of the step, if the assistant has named one"`
	LateReason string               `json:"late_reason,omitempty" doc:"the reason why the step is typed after that day"`
}
