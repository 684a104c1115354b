package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Tasks returns a page of the user's tasks that match f. Each open task lists its answers, except those that
// send the case back.
func (s *Service) Tasks(ctx context.Context, f record.TaskFilter) (*record.Page[TaskRow], error) {
	who := access.From(ctx)
	f.Now = s.Clock.Now()
	page, err := s.Lists.Tasks(ctx, who.Scope, f)
	if err != nil {
		return nil, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	if err := damage.Skip(ctx, s.Lists.FillExpected(ctx, page.Items)); err != nil {
		return nil, err
	}

	rows := record.Page[TaskRow]{Next: page.Next, Items: make([]TaskRow, 0, len(page.Items))}
	var numbers []string
	for _, t := range page.Items {
		if t.Unfinished() {
			numbers = append(numbers, t.Case)
		}
	}

	filers, err := s.Lists.Filers(ctx, numbers)
	if err := damage.Skip(ctx, err); err != nil {
		return nil, err
	}
	stuck, err := s.Lists.StuckCauses(ctx, numbers)
	if err != nil {
		return nil, err
	}

	awaited, err := s.Awaited(ctx, page.Items)
	if err != nil {
		return nil, err
	}

	for _, t := range page.Items {
		var row TaskRow
		filer, hasFiler := filers[t.Case]
		isUnreadable := t.Unreadable || (t.Unfinished() && !hasFiler)
		if !isUnreadable {
			row, err = s.buildTaskRow(ctx, t, filer, cal)
			if rest := damage.Skip(ctx, err); rest != nil {
				return nil, rest
			}
			isUnreadable = err != nil
			row.Task.Awaited = awaited[t.ID]
		}

		if isUnreadable {
			row = newUnreadableRow(t)
		}
		row.Halted = t.Unfinished() && (isUnreadable || slices.Contains(stuck[t.Case], record.FocusFault))
		rows.Items = append(rows.Items, row)
	}

	return &rows, nil
}

// newUnreadableRow returns the row of a task whose case cannot be read. It has no action, and nothing that the rules
// of the case might withhold.
func newUnreadableRow(t record.Task) TaskRow {
	const text = "本办件的" + damage.Title + "，请联系运行监控人员。"
	bare := record.Task{
		ID:         t.ID,
		Case:       t.Case,
		CaseTitle:  t.CaseTitle,
		Kind:       t.Kind,
		KindName:   t.KindName,
		Title:      damage.Title,
		State:      t.State,
		Holder:     t.Holder,
		Due:        t.Due,
		Day:        t.Day,
		OpenedAt:   t.OpenedAt,
		ClosedAt:   t.ClosedAt,
		Unreadable: true,
	}
	return TaskRow{
		Task:     TaskView{Task: bare},
		Sentence: wording.Sentence{Text: text, Parts: []wording.Phrase{{Text: text}}, Tone: wording.ToneRed},
	}
}

// buildTaskRow returns the row of a task, whose case was filed by the actor by.
func (s *Service) buildTaskRow(
	ctx context.Context, t record.Task, by procedure.Actor, cal *calendar.Calendar,
) (row TaskRow, err error) {
	if t, err = s.redactListedTask(ctx, t); err != nil {
		return row, err
	}

	var clocks []record.Deadline
	if t.Paused {
		if clocks, err = s.loadClocks(ctx, t.Case, t.Clock); err != nil {
			return row, err
		}
	}

	// A row has the answers only. The other actions need the whole case and are on its page.
	loaded := s.loadedFromTask(access.From(ctx), t)
	if t.Unfinished() && loaded.HoldsTask(t) {
		loaded.Case.Initiator = by.User
		loaded.Case.Unit = by.Unit
		loaded.Case.InitiatorRole = by.Role
		loaded.Case.Responsible, loaded.Case.Issuer = by.Responsible, by.Issuer
		if loaded, err = s.applyPinnedRules(ctx, loaded); err != nil {
			return row, err
		}
		t = loaded.Tasks[0] // with today's answers
		if loaded.Parties, err = s.loadParties(ctx, loaded.Proc, t.Case, s.lazyForm(ctx, t.Case)); err != nil {
			return row, err
		}
		if loaded, err = s.loadClerks(ctx, loaded); err != nil {
			return row, err
		}
		if loaded.blockers, err = s.loadBlockers(ctx, loaded.Proc, loaded.Tasks); err != nil {
			return row, err
		}
	}

	disabled, err := s.hasOnlyDisabledHolders(ctx, t)
	if err != nil {
		return row, err
	}
	row = TaskRow{Sentence: s.describeTask(t, disabled, clocks, cal)}
	if row.Task, err = s.withSubject(ctx, s.taskView(loaded, t, cal)); err != nil {
		return row, err
	}

	if t.Unfinished() {
		for i, o := range loaded.answerActions(t) {
			if t.Answers()[i].Effect != procedure.Back {
				row.Actions = append(row.Actions, o.ActionView)
			}
		}
	}

	if owed := t.AsOwed(); t.Unfinished() && owed.Day != t.Day {
		row.PayBy = &PaymentDay{Day: owed.Day, Left: FormatTimeLeft(s.TaskLeft(owed, cal), t.Card)}
	}
	if t.Unfinished() && row.Task.My {
		if row.Payment, err = s.findTaskPayment(ctx, loaded.Proc, t); err != nil {
			return row, err
		}
	}

	return row, nil
}

// taskView returns t for display: whether the user holds it and for whom, the time left, and the request
// that came with it.
func (s *Service) taskView(loaded Loaded, t record.Task, cal *calendar.Calendar) TaskView {
	t = clearProvisional(cal, t)
	v := TaskView{Task: t}
	v.Does = t.Asks()
	by, holds := loaded.Who.ActorFor(t.Holder, loaded.Case.Kind)
	v.My = holds || loaded.answersBesideHolder(t)
	if by.For != "" {
		if v.For = by.ForName; !strings.HasSuffix(v.For, "）") { // a namesake is qualified already
			v.For += "（" + t.Holder.UnitName + "）"
		}
	}
	if t.Unfinished() {
		v.Left, v.Asked = FormatTimeLeft(s.TaskLeft(t, cal), t.Card), loaded.requestToHolder(t)
	}
	return v
}

// requestToHolder returns the message that came with a task: the request of the user who passed it on, or the opinion
// of the answer that sent the case here. It returns nil if there is none.
func (loaded Loaded) requestToHolder(t record.Task) *Asked {
	if h := t.Handed; h != nil {
		return &Asked{By: h.By, How: h.How.Title(), Text: h.Text}
	}

	last := loaded.findAnswerBefore(t)
	// If several holders answered together, no single opinion speaks for all of them.
	if last == nil || last.Opinion == "" || (last.Sign != procedure.Single && last.Sign != procedure.Any) {
		return nil
	}

	o, known := procedure.Stage{Options: last.Options}.Option(last.Answer)
	if !known {
		return nil
	}

	// In a definition, an answer's Then does not name a conditional stage, so the link has to be inferred.
	leads := slices.Contains(o.Then, t.Stage) ||
		(loaded.Proc.Definition != "" && len(o.Then) == 0 && t.Round > 1 && last.Stage != t.Stage)
	if o.Effect != procedure.Back && !(o.Opinion && leads) {
		return nil
	}

	asked := &Asked{By: last.ActorName, How: last.Label, Text: last.Opinion, Disputed: last.Disputed}
	if loaded.isWithClerk(t) && loaded.withholdsAnswer(*last, last.Answer) {
		asked.Text = "退回原因请向街道了解。"
	}
	return asked
}

// findAnswerBefore returns the task whose answer has led to t: the last that was answered before t opened, or nil.
func (loaded Loaded) findAnswerBefore(t record.Task) (last *record.Task) {
	for i, o := range loaded.Tasks {
		isEarlier := o.State == record.TaskDone && o.ClosedAt != nil && !o.ClosedAt.After(t.OpenedAt)
		if isEarlier && (last == nil || !o.ClosedAt.Before(*last.ClosedAt)) {
			last = &loaded.Tasks[i]
		}
	}
	return last
}

// Task returns a task with the actions that the session has on it.
func (s *Service) Task(ctx context.Context, id string) (*TaskDetail, error) {
	loaded, t, err := s.LoadTask(ctx, id)
	if err != nil {
		return nil, err
	}
	if loaded.deadlines, err = s.loadClocks(ctx, t.Case, loaded.listClocksOfAnswers(t)...); err != nil {
		return nil, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	if loaded.branches, err = s.loadBranches(ctx, loaded); err != nil {
		return nil, err
	}
	if loaded.superiors, err = s.loadSuperiors(ctx, loaded); err != nil {
		return nil, err
	}

	one := []record.Task{t}
	if err := s.Lists.FillExpected(ctx, one); err != nil {
		return nil, err
	}
	t = one[0]
	v, err := s.completeTaskView(ctx, loaded, s.taskView(loaded, t, cal))
	if err != nil {
		return nil, err
	}

	var actions []Action
	if !loaded.IsUnrecorded { // see detailBuilder.explainUnrecorded
		actions = removeOperatorActions(loaded.TaskActions(t), loaded.Who)
	}

	disabled, err := s.hasOnlyDisabledHolders(ctx, t)
	return &TaskDetail{
		Task:     v,
		Sentence: s.describeTask(t, disabled, loaded.deadlines, cal),
		Actions:  actionViews(actions),
	}, err
}

// describeTask returns the status sentence of a task. disabled means that all accounts of its holder are disabled.
func (s *Service) describeTask(
	t record.Task, disabled bool, deadlines []record.Deadline, cal *calendar.Calendar,
) wording.Sentence {
	if t.Unfinished() {
		p := s.pendingTask(t, cal)
		p.Pause, p.Disabled = s.taskPause(t, deadlines, cal), disabled
		return p.Say(s.Clock.Now())
	}
	text := t.WhyClosed
	if t.State == record.TaskDone {
		text = t.ActorName + "「" + t.Label + "」"
	}
	if t.ClosedAt != nil {
		text += "（" + ClockTime(*t.ClosedAt, s.Clock.Now()) + "）"
	}
	text += "。"
	return wording.Sentence{Text: text, Parts: []wording.Phrase{{Text: text}}, Tone: wording.ToneDone}
}

// pauseOf describes a paused deadline for a status sentence: whom it waits for, why, since when, and how
// much time is left.
func pauseOf(d record.Deadline, now time.Time, cal *calendar.Calendar) *wording.Standing {
	st := &wording.Standing{
		Who:   d.WaitFor,
		For:   procedure.GroundTitle(d.Ground),
		Basis: d.Basis.Text,
		Left:  d.Deadline.Left(cal, now),

		IsDeferral: d.Ground == procedure.GroundDeferred,
	}
	if n := len(d.Deadline.Pauses); n > 0 {
		st.Since = d.Deadline.Pauses[n-1].From
	}
	return st
}

// escalatedAt returns when a task was last escalated to the superior, or nil. Only the event log has that time.
func (s *Service) escalatedAt(ctx context.Context, t record.Task) (*time.Time, error) {
	var last *time.Time
	const page = 500
	// The task's id ends in the number of the event that opened it. If that cannot be parsed, all events are read.
	opened, _ := strconv.ParseInt(t.ID[strings.LastIndexByte(t.ID, '.')+1:], 10, 64)
	for after := opened; ; {
		events, err := s.Reader.Events(ctx, t.Case, after, page)
		if err != nil {
			return nil, err
		}
		for _, e := range events {
			after = e.Seq
			if e.Type != procedure.TaskReminded {
				continue
			}
			var p procedure.Reminded
			if err := json.Unmarshal(e.Data, &p); err == nil && p.Task == t.ID && p.Rung == procedure.RungEscalate {
				last = &e.At
			}
		}
		if len(events) < page || after >= t.Seq {
			return last, nil
		}
	}
}

// withSubject appends to v.Subject the name of the person whom the task is about, if the task is open and
// the user decides it.
func (s *Service) withSubject(ctx context.Context, v TaskView) (TaskView, error) {
	nameSubject := s.Intakes[v.Kind].NameSubject
	if nameSubject == nil || !v.My || !v.Unfinished() || v.Added != "" || v.Owner != nil {
		return v, nil
	}
	name, err := nameSubject(ctx, v.Case, v.Stage, v.Subject)
	p, _ := s.Procedure(v.Kind)
	if conceal := s.newConcealer(ctx, p, v.Case); conceal != nil {
		name = conceal(name)
	}

	if name != "" && v.Subject != "" {
		v.Subject += "："
	}
	v.Subject += name
	return v, err
}
