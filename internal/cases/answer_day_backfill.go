package cases

import (
	"context"
	"encoding/json"
	"math"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An answer is backfilled (事后补录) if it is entered after its deadline, and names a day within it. Its holder is not
// late. But reports count it apart, auditors can list it, and the superior either confirms the day or gets a copy.

// meetsPassedDeadline reports whether day meets a deadline of t that had passed when its answer was entered. That
// includes the deadline of a stage whose task has arrived overdue with Overdue.Counts.
func meetsPassedDeadline(t record.Task, day calendar.Date, entered time.Time) bool {
	meetsStage := t.Overdue != nil && t.Overdue.Counts && meetsPassed(&t.Overdue.Due, day, entered)
	return meetsStage || meetsPassed(t.Due, day, entered) || meetsPassed(t.FirstDue(), day, entered)
}

func meetsPassed(due *time.Time, day calendar.Date, entered time.Time) bool {
	return due != nil && procedure.Happened{Day: day}.Time().Before(*due) && !entered.Before(*due)
}

// addRecordedDay gives c, an answer to t that names no day, the day that a feature has on record for the work
// (Blocker.DoneOn), if that day meets a deadline that has passed, or with Blocker.AlwaysDated.
func (s *Service) addRecordedDay(ctx context.Context, loaded Loaded, t record.Task, c *procedure.Command) error {
	recorded, earliest := loaded.blockers[t.ID][c.Answer], loaded.StepDays().EarliestDayOfTask(t, c.Answer)
	if recorded.DoneOn.IsZero() || earliest.IsZero() {
		return nil
	}

	day := calendar.Later(recorded.DoneOn, earliest)
	isBackfilled := meetsPassedDeadline(t, day, loaded.Now)
	isDated := isBackfilled || (recorded.AlwaysDated && day.Before(calendar.DateOf(loaded.Now)))
	if !isDated {
		return nil
	}
	c.Happened = &procedure.Happened{Day: day, Backfilled: isBackfilled}
	return s.addBackfillCopy(ctx, loaded, t, c.Actor, c)
}

// addBackfillCopy has the superior of by told of c, a command with an earlier day for t, if it is backfilled.
func (s *Service) addBackfillCopy(
	ctx context.Context, loaded Loaded, t record.Task, by procedure.Actor, c *procedure.Command,
) error {
	if !c.Happened.Backfilled {
		return nil
	}

	superior, err := s.findSuperiorOfAnswer(ctx, loaded, t, by)
	if err == nil && !superior.IsMissing() {
		c.BackfillCopy = new(NewBackfillCopy(superior, t, c.Happened.Day))
	}
	return err
}

// NewBackfillCopy returns the copy that tells the superior of an answer to t that is backfilled with a day.
func NewBackfillCopy(superior procedure.Holder, t record.Task, day calendar.Date) procedure.Copied {
	return procedure.Copied{
		To:  superior,
		Why: "「" + t.Title + "」登记时已过期限，实际办理日期为" + procedure.WithoutWeekdays(day.Long()) + "，记为事后补录",
	}
}

// findSuperiorOfAnswer returns the post above whoever answers t. If the system answers, it is that above the holder.
func (s *Service) findSuperiorOfAnswer(
	ctx context.Context, loaded Loaded, t record.Task, by procedure.Actor,
) (procedure.Holder, error) {
	if by.IsSystem() {
		by = procedure.Actor{Unit: t.Holder.Unit, Role: t.Post().Role}
	}
	return s.FindConfirmerAbove(ctx, loaded, by, procedure.Holder{Unit: by.Unit, Role: by.Role}, t.Stage)
}

// findLateReason returns the last reason that an answer in the case has given for its late entry, or "".
func (s *Service) findLateReason(ctx context.Context, loaded Loaded) (string, error) {
	if !slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool { return !t.HappenedOn.IsZero() }) {
		return "", nil
	}

	types := []procedure.EventType{procedure.TaskAnswered}
	answers, err := s.Reader.EventsOfTypes(ctx, loaded.Case.Number, math.MaxInt64, types)
	for _, e := range slices.Backward(answers) {
		var answer struct{ Happened procedure.Happened }
		if json.Unmarshal(e.Data, &answer) == nil && answer.Happened.Reason != "" {
			return answer.Happened.Reason, nil
		}
	}
	return "", err
}

// proposeLateReason sets Needs.LateReason in those of the offered answers that may name an earlier day.
func (s *Service) proposeLateReason(ctx context.Context, loaded Loaded, offered []ActionView) error {
	takesDay := func(o ActionView) bool { return !o.Needs.EarliestDay.IsZero() || o.Needs.BeforeTask != nil }
	if !slices.ContainsFunc(offered, takesDay) {
		return nil
	}

	reason, err := s.findLateReason(ctx, loaded)
	for i := range offered {
		if takesDay(offered[i]) {
			offered[i].Needs.LateReason = reason
		}
	}
	return err
}
