package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/stepdays"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/internal/record"
)

// A user who answers a task may state that the step really took place on an earlier day. The answer is then checked,
// and compared with its deadline, as of that day. It waits for the user's superior to confirm that day if it would be
// refused today. If it would only be late today, it takes effect at once: see answer_day_backfill.go.

// HappenedInput is the day on which a step was taken.
type HappenedInput struct {
	Day    string `json:"day" maxLength:"10" doc:"the civil day of the step, from needs.before_task.earliest_day or else needs.earliest_day to today. An answer that only this day makes timely takes effect at once, and is counted as entered afterwards (事后补录). A day that lifts a refusal waits until the superior has confirmed it"`
	Reason string `json:"reason,omitempty" maxLength:"200" doc:"the reason why the answer is typed late; required only if the last day has passed and the answer would be refused today, as with needs.earlier_only; it then defaults to needs.late_reason, and is optional where the form has a day_field"`

	isRepeated bool // a child case repeats the day, which was checked and confirmed in its parent
}

// earlierDayHint is added to a refusal that an earlier day would avoid.
const earlierDayHint = "如本环节已按时办理但未及时登记，请填写「实际办理日期」，由上级确认。"

// actTime returns the time for which an answer is checked: its earlier day, or else now.
func (loaded Loaded) actTime() time.Time {
	if loaded.happened != nil {
		return loaded.happened.Time()
	}
	return loaded.Now
}

// withEarlierDay returns loaded for an answer to t that happened on the day in names. It refuses a day that the
// answer cannot have.
func (loaded Loaded) withEarlierDay(t record.Task, answer procedure.Answer, in *HappenedInput) (Loaded, error) {
	if in == nil {
		return loaded, nil
	}

	day, err := calendar.ParseDate(in.Day)
	today := calendar.DateOf(loaded.Now)
	earliest := cmp.Or(loaded.StepDays().FirstDayOfAnswer(t, answer), loaded.StepDays().EarliestDayOfTask(t, answer))

	switch {
	case err != nil:
		return loaded, ErrHappened("day", "「实际办理日期」格式有误，格式如 2026-10-26。")
	case day == today:
		return loaded, nil
	case day.After(today):
		return loaded, ErrHappened("day", "「实际办理日期」不能晚于今天。")
	case in.isRepeated:
	case earliest.IsZero():
		return loaded, ErrHappened("day", "本环节在线上办理，或办件今日才到达本环节，办理日期不得早于今日。")
	case day.Before(earliest):
		return loaded, ErrTooEarly(t, earliest)
	}

	loaded.happened = &procedure.Happened{Day: day}
	return loaded, nil
}

// ErrTooEarly refuses a day before earliest, the first one that the step of t can have.
func ErrTooEarly(t record.Task, earliest calendar.Date) *procedure.Error {
	why := "本环节最早可于该日办理，请核对日期。"
	if earliest.Before(stepdays.ReachedDay(t)) {
		why = "本环节所依据的申请、决定或公示于该日完成。"
	}
	return ErrHappened("day", "「实际办理日期」不能早于"+earliest.Long()+"："+why)
}

// ErrHappened refuses a field of HappenedInput.
func ErrHappened(field, message string) *procedure.Error {
	no := procedure.Invalidf("happened."+field, "%s", message)
	no.Fields = []procedure.FieldError{{Path: no.Code, Code: no.Code, Message: message}}
	return no
}

// withBlocker returns the answer o, refused by b unless it happened by b.LastDay.
func (loaded Loaded) withBlocker(o Action, b Blocker) Action {
	earliest := o.Needs.EarliestDay
	if b.LastDay.IsZero() || earliest.IsZero() || earliest.After(b.LastDay) {
		return o.withRefusal(b.Why)
	}
	o.Needs.EarlierOnly = true
	if loaded.happened != nil && loaded.happened.Day.After(b.LastDay) {
		return o.withRefusal(b.Why)
	}
	if loaded.happened != nil {
		return o
	}
	hinted := *b.Why
	hinted.Message = procedure.FullStop(hinted.Message) + earlierDayHint
	return o.withRefusal(&hinted)
}

// checkFormOfTask is checkEditedForm, with earlierDayHint added to the first blocking finding that an
// earlier day would avoid.
func (s *Service) checkFormOfTask(
	ctx context.Context, loaded Loaded, t record.Task, sent json.RawMessage,
) (answerForm, error) {
	c, err := s.checkEditedForm(ctx, loaded, t, sent)
	earliest := loaded.StepDays().EarliestDayOfTask(t, procedure.NoAnswer)
	if err != nil || c.check.OK || loaded.happened != nil || earliest.IsZero() {
		return c, err
	}

	loaded.happened = &procedure.Happened{Day: earliest}
	then, err := s.checkEditedForm(ctx, loaded, t, sent)
	if procedure.AsError(err) != nil { // that day is no way out
		return c, nil
	}

	isAvoided := func(f procedure.Finding) bool { return IsBlocking(f) && !HasBlockLike(then.check.Findings, f) }
	if i := slices.IndexFunc(c.check.Findings, isAvoided); i >= 0 {
		c.check.Findings[i].Message = procedure.FullStop(c.check.Findings[i].Message) + earlierDayHint
	}
	return c, err
}

