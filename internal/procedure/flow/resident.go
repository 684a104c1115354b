package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// Residents can act in a running case in two ways. The applicant can correct the application on request (补正), and
// anybody can object to a public notice while it is on display. This file handles both.

// How a display that takes objections ends.
const (
	Unopposed procedure.Answer = "unopposed"
	Opposed   procedure.Answer = "opposed"
)

// ObjectionStage names the stage to which objections to a line lead, or "" if it takes none.
func (l Line) ObjectionStage() string {
	if l.Show == nil {
		return ""
	}
	return l.Show.Objections
}

// indexAfterDisplay returns the index of the line to run after the display list[at]: its objection stage if result is
// Opposed, and otherwise the next line that is not that stage.
func indexAfterDisplay(list []Line, at int, result procedure.Answer) int {
	stage := LineIndex(list, list[at].ObjectionStage())
	switch {
	case result == Opposed:
		return stage
	case stage == at+1:
		return at + 2
	}
	return at + 1
}

func (d *Definition) objectionStages() (stages []string) {
	for _, l := range d.Lines() {
		if l.ObjectionStage() != "" {
			stages = append(stages, l.ObjectionStage())
		}
	}
	return stages
}

// ResidentFields returns the fields that a resident fills in, and the computed ones that the resident may see.
func (d *Definition) ResidentFields() []Field {
	return slices.DeleteFunc(slices.Clone(d.Form), func(f Field) bool {
		return f.At != "" || d.SetOnReopening(f.Name) || d.IsOfHotline(f.Name) || f.ForStaff()
	})
}

// TakesReports reports whether residents file reports of problems (报事), and not applications.
func (d *Definition) TakesReports() bool { return d.Template == "report" }

// IsReadToCorrect reports whether the post that must correct a private field may read it for that purpose. That holds
// for the fields of an application. It does not for those of a report, or for one that the resident chooses whether to
// share, because the resident was promised that those who handle the case do not read them.
func (d *Definition) IsReadToCorrect(field string) bool {
	f := d.Field(field)
	return f != nil && f.At == "" && f.Shared == "" && !d.TakesReports()
}

// DescribeExecution returns what a resident reads while the case is carried out: the only phase, if it has no variable,
// or else a fixed sentence. A variable may be for staff only, and so may any phase of a definition that does not
// declare its meanings.
func (d *Definition) DescribeExecution() string {
	phases := slices.DeleteFunc(d.Lines(), func(l *Line) bool { return l.Phase == "" })
	if !d.DeclaresMeanings() || len(phases) != 1 || len(VariablesIn(phases[0].Phase)) > 0 {
		return "已批准，正在执行。"
	}
	return procedure.FullStop(phases[0].Phase)
}

// IsInternal reports whether an answer stays within the office unless it is told: its stage is Internal, or it makes or
// settles a request, as for more time. For NoAnswer it reports whether that holds for every answer of the stage. A
// definition that does not declare its meanings keeps no request internal.
func (d *Definition) IsInternal(stage string, answer procedure.Answer) bool {
	s := d.Stage(stage)
	if s == nil {
		return false
	}
	isAboutCase := func(a Answer) bool { return !d.DeclaresMeanings() || (!a.Aside && !a.settlesRequest()) }
	if a := s.Answer(answer); a != nil {
		return s.Internal || !isAboutCase(*a)
	}
	return s.Internal || !slices.ContainsFunc(s.Answers, isAboutCase)
}

// DescribeRequest returns the title of a stage in brackets if the answer settles a request, and otherwise "". Without
// it, a resident would take a plain 同意 for the approval of the application.
func (d *Definition) DescribeRequest(stage string, answer procedure.Answer) string {
	s := d.Stage(stage)
	if s == nil || s.Answer(answer) == nil {
		return ""
	}
	return phrase.If(s.Answer(answer).settlesRequest(), "（"+s.Title+"）")
}

// RoutingFields returns the fields in d.Discreet and d.Concerned. They decide who may see the case, so a resident
// cannot correct them.
func (d *Definition) RoutingFields() []string { return append(NamesIn(d.Discreet...), d.Concerned) }

// describeObjections returns the clause on objections that follows the description of a display.
func (d *Definition) describeObjections(l Line) string {
	if l.Show.Hearing != nil {
		return d.describeHearing(l.Show.Hearing)
	}
	if l.ObjectionStage() == "" {
		return ""
	}
	if s := d.Stage(l.ObjectionStage()); s != nil {
		return "；有异议的，期满后交「" + s.Title + "」"
	}
	return "；受理异议"
}

// IsResidentField reports whether residents may fill in f: it is a field of the filing in a public procedure.
func (d *Definition) IsResidentField(f Field) bool { return d.Public && f.At == "" }
