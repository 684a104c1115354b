package admissions

import "gongzhi/internal/procedure"

// RefusalKind is the procedure by which a community refuses work that was not admitted.
const RefusalKind procedure.Kind = "refusal"

// RefusedWork are the fields of a refusal's form that the burden ledger reads.
type RefusedWork struct {
	Assigner string `json:"department"` // the code of the department or street that has handed the work down
	Matter   string `json:"matter"`
	Demanded string `json:"demanded"` // the day on which it was handed down; empty for the day of the refusal
	Reason   string `json:"reason"`   // empty if the community has left the choice to the server
}

// RefusalHooks is what the burden ledger needs of the procedure of refusals.
type RefusalHooks struct {
	// Responses are the stages at which the unit that has handed the work down answers.
	Responses []string
	// Dispute is the answer with which it objects.
	Dispute procedure.Answer
	// Ruling is the stage at which the office rules on an objection.
	Ruling string
	// Reasons has the text of each value of RefusedWork.Reason.
	Reasons map[string]string
}
