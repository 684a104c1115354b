package admissions

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Hooks are what the burden ledger (减负台账) and the joint meeting's sheet need of the procedure.
type Hooks struct {
	Stages Stages
	// NotBegun is the answer that a community has done none of an emergency's work.
	NotBegun procedure.Answer
	// Rectified is the answer of an inquiry that upholds a complaint, and lets the work go on.
	Rectified procedure.Answer
	// FirstDay returns the day from which work is admitted that was published on a day.
	FirstDay func(term Term, published calendar.Date) calendar.Date
	// ProposeReports returns the value of the field "reports" that is proposed to the joint meeting.
	ProposeReports func(term Term, today calendar.Date) string
	// StateName returns a state in the words of the procedure.
	StateName func(procedure.CaseState) string
	// EndName returns what pages show in place of StateName, if that differs.
	EndName func(procedure.CaseState) string
	// Refusal describes the procedure of RefusalKind.
	Refusal RefusalHooks
}

// Stages are the names of the procedure's stages.
type Stages struct {
	FormalReview, Decision, Publication, Funding, Handover, Inquiry string
	// Reviews are the other stages before the decision.
	Reviews []string
	// Hearings and JointReview are those of them whose opinions the joint meeting weighs.
	Hearings    []string
	JointReview string
}

// Term are the fields of a form that say when its work is done.
type Term struct {
	Start   calendar.Date `json:"start"`
	End     calendar.Date `json:"end"` // zero for long-term work
	Urgent  bool          `json:"urgent"`
	Reports string        `json:"reports"` // empty until a meeting has chosen
}
