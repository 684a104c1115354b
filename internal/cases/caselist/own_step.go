package caselist

import (
	"context"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// This file tells the reader's own delays in a list of cases from those of other units.

// OwnStep is the most pressing task that the reader's units hold in a case. Its fields are named as those of a case.
type OwnStep struct {
	NextTitle string            `json:"next_title" doc:"the title of the task"`
	NextWho   string            `json:"next_who" doc:"the holder of the task, in words"`
	NextDue   *time.Time        `json:"next_due,omitempty" doc:"the exclusive end of the task's deadline"`
	NextDay   string            `json:"next_day,omitempty" doc:"the last day of that deadline, as YYYY-MM-DD"`
	Left      *wording.TimeLeft `json:"left,omitempty" doc:"the time left until the task's deadline"`
	Card      string            `json:"card,omitempty" doc:"the task's warning: yellow (close to the deadline) or red (overdue)"`
	Paused    bool              `json:"paused,omitempty" doc:"whether the task's clock is paused"`
}

// IsOverdue reports whether the nearest deadline of the row's case has passed, whoever holds the task.
func (r CaseRow) IsOverdue(now time.Time) bool {
	return r.Card == "red" || (r.NextDue != nil && !r.NextDue.After(now))
}

// WithOwnStep returns the row with its own step, if it has one, in place of the case's next one.
func (r CaseRow) WithOwnStep() CaseRow {
	if r.Own == nil {
		return r
	}

	r.NextTitle, r.NextWho = r.Own.NextTitle, r.Own.NextWho
	r.NextDue, r.NextDay = r.Own.NextDue, r.Own.NextDay
	r.Card, r.Paused = r.Own.Card, r.Own.Paused
	r.Left = r.Own.Left
	return r
}

// AddOwnSteps sets Own, Late and LateElsewhere of the rows of a list that f has selected. Without f.HeldBy it looks
// only at the cases that are overdue.
func (s Service) AddOwnSteps(ctx context.Context, rows []CaseRow, f record.CaseFilter) error {
	var numbers []string
	for _, row := range rows {
		if row.OpenTasks > 0 && (f.HeldBy != "" || row.IsOverdue(f.Now)) {
			numbers = append(numbers, row.Number)
		}
	}
	if len(numbers) == 0 {
		return nil
	}

	shares, err := s.Lists.OwnShares(ctx, access.From(ctx).Scope, f, numbers)
	if err != nil {
		return err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return err
	}

	for i, row := range rows {
		share, isRead := shares[row.Number]
		if !isRead {
			continue
		}

		rows[i].Late = (share.IsLate || share.IsLateElsewhere) && row.Suspended == nil

		// A task that has arrived overdue gives its case a red card, although no holder is late yet.
		isOthersDelay := !share.IsLate && (share.IsLateElsewhere || share.Next == nil)
		rows[i].LateElsewhere = isOthersDelay && row.IsOverdue(f.Now) && row.Suspended == nil
		if t := share.Next; t != nil && (f.HeldBy != "" || !isOthersDelay) {
			rows[i].Own = &OwnStep{
				NextTitle: t.Title,
				NextWho:   t.Holder.Title(),
				NextDue:   t.Due,
				NextDay:   t.Day,
				Left:      cases.FormatTimeLeft(s.Cases.TaskLeft(*t, cal), t.Card),
				Card:      t.Card,
				Paused:    t.Paused,
			}
		}
	}

	return nil
}
