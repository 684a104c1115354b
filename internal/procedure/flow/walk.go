package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
)

// This file has the control flow of a definition. Given the result of the current step (a Line), it computes the next
// step. The workflow and the checker both use it.

// Walk is the interpreter's position and state in one list of lines. It is plain data, so a saved Walk can be restored
// when an official takes an answer back (撤回).
type Walk struct {
	At       int    // the index of the current line; the list's length at its end
	Out      string // the line of an enclosing list to which the walk has jumped
	Straight string // the stage that returned the case for rework and wants it straight back (直达)
	Aside    string // the stage that is on a detour (Answer.Aside), while its period runs
	Known    Values // answers, and whom they named

	Path     []Visit // the lines that led here, without loops; Advance keeps it
	Returned []Visit // the path of the stage that wants the matter straight back
}

// Result is the outcome of a line. The zero value means done or skipped.
type Result struct {
	Answer   procedure.Answer   // a stage's answer, or how a linked case or a display has ended
	Cause    procedure.EndCause // why a linked case has ended, if its state does not tell it
	Named    procedure.Holder   // the assignee that the answer names (派单)
	Also     []procedure.Holder // further assignees, if it names several people
	ReturnTo string
	Mode     procedure.ReturnMode
	Go       string // the line to jump to, named by the line itself or by a nested list
	Learnt   Values // the values that nested lists or a linked case produced
}

// IsOver reports whether a list has ended or was left.
func (w Walk) IsOver(list []Line) bool { return w.Out != "" || w.At >= len(list) }

// Next returns the walk after its current line has ended with r, and the clock operations to apply. It ignores
// corrected values; the checker and the workflow call it through Advance, which handles them.
func (w Walk) Next(list []Line, r Result) (Walk, []Act) {
	line, to := list[w.At], r.Go
	w.Known = w.Known.With(r.Learnt...)
	var acts []Act
	switch {
	case r.Answer == procedure.NoAnswer:
	case line.ObjectionStage() != "":
		w.At = indexAfterDisplay(list, w.At, r.Answer)
		return w, nil
	case line.IsAnytime() && r.Answer == procedure.Abandon:
		to = Back
	case line.Ask == nil:
		w.Known = w.Known.With(Value{
			Name: line.Name,
			Is:   string(r.Answer),
			Text: cmp.Or(r.Cause.Title(), procedure.CaseState(r.Answer).Ending()),
		})
	default:
		to, acts = w.applyAnswer(list, r)
	}

	switch at := LineIndex(list, to); {
	case to == "":
		w.At++
	case at >= 0:
		w.At = at
	default:
		w.Out = to
	}

	return w, acts
}

// applyAnswer records the answer of a stage in w. It returns the name of the line to which the answer leads, "" for the
// next line, and the clock operations to apply.
func (w *Walk) applyAnswer(list []Line, r Result) (to string, acts []Act) {
	line, straight := list[w.At], w.Straight
	w.Straight = ""
	a := line.Ask.Answer(r.Answer)
	switch {
	case r.Answer == procedure.Return:
		a = &Answer{Answer: r.Answer, Then: r.ReturnTo}
		if r.Mode == procedure.Straight {
			w.Straight = line.Name
		}
	case r.Answer == procedure.Silent:
		a = &Answer{Answer: r.Answer}
		if line.Ask.Silence != Onward {
			a.Then = line.Ask.Silence
		}
	case a == nil: // the answer of an added signer, at a stage with several holders
		a = &line.Ask.Answers[0]
	}

	w.Known = w.Known.With(Value{Name: line.Name, Is: string(a.Answer), Text: a.summary()})
	if a.Names != nil {
		w.Known = w.Known.With(a.Names.value(r))
	}
	if a.Aside {
		w.Aside = line.Name
	}

	for _, act := range a.Clocks {
		if act.Clock == OwnClock {
			act.Clock = clockOfStage(list, w.Aside)
		}
		acts = append(acts, act)
	}

	switch to = a.Then; {
	case a.Aside:
	case line.Ask.HasDetour(): // it has been answered at last
		acts = append(acts, Act{Do: Stop, Clock: line.Name})
	case to == Back:
		to, w.Aside = w.Aside, ""
	case w.Aside != "" && to != line.Name: // the matter will not come back there
		acts = append(acts, Act{Do: Stop, Clock: w.Aside})
		w.Aside = ""
	}

	to = cmp.Or(to, straight)
	return to, acts
}

// clockOfStage returns the name of the clock on which a stage with a detour runs: the one that it
// follows, or else its own.
func clockOfStage(list []Line, stage string) string {
	if i := LineIndex(list, stage); i >= 0 && list[i].Ask.On != "" {
		return list[i].Ask.On
	}
	return stage
}

// HasDetour reports whether an answer leaves the stage for another while its period keeps running (Answer.Aside). The
// period is then a clock with the stage's name.
func (s *Stage) HasDetour() bool {
	return slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Aside })
}

// LineIndex returns the index of the named line in list, or -1.
func LineIndex(list []Line, name string) int {
	return slices.IndexFunc(list, func(l Line) bool { return l.Name == name })
}

// summary returns the Chinese words by which the event log reports the answer: Said, or else its label or a
// default for its code.
func (a Answer) summary() string {
	if a.Said == "" && a.Label != "" {
		return strings.TrimSuffix(a.Label, "…")
	}
	return procedure.Option{Answer: a.Answer, Said: a.Said}.Word()
}

// OfferedAnswers returns the answers of a stage whose conditions hold.
func (s *Stage) OfferedAnswers(vs Values) []Answer {
	return slices.DeleteFunc(slices.Clone(s.Answers), func(a Answer) bool { return !vs.Hold(a.When) })
}

// OffersAnswer reports whether the conditions of some answer of a stage hold.
func (s *Stage) OffersAnswer(vs Values) bool {
	return slices.ContainsFunc(s.Answers, func(a Answer) bool { return vs.Hold(a.When) })
}

// Since returns the values of vs whose Is or Holders differ from those in the earlier values began, including new ones.
func (vs Values) Since(began Values) Values {
	return slices.DeleteFunc(slices.Clone(vs), func(v Value) bool {
		old := began.Get(v.Name)
		return old.Is == v.Is && slices.Equal(old.Holders, v.Holders)
	})
}

// Way is one path through a definition, from the filing to an end.
type Way struct {
	Form    Values // the form as filed
	Steps   []Step
	End     string // the line that ends the case
	Overdue string // a clock that is left to run out on this path
	Raced   bool   // the result depends on timing: a clock runs out, or the path leaves lanes that race each other
}

// Step is an action at a stage, or the end of a linked case. A step without an answer means that the lanes of
// its line are left.
type Step struct {
	Line string
	Result
	Form Values // the form as it is after a stage that fills it in; nil: it does not
	// Totals are the sums that all units and periods are assumed to have entered when the lists around the stage end.
	Totals Values
	// CutOff says that the lanes are left by one that has only waited.
	CutOff bool
	Early  bool // it begins a change before the execution
}
