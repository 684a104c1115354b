package sim

import (
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// Model is what the simulator knows of one procedure, or of a family of definitions.
type Model struct {
	Name string
	// Kinds are the procedures whose cases it drives, also when another model's case has opened them. Their stages and
	// answers count for coverage. Nil: it drives every kind that no other model names.
	Kinds []procedure.Kind
	// KindOfSlips returns the only one of Kinds that a seed files in a run with slips. It may be nil.
	KindOfSlips func(seed uint64) procedure.Kind
	// Weight is how often a seed picks the model, relative to the others. 0: its cases are only opened by other cases.
	Weight int
	// Rounds is how often File is called in one world; 0 means 3.
	Rounds int
	// MaxCalmSteps bounds the steps that a case may take once the world is calm; 0 means 200.
	MaxCalmSteps int
	// Losses is after how many of 100 steps the engine loses its data.
	Losses int
	// Silent makes people stay silent at random tasks.
	Silent bool
	// Mixed adds slips, corrections, earlier days and a self-interested person, and checks the rules of effects.go.
	Mixed bool
	// IsFormer is set on the one model that files earlier versions of the steps. Other models drive its cases.
	IsFormer bool
	// File files a case, with whatever has to come first. World.PlayOut plays earlier cases to their end.
	File func(w *World)
	// Precede lets happen, before the clean run of a slip begins, what some fields refer to. It may be nil.
	Precede func(w *World)
	// Drive is called once for each case, when it is first seen. It may be nil.
	Drive func(c *Case) Driver
}

// Driver generates the input of one case and holds its invariants. Every field is optional.
type Driver struct {
	// Step lets outside events happen: an offer, an objection, a withdrawal. It is called before each step of the case,
	// also in a calm world, and at least once in every wait.
	Step func()
	// Answer prepares an answer: it may choose another one, fill in the form, and make the requests that
	// have to come first.
	Answer func(t *Turn)
	// Check holds the invariants. It is called whenever the record has grown, and reports with Case.Failf.
	Check func()
	// Judges tells whether a stage decides on the application, so that the applicant may not answer it.
	Judges func(stage string) bool
	// Reviews names, for a stage that decides on a community's request, the stage in which the request is made. Where
	// that stage was not answered, or the name is empty, the request is the filing.
	Reviews map[string]string
	// Coverage is the name under which stages and answers are counted; empty: the kind. NoCoverage leaves the case out.
	Coverage string
}

// NoCoverage is the Driver.Coverage of a generated procedure, which no other seed plays.
const NoCoverage = "-"

// Turn is one answer to a task, while it is being prepared.
type Turn struct {
	Task cases.TaskView
	By   *Actor
	// Offers are the answers of the task as By sees them, allowed or not.
	Offers []cases.ActionView
	// Answer is preset: in a calm world the first that leads on, otherwise a random one.
	Answer procedure.Answer
	// Form is a copy of the form in force. It is sent when the answer takes one.
	Form Object
	// Body overrides members of the request; opinion, files, target and return stage are filled in where the
	// answer needs them.
	Body Object
	// Doubtful says that the input may be refused. Otherwise a refusal of an allowed answer is a violation.
	Doubtful bool
	// Skip leaves the task open. It is preset for most turns of an optional stage, and for all in a calm world.
	Skip bool
	// Done is called with the response, before the invariants are checked.
	Done func(r *Response)
}

// Object is a JSON object.
type Object = map[string]any
