package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// A user who answers a task may state that the step really took place on an earlier day. The answer is then checked,
// and compared with its deadline, as of that day. If the answer is on time only because of that day, it takes effect
// after the user's superior has confirmed it.

// HappenedInput is the day on which a step was taken.
type HappenedInput struct {
	Day    string `json:"day" maxLength:"10" doc:"the civil day of the step, from needs.earliest_day to today"`
	Reason string `json:"reason,omitempty" maxLength:"200" doc:"the reason why the answer is typed late; required for an answer with a day before today"`
	AtOnce bool   `json:"at_once,omitempty" doc:"whether an answer that only its earlier day makes timely takes effect at once, and is counted as entered afterwards (事后补录). Otherwise it waits until the superior has confirmed the day. A day that lifts a refusal always waits"`

	isRepeated bool // a child case repeats the day, which was checked and confirmed in its parent
}

// earlierDayHint is added to a refusal that an earlier day would avoid.
const earlierDayHint = "如本环节已按时办理但未及时登记，请填写「实际办理日期」，由上级确认。"

// actTime returns the time for which an answer is checked: its earlier day, or else now.
func (loaded Loaded) actTime() time.Time {
	if loaded.happened != nil {
		return loaded.happened.Time()
	}
	return loaded.now
}

// earliestDay returns the first day on which the step of an answer may have happened: that of the previous step. It is
// zero if the answer can have no day but today.
func (loaded Loaded) earliestDay(t record.Task, option procedure.Option) calendar.Date {
	stage, _ := loaded.proc.Stage(t.Stage)
	day := cmp.Or(t.Reached, calendar.DateOf(t.OpenedAt))
	isReport := t.Set.Period != "" // it is handed in here
	if !loaded.proc.AllowsEarlierDay(stage, option) || !isDecidingTask(t) || isReport ||
		!day.Before(calendar.DateOf(loaded.now)) {
		return calendar.Date{}
	}
	return day
}

// earliestDayOfTask returns the earliestDay of the given answer of t or, with NoAnswer, of any.
func (loaded Loaded) earliestDayOfTask(t record.Task, answer procedure.Answer) (day calendar.Date) {
	for _, option := range t.Answers() {
		if answer == procedure.NoAnswer || answer == option.Answer {
			day = cmp.Or(day, loaded.earliestDay(t, option))
		}
	}
	return day
}

// withEarlierDay returns loaded for an answer to t that happened on the day in names. It refuses a day that the
// answer cannot have.
func (loaded Loaded) withEarlierDay(t record.Task, answer procedure.Answer, in *HappenedInput) (Loaded, error) {
	if in == nil {
		return loaded, nil
	}

	day, err := calendar.ParseDate(in.Day)
	today, earliest := calendar.DateOf(loaded.now), loaded.earliestDayOfTask(t, answer)
	switch {
	case err != nil:
		return loaded, errHappened("day", "「实际办理日期」格式有误，格式如 2026-10-26。")
	case day == today:
		return loaded, nil
	case day.After(today):
		return loaded, errHappened("day", "「实际办理日期」不能晚于今天。")
	case in.isRepeated:
	case earliest.IsZero():
		return loaded, errHappened("day", "本环节在线上办理，或办件今日才到达本环节，办理日期不得早于今日。")
	case day.Before(earliest):
		return loaded, errHappened("day", "「实际办理日期」不能早于"+earliest.Long()+"：办件于该日到达本环节。")
	}

	loaded.happened = &procedure.Happened{Day: day}
	return loaded, nil
}

func errHappened(field, message string) *procedure.Error {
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
	earliest := loaded.earliestDayOfTask(t, procedure.NoAnswer)
	if err != nil || c.check.OK || loaded.happened != nil || earliest.IsZero() {
		return c, err
	}

	loaded.happened = &procedure.Happened{Day: earliest}
	then, err := s.checkEditedForm(ctx, loaded, t, sent)
	if procedure.AsError(err) != nil { // that day is no way out
		return c, nil
	}

	isAvoided := func(f procedure.Finding) bool { return IsBlocking(f) && !hasBlockLike(then.check.Findings, f) }
	if i := slices.IndexFunc(c.check.Findings, isAvoided); i >= 0 {
		c.check.Findings[i].Message = procedure.FullStop(c.check.Findings[i].Message) + earlierDayHint
	}
	return c, err
}

