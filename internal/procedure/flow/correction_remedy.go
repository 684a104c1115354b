package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// Some corrections would change steps that cannot be repeated. This file words the advice that the user then gets,
// which is usually to end the case and file a new one.

// askOperator advises the user to have an operator terminate the case. It is for a case that its filer cannot end.
const askOperator = "请联系运行监控人员终止本办件，按正确的内容重新发起"

// describeFilingAnew returns the remedy for a path that cannot be repeated. It prefers one that needs
// nobody but the filer.
func (tr *tracer) describeFilingAnew() string {
	isExecuting := slices.ContainsFunc(tr.Was, func(e procedure.Event) bool { return e.Type == procedure.CasePhased })
	switch end := tr.findFilersEnd(); {
	case tr.Closing != nil:
		return "请按正确的内容重新发起"
	case !tr.Pinned.Initiator.IsStaff():
		return askOperator
	case isExecuting && end != nil:
		return "请发起人通过「" + end.Title + "」结束本办件；仍有内容需批准的，按正确内容重新发起"
	}
	return "请发起人撤销本办件（无法撤销的，请联系运行监控人员终止），按正确的内容重新发起"
}

// findFilersEnd returns a stage with which the filer alone can end his case at any time of its execution, or nil.
func (tr *tracer) findFilersEnd() *Stage {
	d := tr.Definition
	for i, l := range d.Order {
		if !l.IsAnytime() || !l.Ask.Who.IsFiler() {
			continue
		}
		for _, a := range l.Ask.Answers {
			next := i + 1
			if a.Then != "" {
				next = LineIndex(d.Order, a.Then)
			}
			if next >= 0 && endsUnasked(d.Order[next:]) {
				return l.Ask
			}
		}
	}
	return nil
}

// endsUnasked reports whether some lines always end the case, after nothing but copies, letters and entries.
func endsUnasked(lines []Line) bool {
	for _, l := range lines {
		if l.Copy == nil && l.Issue == nil && l.Enter == nil {
			return l.End != nil && len(l.When) == 0
		}
	}
	return false
}
