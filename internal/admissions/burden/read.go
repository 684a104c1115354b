package burden

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Events reads the history of a case: its events up to a sequence number, and the versions of its form.
type Events interface {
	EventsOfTypes(ctx context.Context, number string, upTo int64, of []procedure.EventType) ([]procedure.Event, error)
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
}

// Debts knows the debts that the applicants' desks show.
type Debts interface {
	// HasLeftDebt reports whether the end of a case has left a debt, whether or not it has been settled since.
	HasLeftDebt(ctx context.Context, c record.Case) (bool, error)
}

// Source reads matters from stored cases.
type Source struct {
	Hooks  admissions.Hooks
	Events Events
	Debts  Debts
}

// Stages returns the stages whose tasks Read needs.
func (s Source) Stages() []string {
	names := s.Hooks.Stages
	return []string{names.Handover, names.Funding, names.Publication, names.Decision, names.FormalReview, names.Inquiry}
}

// Read returns the matter of an admission. isSettled says whether a settlement is recorded for the case.
func (s Source) Read(ctx context.Context, p record.CaseProgress, isSettled bool) (*Matter, error) {
	c := p.Case
	m := &Matter{
		Number:     c.Number,
		Title:      c.Title,
		Department: c.Unit,
		State:      c.State,
		StateName:  cmp.Or(c.EndName, c.StateName, s.Hooks.StateName(c.State)),
		receipts:   map[string]receipt{},
	}
	if c.EndName == "" {
		m.EndName = s.Hooks.EndName(c.State)
	}
	if err := json.Unmarshal(p.Form, &m.Terms); err != nil {
		return nil, fmt.Errorf("read the form of %s: %w", c.Number, err)
	}

	held, err := s.readAmounts(ctx, c, m.Fen)
	if err != nil {
		return nil, fmt.Errorf("read the earlier amounts of %s: %w", c.Number, err)
	}

	r := reading{Source: s, Matter: m, amounts: held}
	for _, task := range p.Tasks {
		if task.Added == "" { // an added signer only advises
			r.applyTask(task)
		}
		m.AwaitsMeeting = m.AwaitsMeeting || s.leadsToMeeting(task)
	}
	if err := r.readEvents(ctx, c); err != nil {
		return nil, fmt.Errorf("read the events of %s: %w", c.Number, err)
	}
	if err := r.readDebt(ctx, c); err != nil {
		return nil, fmt.Errorf("read the debt of %s: %w", c.Number, err)
	}

	if isSettled {
		m.settledFen = held.atEnd
	}
	if !r.published.IsZero() {
		m.wasPublished = true
		m.Start = s.Hooks.FirstDay(m.Term, r.published)
	}
	if c.ClosedAt != nil {
		m.endBy(calendar.DateOf(*c.ClosedAt))
		m.applyOutcome(c.State)
	} else if !m.Ended.IsZero() {
		m.StateName = "已停止，经费待结清"
	}
	return m, nil
}

// leadsToMeeting reports whether a task is open, and belongs to a hearing, the joint review or the decision.
func (s Source) leadsToMeeting(task record.TaskProgress) bool {
	names := s.Hooks.Stages
	isOpen := task.State == record.TaskOpen || task.State == record.TaskBlocked
	return isOpen && slices.Contains(append([]string{names.JointReview, names.Decision}, names.Hearings...), task.Stage)
}

// reading is a matter while it is being read.
type reading struct {
	Source
	*Matter
	published calendar.Date         // the day of the last publication
	isListed  bool                  // that publication stands
	upheld    []record.TaskProgress // the inquiries that have upheld a complaint

	amounts    amounts
	repayments []repayment // those whose community has not been asked again yet
}

// applyTask updates the matter with a task. A later task of a stage overrules the earlier ones.
func (r *reading) applyTask(task record.TaskProgress) {
	answer := task.Answer
	if task.State != record.TaskDone {
		answer = procedure.NoAnswer
	}

	stages := r.Hooks.Stages
	switch task.Stage {
	case stages.FormalReview:
		r.isListed = false
		r.isAdmitted = false
		r.isRefused = answer == procedure.Refuse
	case stages.Decision:
		r.isListed = false
		r.isAdmitted = answer == procedure.Agree || answer == procedure.AgreeIf
		r.isRefused = answer == procedure.Object
		if r.isAdmitted || r.isRefused {
			r.Decided = cmp.Or(task.HappenedOn, calendar.DateOf(task.ClosedAt))
		}
	case stages.Publication:
		r.isListed = answer == procedure.Publish
		if r.isListed {
			r.published = calendar.DateOf(task.ClosedAt)
		}
	case stages.Funding:
		if r.Urgent && !r.isListed { // it was refused or has lapsed, and only its payment is left
			r.endBy(calendar.DateOf(task.OpenedAt))
		}
		r.applyFunding(task, answer)
	case stages.Handover:
		r.applyHandover(task, answer)
	case stages.Inquiry:
		if answer == r.Hooks.Rectified || answer == procedure.Revoke {
			r.upheld = append(r.upheld, task)
		}
		if answer == procedure.Revoke {
			r.endBy(calendar.DateOf(task.ClosedAt))
		}
	default:
		if slices.Contains(stages.Reviews, task.Stage) { // the task is open, so the case is being reviewed
			r.isAdmitted = false
		}
	}
}

// readEvents adds what no task shows: who has complained, and the withdrawal of an emergency that stays open for its
// payment. Few cases can have either, so the events of the others are not read.
func (r *reading) readEvents(ctx context.Context, c record.Case) error {
	if !r.Urgent && len(r.upheld) == 0 {
		return nil
	}
	types := []procedure.EventType{procedure.CaseComplained, procedure.CaseWithdrawn}
	events, err := r.Events.EventsOfTypes(ctx, c.Number, c.Seq, types)
	if err != nil {
		return err
	}

	var complainants []string
	for _, e := range events {
		var payload struct {
			procedure.Complained
			procedure.Closed
		}
		if err := json.Unmarshal(e.Data, &payload); err != nil {
			return err
		}
		if e.Type == procedure.CaseComplained {
			complainants = append(complainants, payload.Unit)
			continue
		}
		r.endBy(calendar.DateOf(e.At))
		r.applyOutcome(payload.Outcome.State)
	}

	for _, inquiry := range r.upheld {
		if inquiry.Round >= 1 && inquiry.Round <= len(complainants) { // round n examines the nth complaint
			year := calendar.DateOf(inquiry.ClosedAt).Year
			r.findings = append(r.findings, finding{community: complainants[inquiry.Round-1], year: year})
		}
	}
	return nil
}

// readDebt notes whether the end of the case has left a debt.
func (r *reading) readDebt(ctx context.Context, c record.Case) (err error) {
	if c.WasInterrupted() && r.Fen > 0 {
		r.hasDebt, err = r.Debts.HasLeftDebt(ctx, c)
	}
	return err
}