// addEarlierDay adds to a the earlier day on which the valid answer b says that its step happened, if b names one. It
// refuses a day without a reason. If the answer would be late or refused when dated today, the superior must confirm
// the day. An answer that names no day gets its recordedDay.
func (s *Service) addEarlierDay(ctx context.Context, loaded Loaded, t record.Task, b TaskAction, a *Prepared) error {
	if loaded.happened == nil {
		if b.Action == procedure.ActAnswer {
			a.Command.Happened = loaded.recordedDay(t, b.Answer)
		}
		return nil
	}

	a.Command.Happened, a.Input.lateReason =
		loaded.happened, procedure.NormalizeText(strings.TrimSpace(b.Happened.Reason))
	if a.Input.lateReason == "" {
		return errHappened("reason", "请写明未及时登记的原因。")
	}
	if b.Happened.isRepeated {
		return nil
	}

	removesDelay, err := s.removesDelay(ctx, loaded, t)
	if err != nil {
		return err
	}
	if !removesDelay && !a.action.Needs.EarlierOnly {
		today := loaded
		today.happened = nil
		_, err := s.checkAnswerForm(ctx, today, t, a.action, b.Form)
		if procedure.AsError(err) == nil {
			return err
		}
	}

	by := a.Command.Actor
	search := assessment{Service: s, casePast: casePast{Loaded: loaded}, impact: impact{by: by}}
	superior, err := search.findSuperior(ctx, t.Stage)
	why := "「" + t.Title + "」登记时已过期限，办理人说明已于" + procedure.WithoutWeekdays(loaded.happened.Day.Long()) +
		"办理"
	a.Command.Confirmer = &procedure.Confirmer{Holder: superior, Why: why}
	if no := loaded.snapshot.May(a.Command); no != nil { // a case has one confirmation at a time
		return no
	}

	return err
}

// recordedDay returns the day that a feature has on record for the work of t (Blocker.DoneOn), if the task has arrived
// overdue and that day meets the deadline of its stage. Otherwise it returns nil. Nobody confirms this day, so it is
// not used once the holder has missed his own deadline.
func (loaded Loaded) recordedDay(t record.Task, answer procedure.Answer) *procedure.Happened {
	hasArrivedOverdue := t.Overdue != nil && t.Overdue.Counts && !t.OpenedAt.Before(t.Overdue.Due)
	isHolderInTime := t.Missed == nil && t.Due != nil && loaded.now.Before(*t.Due)
	if !hasArrivedOverdue || !isHolderInTime {
		return nil
	}

	doneOn, earliest := loaded.blockers[t.ID][answer].DoneOn, loaded.earliestDayOfTask(t, answer)
	if doneOn.IsZero() || earliest.IsZero() {
		return nil
	}

	happened := procedure.Happened{Day: calendar.Later(doneOn, earliest)}
	if !happened.Time().Before(t.Overdue.Due) {
		return nil
	}
	return &happened
}

// removesDelay reports whether the earlier day of an answer to t meets a deadline that has passed. That includes the
// deadline of a stage whose task has arrived overdue with Overdue.Counts, unless nobody owes an answer or another body
// has done the step.
func (s *Service) removesDelay(ctx context.Context, loaded Loaded, t record.Task) (bool, error) {
	meetsPassed := func(due *time.Time) bool {
		return due != nil && loaded.actTime().Before(*due) && !loaded.now.Before(*due)
	}
	if meetsPassed(t.Due) || meetsPassed(t.FirstDue()) {
		return true, nil
	}

	stage, _ := loaded.proc.Stage(t.Stage)
	counts := t.Overdue != nil && t.Overdue.Counts
	if !counts || !meetsPassed(&t.Overdue.Due) || stage.Silence != procedure.Duty {
		return false, nil
	}
	isRunElsewhere := s.Intakes[loaded.Case.Kind].IsRunElsewhere
	if isRunElsewhere == nil {
		return true, nil
	}

	form, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return false, err
	}
	isCopied, err := isRunElsewhere(form, t.Stage)
	return !isCopied, err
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

	past, err := s.loadPast(ctx, loaded)
	if err != nil {
		return err
	}
	proposal := past.events[pending.Seq-1]
	if len(proposal.Fields) == 0 { // the answer has no form, and so no facts
		return nil
	}

	var facts []json.RawMessage
	for _, typed := range []time.Time{proposal.At, loaded.now} {
		who := loaded.filerOfTask(loaded.findTask(pending.Task), pending.By)
		who.Typed = typed
		filing, _, err := past.intake.File(ctx, proposal.Fields, who,
			procedure.Happened{Day: pending.HappenedOn}.Time())
		if procedure.AsError(err) != nil { // the answer keeps the facts with which it was accepted
			return nil
		}
		if err != nil {
			return err
		}
		facts = append(facts, filing.Facts)
	}

	if !procedure.IsSameJSON(facts[0], facts[1]) {
		a.Command.HeldFacts = facts[1]
	}
	return nil
}

// withProposedDay returns the record r of a proposal, completed if the proposal is an answer with an earlier day.
func withProposedDay(r CorrectionRecord, proposal procedure.Event) CorrectionRecord {
	var p procedure.Proposal
	if json.Unmarshal(proposal.Data, &p) != nil || p.Happened == nil {
		return r
	}
	day := describeDay("", "办理日期", calendar.DateOf(proposal.At), p.Happened.Day)
	r.Reason, r.Changes = p.Happened.Reason, slices.Insert(r.Changes, 0, day)
	return r
}

// describeDay returns the change of the day of a step.
func describeDay(field, title string, was, is calendar.Date) procedure.ChangedValue {
	return procedure.ChangedValue{
		Field: field,
		Title: title,
		Was:   procedure.WithoutWeekdays(was.Long()),
		Now:   procedure.WithoutWeekdays(is.Long()),
	}
}
