package flow

import (
	"reflect"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// After a wrong value is corrected, it may turn out that a step (line) should not have run at all, or not for some
// unit. This file withdraws the notice, letter or register row that the step produced.

// paper is a notice, a letter or a register entry on a path.
type paper struct {
	line  Line
	known Values // the values at that line, including its unit and period
}

func (p paper) isSame(o paper) bool {
	return p.line.Name == o.line.Name && !differIn(p.known, o.known, Unit, Round)
}

// withdrawPapers adds to s the withdrawal of each paper that the corrected path lacks. If the case later reaches the
// paper's line after all, the line runs again.
func (tr *tracer) withdrawPapers(s *procedure.Sequel) {
	right := tr.copyTracer()
	right.was = tr.is
	right.papers = nil
	right.assumes = true
	if len(tr.rework.Loops) > 0 {
		right.formerly, right.waits = true, nil
	}

	right.traceList(tr.Definition.Order, tr.answersBefore(tr.Last.Seq+1), stretch{})
	for _, p := range tr.papers {
		if slices.ContainsFunc(right.papers, p.isSame) {
			continue
		}
		if !slices.ContainsFunc(right.papers, func(o paper) bool { return o.line.Name == p.line.Name }) {
			s.Rework.Notices = slices.DeleteFunc(s.Rework.Notices, func(name string) bool {
				return name == p.line.Name
			})
			s.Rework.Lines = append(s.Rework.Lines, p.line.Name)
		}
		switch {
		case p.line.Show != nil:
			tr.retractNotice(s, p)
		case p.line.Issue != nil:
			tr.withdrawLetter(s, p)
		default:
			tr.withdrawEntry(s, p)
		}
	}
}

// retractNotice adds the notice of p to s. Its event names no unit, so it is the latest that comes closest to p's text.
func (tr *tracer) retractNotice(s *procedure.Sequel, p paper) {
	draft := p.line.Show.Draft(p.line.Name, "", tr.valuesAt(tr.was, p.line.Name, p.known))
	var best procedure.PostedNotice
	most := -1
	for _, n := range tr.Notices {
		isTaken := slices.ContainsFunc(s.Retracted, func(o procedure.PostedNotice) bool { return o.Seq == n.Seq })
		shared := countSharedEnds(draft.Title+"\n"+draft.Text, n.Title+"\n"+n.Text)
		if n.What == p.line.Name && !isTaken && (shared >= most || p.known.Get(Unit).Is == "") {
			best, most = n, shared
		}
	}
	if most >= 0 {
		s.Retracted = append(s.Retracted, best)
	}
}

// withdrawLetter adds to s a letter that replaces the one of p, and tells its addressee that it is withdrawn.
func (tr *tracer) withdrawLetter(s *procedure.Sequel, p paper) {
	subject := tr.Definition.Letter(p.line, p.known).Subject
	isOfPaper := func(l procedure.IssuedLetter) bool { return l.Line == p.line.Name && l.Subject == subject }
	letter := slicex.Locate(tr.lettersInForce(), isOfPaper)
	if letter == nil {
		return
	}
	title := letter.Title
	tr.correctLetter(letter, tr.was, tr.is)
	letter.Title, letter.Withdraws = "撤回"+title+"的通知", true
	letter.Text = "因登记的内容有误，此前出具的《" + title + "》予以撤回，不再有效。本件按更正后的内容继续办理。"
	s.Letters = append(slices.DeleteFunc(s.Letters, isOfPaper), *letter)
}

// withdrawEntry adds the latest register entry of p to s.
func (tr *tracer) withdrawEntry(s *procedure.Sequel, p paper) {
	wrote := tr.Definition.RowAt(p.line, p.known)
	for _, row := range slices.Backward(procedure.EntriesInForce(tr.Was)) {
		isTaken := slices.ContainsFunc(s.Withdrawn, func(o procedure.Registered) bool {
			return o.Replaces == row.Replaces
		})
		isOfPaper := row.Register == wrote.Register &&
			row.State == wrote.State &&
			row.Set == wrote.Set &&
			reflect.DeepEqual(row.Columns, wrote.Columns)
		if isOfPaper && !isTaken {
			row.Withdrawn = true
			s.Withdrawn = append(s.Withdrawn, row)
			return
		}
	}
}
