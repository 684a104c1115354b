package caselist

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/standing"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// CaseRow is a case with the time remaining to its nearest deadline.
type CaseRow struct {
	record.Case
	Left  *wording.TimeLeft `json:"left,omitempty" doc:"the time left until the nearest deadline, in that deadline's unit"`
	Stuck []string          `json:"stuck,omitempty" doc:"the reasons why an open case is stuck, in words"`

	Awaited *cases.Awaited `json:"awaited,omitempty" doc:"the people who have the task that the row shows, and how they were reminded; only for staff"`

	Begins string `json:"begins,omitempty" doc:"the civil day of the beginning, if the case waits for something to begin; pages show it instead of next_day"`

	Amount *money.CaseAmount `json:"amount,omitempty" doc:"the sum that the case is about; absent if it has none, or if it is private, periodic or not known yet"`

	StuckCauses []record.Focus `json:"-"` // the codes behind Stuck

	Own           *OwnStep `json:"own,omitempty" doc:"the most pressing task of the units that the session oversees; in lists with held_by, and else for an overdue case unless late_elsewhere"`
	Late          bool     `json:"late,omitempty" doc:"whether the case is late: it is not suspended, and has a task past its deadline"`
	LateElsewhere bool     `json:"late_elsewhere,omitempty" doc:"whether the case is overdue only at units that the session does not oversee, or that held_by and area leave out"`

	PaymentWarnings []string `json:"payment_warnings,omitempty" doc:"the warnings despite which it has paid; only in a list with altered=warned_payment"`
	Irregularities  []string `json:"irregularities,omitempty" doc:"the breaches of rules that were recorded as they happened; only in a list with altered=irregular"`
}

// Rows converts cases to list rows with their state's name, the time left and the reasons why they are stuck. The
// row of an open case without open tasks names the period or the outside party that the case waits for, as the
// case's page does.
func (s Service) Rows(ctx context.Context, list []record.Case) ([]CaseRow, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	if list, err = s.Cases.WithResultNotes(ctx, list...); err != nil {
		return nil, err
	}

	var open, idle []string
	for _, c := range list {
		if c.ClosedAt == nil {
			open = append(open, c.Number)
		}
		if c.OpenTasks == 0 && c.ClosedAt == nil {
			idle = append(idle, c.Number)
		}
	}

	waits, err := s.Lists.OpenWaits(ctx, idle)
	if err != nil {
		return nil, err
	}
	if err := damage.Skip(ctx, s.Cases.RewordChildWaits(ctx, waits)); err != nil {
		return nil, err
	}

	stuck, err := s.Lists.StuckCauses(ctx, open)
	if err != nil {
		return nil, err
	}

	rows := make([]CaseRow, 0, len(list))
	for _, c := range list {
		kind, _ := s.Cases.Procedure(c.Kind)
		c.NameState(kind)
		row := CaseRow{Case: c, Left: s.Cases.CaseLeft(c, cal)}
		if i := slices.IndexFunc(waits, func(w record.Wait) bool { return w.Case == c.Number }); i >= 0 {
			row.showWait(standing.WithAwaitedParty(kind, waits[i]), s.Clock.Now())
			row.Begins = standing.FindBeginning(kind, waits[i])
		}
		row.StuckCauses = stuckCauses(c, stuck[c.Number])
		for _, cause := range row.StuckCauses {
			row.Stuck = append(row.Stuck, cause.Title())
		}
		if c.Unreadable {
			row.Stuck = []string{damage.Title}
		}
		rows = append(rows, row)
	}

	return rows, nil
}

// showWait sets the row's next step, responsible party and due date from a wait.
func (r *CaseRow) showWait(w record.Wait, now time.Time) {
	r.NextTitle, r.NextWho = w.For, w.AwaitedParty
	if w.AwaitedParty == procedure.Time {
		r.NextWho = w.For
	}
	if w.Until != nil {
		r.NextDue = w.Until
		r.NextDay = calendar.DateOf(w.Until.Add(-1)).String()
		r.Left = wording.DaysLeft(*w.Until, now)
	}
}

