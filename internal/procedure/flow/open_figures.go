package flow

import (
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// A step can start a vote or an election as a child case. Its results, such as the number of votes cast, are called
// figures. Later texts and conditions refer to one as <name of the step>.<figure>.

// The procedures that report figures.
const (
	VoteKind     procedure.Kind = "consent"
	ElectionKind procedure.Kind = "election"
)

// The names of figures.
const (
	figureAll     = ".all"
	figureCast    = ".cast"
	figureAgreed  = ".agreed"
	figureSeated  = ".seated"
	figureResult  = ".result"
	FigureWinners = ".winners"
)

// FigureFields describes the figures of a line's vote or election as fields, so that the checker treats
// them like a form.
func (l Line) FigureFields() []Field {
	if l.Open == nil {
		return nil
	}

	one := func(name, title string, t procedure.FieldType, within string) Field {
		return Field{
			Name:   l.Name + name,
			Title:  l.Open.Name() + "的" + title,
			Type:   t,
			Within: phrase.If(within != "", l.Name+within),
		}
	}

	common := []Field{
		one(figureResult, "计票结果", procedure.FieldLong, ""),
		one(figureAll, "应参加人数", procedure.FieldNumber, ""),
		one(figureCast, "参加人数", procedure.FieldNumber, figureAll),
	}

	switch l.Open.Kind {
	case VoteKind:
		return append(common, one(figureAgreed, "同意人数", procedure.FieldNumber, figureCast))
	case ElectionKind:
		return append(common, one(figureSeated, "当选人数", procedure.FieldNumber, ""),
			one(FigureWinners, "当选人", procedure.FieldLong, ""))
	}

	return nil
}

// FindFigure returns the field that describes a figure of a vote or election, such as vote.cast, or nil
// for any other name.
func (d *Definition) FindFigure(name string) *Field {
	line, _, dotted := strings.Cut(name, ".")
	if !dotted || d.Line(line) == nil {
		return nil
	}
	return slicex.Locate(d.Line(line).FigureFields(), func(f Field) bool { return f.Name == name })
}

// ReadsWinners reports whether a text names those who were elected at a line. Only then do their names
// reach the workflow.
func (d *Definition) ReadsWinners(line string) bool {
	return slices.Contains(d.UsedNames(), line+FigureWinners)
}

// Figures returns the counts in r and the winners as values named <line>.<figure>. A missing result or winners text
// becomes 〔title〕.
func (l Line) Figures(r procedure.VoteResult, winners string) (values Values) {
	number := func(n int64) string { return strconv.FormatInt(n, 10) }
	known := map[string]string{
		figureAll:     number(r.All),
		figureCast:    number(r.Cast),
		figureAgreed:  number(r.Agreed),
		figureSeated:  number(r.Seated),
		figureResult:  r.Text,
		FigureWinners: winners,
	}

	for _, f := range l.FigureFields() {
		v := Value{Name: f.Name, Is: known[strings.TrimPrefix(f.Name, l.Name)]}
		if v.Is == "" { // in a rehearsal
			v.Is = "〔" + f.Title + "〕"
		}
		values = append(values, v)
	}

	return values
}

// Vote returns the vote counts that this rehearsal step assumes for its linked case; missing counts are 0.
func (s Step) Vote() *procedure.VoteResult {
	number := func(name string) int64 { return max(0, s.Learnt.Get(s.Line+name).Number()) }
	return &procedure.VoteResult{
		All:    number(figureAll),
		Cast:   number(figureCast),
		Agreed: number(figureAgreed),
		Seated: number(figureSeated),
	}
}
