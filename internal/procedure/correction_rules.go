package procedure

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
)

// CorrectionRules is what a procedure declares about corrections, which fix values that were entered by mistake. It
// says which steps must then be repeated, and from which point on a value can no longer be corrected (Finals). With the
// zero value every entered field can be corrected, and no step is repeated.
type CorrectionRules struct {
	// Clerical are the fields that nobody reviews, such as a contact.
	Clerical []string
	// Informative are the fields that only inform, such as a telephone number. A correction changes them
	// without a confirmer, also in a notice or a closed case. The number of a voucher, invoice or contract is not one.
	Informative []string
	// AskedUnits maps a field that lists units to the stage at which each of them is asked. A correction
	// drops a unit without its consent if nobody there holds the post of that stage.
	AskedUnits map[string]string
	// Names are the dotted paths, without row numbers, that hold the same names: people, votes.name. A name that is
	// corrected in one of them is corrected in all.
	Names []string
	// Sections has the stages of each part of the workflow that can be run again (caserun.Case.Repeatable).
	Sections     [][]string
	Consequences []Consequence
	Finals       []Final
	// FindConsequences returns further consequences for a case, which depend on other cases. It may be nil.
	FindConsequences func(ctx context.Context, number string) ([]Consequence, error)
	// FindFinals returns further points of no return of a case, which depend on data outside its record. It may be nil.
	FindFinals func(ctx context.Context, number string) ([]Final, error)
	// Retracted returns the notices that cease to stand if the case goes back now, such as a result that is decided
	// again. They keep what they have stated, and their correction notice says that they are void. It may be nil.
	Retracted func(Progress) []PostedNotice
	// Quoted are the fields that the Retracted notices publish in full. The correction notice states their old and new
	// values.
	Quoted []string
	// Unaffected returns the ids of the notices in which the corrected fields do not matter. They get no correction
	// notice, and neither does a replaced one (NoticeBoard.IsReplaced). It may be nil.
	Unaffected func(Progress) []string
	// Summaries returns the ids of the notices that only summarise what another body has published. Their correction
	// says that the summary was wrong, and not the other body's notice. It may be nil.
	Summaries func(Progress) []string
	// Refuse returns the refusal of a correction whose values must be compared with data outside the
	// record. It may be nil.
	Refuse func(ctx context.Context, number string, p Progress) error
	// HeldOutside says in Chinese what people without a task cannot do while a correction holds the case, or returns
	// "". It may be nil.
	HeldOutside func(Progress) string
	// StagesForAmount returns the stages that a case must pass because of its amount. It may be nil.
	StagesForAmount func(form, facts json.RawMessage) []string
	// Instead is the remedy for a correction that would have to go back outside a section. Empty: end the case
	// and file it anew.
	Instead string
	// Trace is set for a definition, which declares no sections, consequences or finals.
	Trace Tracer
}

// Trigger selects corrections by what they change, and by how far the case has come.
type Trigger struct {
	Fields []string  // fields of the form; in a Final also FilesOf a stage
	Facts  []string  // members of the workflow's facts, by their JSON names
	Once   Condition // nil: from the filing on
}

// CodeNotUndone is the code of the finding that carries a Consequence.Warning.
const CodeNotUndone = "correction.not_undone"

// Consequence is what follows from a correction beyond the general rules.
type Consequence struct {
	Trigger
	// Rework makes the case go back. It may be empty: the stages and holders that are new on the path are
	// asked in any case.
	Rework *Rework
	// PostsAfresh means that Rework publishes the corrected Fields in a new notice, which runs for its full period
	// before anybody acts on them. A correction then needs no confirmer.
	PostsAfresh bool
	// Steps says in Chinese which steps an empty Rework adds or drops.
	Steps string
	// Warning says in Chinese what others have done with the wrong value, and the correction does not undo.
	Warning string
	// Evidence names, in Chinese, the paper that must be attached to the correction.
	Evidence string
	// Confirmer is a post that must confirm. Why is the Chinese reason that it is shown.
	Confirmer Seat
	Why       string
}

// Final is a point of no return: from there on a correction is refused.
type Final struct {
	Trigger
	Why     string // Chinese: 合同已经签订
	Basis   Basis
	Instead string // Chinese: the remedy, which must be on offer then
}