// addEarlierDay adds to a the earlier day on which the valid answer b says that its step happened, with the superior
// who confirms it or gets a copy. An answer that names no day may get a recorded one: see addRecordedDay.
// It is refused if its day is asked for, and none is on record.
func (s *Service) addEarlierDay(ctx context.Context, loaded Loaded, t record.Task, b TaskAction, a *Prepared) error {
	switch {
	case b.Action != procedure.ActAnswer:
		return nil
	case b.Happened == nil && a.action.Needs.AsksDay && a.action.Needs.KnownDay.IsZero():
		return ErrHappened("day", "本办件为事后登记，请填写本环节的「实际办理日期」。")
	case b.Happened == nil:
		return s.addRecordedDay(ctx, loaded, t, &a.Command)
	case loaded.happened == nil: // the answer names today
		return nil
	}

	day := loaded.happened.Day
	a.Command.Happened = &procedure.Happened{Day: day, Backfilled: meetsPassedDeadline(t, day, loaded.Now)}
	if b.Happened.isRepeated {
		return s.addLateReason(ctx, loaded, *b.Happened, false, a)
	}

	liftsRefusal, err := s.liftsRefusal(ctx, loaded, t, b, a.action)
	if err != nil {
		return err
	}

	stage, _ := loaded.Proc.Stage(t.Stage)
	isPastLastDay := a.action.Needs.EarlierOnly || (liftsRefusal && a.Command.Happened.Backfilled)
	needsReason := isPastLastDay && stage.DayField == ""
	if err := s.addLateReason(ctx, loaded, *b.Happened, needsReason, a); err != nil {
		return err
	}
	if !liftsRefusal {
		return s.addBackfillCopy(ctx, loaded, t, a.Command.Actor, &a.Command)
	}

	superior, err := s.findSuperiorOfAnswer(ctx, loaded, t, a.Command.Actor)
	why := "「" + t.Title + "」登记时已过期限，办理人说明已于" + procedure.WithoutWeekdays(day.Long()) + "办理"
	a.Command.Confirmer = &procedure.Confirmer{Holder: superior, Why: why}
	if no := loaded.Snapshot.May(a.Command); no != nil { // a case has one confirmation at a time
		return no
	}

	return err
}

// addLateReason adds to a the reason why its step is entered late, and refuses if one is required and there is none.
// An answer that needs a reason or is backfilled takes over the last one of the case.
func (s *Service) addLateReason(
	ctx context.Context, loaded Loaded, in HappenedInput, isRequired bool, a *Prepared,
) error {
	reason := plaintext.NormalizeText(strings.TrimSpace(in.Reason))
	if reason == "" && (isRequired || a.Command.Happened.Backfilled) {
		var err error
		if reason, err = s.findLateReason(ctx, loaded); err != nil {
			return err
		}
	}
	if reason == "" && isRequired {
		return ErrHappened("reason", "请写明未及时登记的原因。")
	}

	a.Input.lateReason = reason
	return nil
}

// liftsRefusal reports whether b, the answer o to t, would be refused without its earlier day.
func (s *Service) liftsRefusal(
	ctx context.Context, loaded Loaded, t record.Task, b TaskAction, o Action,
) (bool, error) {
	if o.Needs.EarlierOnly {
		return true, nil
	}

	loaded.happened = nil
	_, err := s.checkAnswerForm(ctx, loaded, t, o, b.Form)
	if refusal := procedure.AsError(err); refusal != nil { // the form would be refused today
		return !loaded.isExpiry(t, refusal), nil
	}
	return false, err
}

// addHeldFacts sets Command.HeldFacts when a superior confirms the earlier day of a waiting answer, and that answer's
// facts would be different if it were entered now. The periods that the answer announces then end as late as if it were
// entered now.
func (s *Service) addHeldFacts(ctx context.Context, loaded Loaded, t record.Task, a *Prepared) error {
	pending := loaded.Case.Correction
	if pending == nil || pending.Task == "" || t.Stage != procedure.ConfirmationStage ||
		a.Command.Answer != procedure.Agree {
		return nil
	}

	past, err := s.LoadPast(ctx, loaded)
	if err != nil {
		return err
	}
	proposal := past.Events[pending.Seq-1]
	if len(proposal.Fields) == 0 { // the answer has no form, and so no facts
		return nil
	}

	var facts []json.RawMessage
	for _, typed := range []time.Time{proposal.At, loaded.Now} {
		who := loaded.FilerOfTask(loaded.FindTask(pending.Task), pending.By)
		who.Typed = typed
		filing, _, err := past.Intake.File(ctx, proposal.Fields, who,
			procedure.Happened{Day: pending.HappenedOn}.Time())
		if procedure.AsError(err) != nil { // the answer keeps the facts with which it was accepted
			return nil
		}
		if err != nil {
			return err
		}
		facts = append(facts, filing.Facts)
	}

	if !jsontree.IsSameJSON(facts[0], facts[1]) {
		a.Command.HeldFacts = facts[1]
	}
	return nil
}

// HasBlockLike reports whether found has a blocking finding with the code and the field of f.
func HasBlockLike(found []procedure.Finding, f procedure.Finding) bool {
	return slices.ContainsFunc(found, func(o procedure.Finding) bool {
		return IsBlocking(o) && o.Code == f.Code && o.Field == f.Field
	})
}
