package admission

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
)

// This file converts an admitted application into the description of its work, and into its entry on the district's
// list of community tasks.

// Work returns the form's content and period as a Work, with the given community names and the joint meeting's
// conditions. The workload is one of the conditions, since the meeting may have changed it.
func (f Form) Work(communities []string, conditions string) worklist.Work {
	if conditions != "" {
		conditions += fmt.Sprintf("\n每社区工作量 %d 人·天", f.PersonDays)
		if f.Term == LongTerm {
			conditions += "（整个执行期的合计）"
		}
	}
	w := worklist.Work{
		Title:       f.Title,
		Content:     f.Content,
		Conditions:  conditions,
		Communities: communities,
		From:        f.Start.String(),
	}
	if !f.End.IsZero() {
		w.Until = f.End.String()
	}
	return w
}

// Item returns the work's entry for the district's list, with the fields that the facts hold.
// number is the case number.
func (f Facts) Item(number string) procedure.ListItem {
	item := procedure.ListItem{
		Title:      f.Title,
		Kind:       "assist",
		Department: f.Department,
		Part:       "按准入决定协助",
		Basis:      f.Legal,
		Case:       number,
	}
	if !f.End.IsZero() {
		item.ValidUntil = f.End.String()
	}
	return item
}

// ListEntry returns the admitted work with the joint meeting's conditions, or nil if form does not parse. names maps
// unit codes to names.
func (intake) ListEntry(
	form []byte, answers []procedure.Event, names func([]string) ([]string, error),
) (*worklist.Work, error) {
	f, err := Parse(form)
	if err != nil {
		return nil, nil // a form of another shape: the list says what the workflow knows
	}
	s, err := Fold(answers)
	if err != nil {
		return nil, err
	}
	communities, err := names(f.Communities)
	f.Start = s.FirstDay(f)
	w := f.Work(communities, s.Conditions())
	return &w, err
}

// FirstDay returns the day from which the work in f is admitted: its start, or the day of its publication if that is
// later. An emergency keeps its true start.
func (s State) FirstDay(f Form) calendar.Date {
	publication, isPublished := s.LastAnswer(Publication.Name)
	if !isPublished {
		return f.Start
	}
	return f.firstDayIfPublishedOn(calendar.DateOf(publication.Typed))
}

// expectedFirstDay is FirstDay, except that work whose publication is still to come counts as published today.
func (s State) expectedFirstDay(f Form, today calendar.Date) calendar.Date {
	_, isPublished := s.LastAnswer(Publication.Name)
	if isPublished && !s.IsUnfinished(Publication.Name) {
		return s.FirstDay(f)
	}
	return f.firstDayIfPublishedOn(today)
}

func (f Form) firstDayIfPublishedOn(day calendar.Date) calendar.Date {
	isOver := !f.End.IsZero() && day.After(f.End) // a correction has moved the whole period
	if f.Urgent || isOver {
		return f.Start
	}
	return calendar.Later(f.Start, day)
}
