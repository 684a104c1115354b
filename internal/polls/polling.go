package polls

import (
	"context"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/voting"
)

// The names of the organiser's stages that the polls module refers to.
const (
	RollObjectionsStage = "roll-objections" // 复核异议
	SchemeStage         = "scheme"          // 方案
	SettleStage         = "settle"          // 处理异议
)

// RulingStage is the stage in which the street (the subdistrict office) decides whether a vote stands after an
// objection to its result was upheld. RulingNotice is the code of the notice of that decision.
const (
	RulingStage  = "ruling"
	RulingNotice = "ruling"
)

// Dispute is the answer of a witness who disagrees with the count. It is an objection to the result, on which the
// street rules.
const Dispute procedure.Answer = "dispute"

// OnUpheldObjection is the precondition that every objection to the result is answered, and at least one is upheld.
const OnUpheldObjection procedure.Precondition = "upheld-objection"

// Hooks are the functions through which the polls module previews the notices of a procedure's votes, in the same
// words as the workflow will publish them. All are nil for a procedure that offers no preview.
type Hooks struct {
	// Paper returns the notice that the next answer to a stage publishes, and that answer. The notice is nil if there
	// is none yet. disclosure is the text that warns voters of what the published result reveals.
	Paper func(
		f procedure.Filing, stage string, on hook.NoticeInputs, disclosure string,
	) (*procedure.Posted, procedure.Answer, error)
	// Schedule returns the length of the vote's notice period and of the voting.
	Schedule func(f procedure.Filing) (voting.Schedule, error)
	// KeepsRollDisplay reports whether the display of the roll goes on after a small change.
	KeepsRollDisplay func(f procedure.Filing) (bool, error)
}

// Reads is the read access of the procedures that hold polls.
type Reads interface {
	OfficeReads
	Votes
}

// Votes reads the votes of a unit.
type Votes interface {
	// FailedVotes returns the unit's votes whose final result rejects the scheme, among its last few hundred.
	FailedVotes(ctx context.Context, unit string) ([]FailedVote, error)
}

// FailedVote is a vote in which the voters rejected the scheme.
type FailedVote struct {
	Number  string // the case number
	Title   string
	Content string // the question, what was to be done, and its cost
	Ended   time.Time
}