// Progress is how far a case has come.
type Progress struct {
	History
	Form  json.RawMessage // the form in force, before the correction
	Today calendar.Date
	// Corrected is the form after the correction. It is nil while only the fields are listed.
	Corrected json.RawMessage
	Events    []Event // the events as they are stored, for a procedure's own Fold
}

// Condition tests the progress of a case.
type Condition func(Progress) bool

// OnceEntered returns the condition that the case has come to one of the stages.
func OnceEntered(stages ...string) Condition {
	return func(p Progress) bool { return slices.ContainsFunc(stages, p.HasEntered) }
}

// OncePassed returns the condition that the case has left one of the stages with an answer.
func OncePassed(stages ...string) Condition {
	return func(p Progress) bool { return slices.ContainsFunc(stages, p.HasPassed) }
}

// OncePosted returns the condition that the case has published a notice with one of the codes.
func OncePosted(codes ...string) Condition {
	return func(p Progress) bool {
		return slices.ContainsFunc(p.Notices, func(n PostedNotice) bool { return slices.Contains(codes, n.What) })
	}
}

// OnceClosed is the condition that the case has ended.
func OnceClosed(p Progress) bool { return p.Closing != nil }

// Matches reports whether the trigger selects a correction that changes these fields and facts now.
func (t Trigger) Matches(fields, facts []string, now Progress) bool {
	return (shareElement(t.Fields, fields) || shareElement(t.Facts, facts)) && (t.Once == nil || t.Once(now))
}

func shareElement(a, b []string) bool {
	return slices.ContainsFunc(a, func(s string) bool { return slices.Contains(b, s) })
}

// AreClerical reports whether there are fields, and nobody reviews any of them.
func (r CorrectionRules) AreClerical(fields []string) bool {
	return len(fields) > 0 &&
		!slices.ContainsFunc(fields, func(field string) bool { return !slices.Contains(r.Clerical, field) })
}

// FindFinal returns the refusal of a correction that changes these fields and facts after their point
// of no return, or nil.
func (r CorrectionRules) FindFinal(fields, facts []string, now Progress) *Error {
	for _, f := range r.Finals {
		if f.Matches(fields, facts, now) {
			return f.Refusal()
		}
	}
	return nil
}

// Refusal returns the refusal of a correction after the point of no return.
func (f Final) Refusal() *Error {
	return Conflictf("correction.final", "%s，无法再更正（%s）。%s", f.Why, f.Basis.Text, FullStop(f.Instead))
}

// OpenSection returns the stages of the section in which a running case stands, or nil.
func (r CorrectionRules) OpenSection(p Procedure, h History) []string {
	if h.Closing != nil {
		return nil
	}
	for _, entry := range slices.Backward(h.Entries) {
		if stage, _ := p.Stage(entry.Stage); stage.Amends != nil || stage.Interrupts || stage.BesideSection {
			continue
		}
		if i := slices.IndexFunc(r.Sections, func(s []string) bool { return slices.Contains(s, entry.Stage) }); i >= 0 {
			return r.Sections[i]
		}
		break
	}
	return nil
}

// IsReviewOf reports whether an answer to the stage approves a field that was entered before. By default a stage that
// can refuse or return the case reviews every field, unless it only collects opinions.
func (s Stage) IsReviewOf(field string) bool {
	if s.Reviews != nil {
		return slices.Contains(s.Reviews, field)
	}
	return s.Sign != Collect && s.Amends == nil && slices.ContainsFunc(s.Options, Option.IsRefusal)
}

// IsRefusal reports whether the answer refuses or returns what others have submitted. Giving up one's
// own matter does not.
func (o Option) IsRefusal() bool {
	return o.Answer != Abandon && (o.Effect != Forward || o.Answer == Object || o.Answer == Supplement)
}

// IsEnteredAt reports whether the holder of a stage types a field; the empty stage is the filing.
func (p Procedure) IsEnteredAt(stage, field string) bool {
	if t := p.findTable(field); t != nil {
		return t.Stage == stage
	}
	return p.IsTyped(field) && slices.Contains(p.Writable(stage), field)
}

// IsTyped reports whether people type a field, at whichever stage.
func (p Procedure) IsTyped(field string) bool {
	isVersion := field == VersionField && p.Definition == ""
	return !isVersion && !slices.Contains(p.Computed, field)
}

// FilesOf returns the name under which a Trigger selects the files that were attached to an answer of a stage.
func FilesOf(stage string) string { return "Files_" + stage }