// stuckCauses returns the causes that block an open case: its incidents, and its own vacancy or suspension.
func stuckCauses(c record.Case, incidents []record.Focus) (causes []record.Focus) {
	for _, cause := range record.StuckCauses() {
		own := (cause == record.FocusUnmanned && c.Unmanned) || (cause == record.FocusSuspended && c.Suspended != nil)
		if c.State.Open() && (own || slices.Contains(incidents, cause)) {
			causes = append(causes, cause)
		}
	}
	return causes
}

// AddAwaited sets Awaited of the rows of a list of cases, for the task that each row shows.
func (s Service) AddAwaited(ctx context.Context, rows []CaseRow) error {
	waiting := slicex.Filter(rows, func(r CaseRow) bool { return r.OpenTasks > 0 && !r.Unreadable })
	open, err := s.loadOpenTasks(ctx, slicex.Map(waiting, func(r CaseRow) string { return r.Number }))
	if err != nil {
		return err
	}

	shown := make([]record.Task, len(rows))
	for i, row := range rows {
		shown[i] = row.WithOwnStep().findShownTask(open)
	}

	all, err := s.Cases.Awaited(ctx, shown)
	for i := range rows {
		rows[i].Awaited = all[shown[i].ID]
	}
	return err
}

// findShownTask returns the task that a row names as its next, or the zero value if its case waits for none.
func (r CaseRow) findShownTask(open []record.Task) record.Task {
	tasks := slicex.Filter(open, func(t record.Task) bool {
		return t.Case == r.Number && t.Title == r.NextTitle && !t.Optional
	})
	named := slicex.Filter(tasks, func(t record.Task) bool { return strings.HasPrefix(r.NextWho, t.Holder.Title()) })
	if len(named) > 0 { // there is none after a unit was renamed
		tasks = named
	}
	if len(tasks) == 0 {
		return record.Task{}
	}
	return slices.MinFunc(tasks, standing.CompareTasksByDue)
}

// loadOpenTasks returns the open tasks of some cases, with Optional and Expected.
func (s Service) loadOpenTasks(ctx context.Context, numbers []string) ([]record.Task, error) {
	tasks, err := s.Lists.OpenTasksOf(ctx, slices.Compact(slices.Sorted(slices.Values(numbers))))
	if err != nil {
		return nil, err
	}
	return tasks, damage.Skip(ctx, s.Lists.FillExpected(ctx, tasks))
}

// AddIrregularities gives each row of a list all irregular findings that its record has kept.
func (s Service) AddIrregularities(ctx context.Context, rows []CaseRow) error {
	for i, row := range rows {
		proc, _ := s.Cases.Procedure(row.Kind)
		hidden, err := proc.Hidden(nil)
		if err != nil {
			return err
		}
		entries, err := s.Reader.DoubtedAnswers(ctx, row.Number)
		if err := damage.Skip(ctx, err); err != nil {
			return err
		}

		for _, entry := range entries {
			for _, found := range slicex.Filter(entry.Warnings, procedure.Finding.IsIrregular) {
				if slices.Contains(hidden, found.RootField()) {
					found.Message = "涉及保密字段，见办理记录"
				}
				rows[i].Irregularities = record.AppendOnce(rows[i].Irregularities, found.Message)
			}
		}
	}
	return nil
}

// AddPaymentWarnings gives each row of a list the reasons of its warned payments.
func (s Service) AddPaymentWarnings(ctx context.Context, rows []CaseRow) error {
	byCase, err := s.Lists.WarnedPaymentsOf(ctx, slicex.Map(rows, func(row CaseRow) string { return row.Number }))
	for i, row := range rows {
		for _, payment := range byCase[row.Number] {
			rows[i].PaymentWarnings = record.AppendOnce(rows[i].PaymentWarnings, payment.Reason)
		}
	}
	return err
}
