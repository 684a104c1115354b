package server

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

func (s *Server) listCases(ctx context.Context, in *casesInput) (*rest.Reply[record.Page[CaseRow]], error) {
	f := record.CaseFilter{
		Kind: procedure.Kind(in.Kind), State: procedure.CaseState(in.State), Card: in.Card, Unit: in.Unit, Mine: in.Mine,
		Segment: in.Segment, Text: in.Text, Sort: in.Sort, After: in.After, Limit: in.Limit,
	}
	if in.Open != "" {
		open := in.Open == "true"
		f.Open = &open
	}
	page, err := s.Reader.Cases(ctx, whoIs(ctx).Scope, f)
	if err != nil {
		return nil, err
	}
	rows, err := s.caseRows(ctx, page.Items)
	return rest.Answer(record.Page[CaseRow]{Items: rows, Next: page.Next}), err
}

// matter reads a case within the scope of the session, with what its offers are computed from.
func (s *Server) matter(ctx context.Context, number string) (matter, error) {
	m, err := s.deskMatter(ctx, number)
	if err == nil {
		m.deadlines, err = s.deadlines(ctx, number)
	}
	if err == nil && m.who.Active.Role == procedure.Operator { // only an operator displays one again
		m.notices, err = s.Reader.CaseNotices(ctx, number)
	}
	return m, err
}

// readMatter loads what decides which parts of a case the session may read. It is not enough to list actions.
func (s *Server) readMatter(ctx context.Context, number string) (matter, error) {
	who := whoIs(ctx)
	desk, err := s.Reader.CaseDesk(ctx, who.Scope, number)
	if err != nil {
		return matter{}, err
	}
	m, err := s.matterOf(ctx, desk)
	m.who = who
	return m, err
}

// deskMatter is a matter without its deadlines: what is offered on a task does not depend on them.
func (s *Server) deskMatter(ctx context.Context, number string) (matter, error) {
	m, err := s.readMatter(ctx, number)
	if err != nil {
		return m, err
	}
	if m, err = s.withWindows(ctx, m); err != nil {
		return m, err
	}
	m.missing, err = s.lacks(ctx, m.kind, number, m.tasks)
	return m, err
}

// deadlines are the clocks of a case. One that stands is reckoned again with its pause: the record has the day from before it,
// and a reader asks what remains.
func (s *Server) deadlines(ctx context.Context, number string) ([]record.Deadline, error) {
	deadlines, err := s.Reader.CaseDeadlines(ctx, number)
	if err != nil {
		return nil, err
	}
	for i, d := range deadlines {
		if d.WaitFor == procedure.Applicant {
			if deadlines[i].WaitFor, err = s.applicant(ctx, number); err != nil {
				return nil, err
			}
		}
		if d.State == "running" && d.Deadline.Provisional {
			cal, err := s.Reader.Calendar(ctx, "")
			if err != nil {
				return nil, err
			}
			if deadlines[i], err = settled(cal, deadlines[i]); err != nil {
				return nil, err
			}
		}
		if d.State != "paused" || d.Deadline.Anchor.IsZero() || d.Deadline.Rule.Period.N == 0 {
			continue
		}
		cal, err := s.Reader.Calendar(ctx, d.Deadline.CalendarVersion)
		if err != nil {
			return nil, err
		}
		if deadlines[i].Deadline, err = cal.Deadline(d.Deadline.Anchor, d.Deadline.Rule, d.Deadline.Pauses); err != nil {
			return nil, err
		}
	}
	return deadlines, nil
}

// applicant is the name of the unit that filed a case which the caller may see.
func (s *Server) applicant(ctx context.Context, number string) (string, error) {
	kase, err := s.Reader.Case(ctx, record.Scope{{Everything: true}}, number)
	return cmp.Or(kase.UnitName, procedure.Applicant), err
}

func (s *Server) getCase(ctx context.Context, in *CasePath) (*rest.Reply[CaseDetail], error) {
	m, err := s.matter(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	if m.superiors, err = s.superiors(ctx, m); err != nil {
		return nil, err
	}
	m.kase.StateName = m.kind.StateName(m.kase.State)
	d := CaseDetail{
		Case: m.kase, Procedure: s.procedureHead(m),
		Stages: m.stages, Actions: views(shown(m.all(), m.who.Active.Role)), Tasks: []TaskView{},
	}
	for _, t := range m.tasks {
		v, err := s.withForm(ctx, m, s.taskView(m, t, cal))
		if err != nil {
			return nil, err
		}
		d.Tasks = append(d.Tasks, v)
	}
	for _, deadline := range m.deadlines {
		deadline.Deadline.Ledger = nil
		d.Deadlines = append(d.Deadlines, s.deadlineView(deadline, cal))
	}
	waits, err := s.Reader.CaseWaits(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	d.Waits = waitViews(waits, s.now())
	if d.Copies, err = s.Reader.CaseCopies(ctx, in.Number); err != nil {
		return nil, err
	}
	notices, err := s.Reader.CaseNotices(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if d.Notices, err = s.noticeViews(ctx, notices); err != nil {
		return nil, err
	}
	if d.Filing, err = s.filingOf(ctx, m); err != nil {
		return nil, err
	}
	if d.Sentence, err = s.sayCase(ctx, m, waits); err != nil {
		return nil, err
	}
	if d.Head, err = s.head(ctx, m.kase); err != nil {
		return nil, err
	}
	if d.Family, err = s.Reader.Family(ctx, m.who.Scope, in.Number); err != nil {
		return nil, err
	}
	if d.Contract, err = s.contractOf(ctx, m.kase); err != nil {
		return nil, err
	}
	hidden, err := m.hidden()
	if err != nil {
		return nil, err
	}
	if len(hidden) > 0 {
		d.Head.Hash = ""
	}
	if slices.ContainsFunc(m.tasks, m.mine) {
		hidden = m.kind.Unshared(hidden, d.Filing.Form)
	}
	d.Filing, err = s.readable(ctx, m, d.Filing, hidden)
	return rest.Answer(d), err
}

// procedureHead is what the page of a case must know of its procedure.
func (s *Server) procedureHead(m matter) ProcedureHead {
	_, lists := s.Intakes[m.kase.Kind].(procedure.Publisher)
	_, compares := s.Intakes[m.kase.Kind].(procedure.Comparer)
	planned := plansDays(s.Intakes[m.kase.Kind])
	_, tenders := s.Intakes[m.kase.Kind].(procedure.Tenderer)
	return ProcedureHead{Kind: m.kase.Kind, Name: m.kase.KindName, Stages: m.kind.Described().Stages, Board: m.kind.Board, Lists: lists, Compares: compares,
		Refuses: m.kind.Refuses, Planned: planned && m.kind.Board == "", Tenders: tenders}
}

func (s *Server) attachments(ctx context.Context, ids []string) ([]record.Attachment, error) {
	if len(ids) == 0 {
		return []record.Attachment{}, nil
	}
	return s.Reader.Attachments(ctx, ids)
}

// head reads the last event of a case.
func (s *Server) head(ctx context.Context, kase record.Case) (Head, error) {
	if kase.Seq == 0 {
		return Head{}, nil
	}
	events, err := s.Reader.Events(ctx, kase.Number, kase.Seq-1, 1)
	if err != nil || len(events) == 0 {
		return Head{Seq: kase.Seq}, err
	}
	return Head{Seq: events[0].Seq, Hash: events[0].Hash}, nil
}

func (s *Server) caseEvents(ctx context.Context, in *eventsInput) (*rest.Reply[[]EventView], error) {
	m, err := s.readMatter(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	events, err := s.Reader.Events(ctx, in.Number, in.AfterSeq, in.Limit)
	if err != nil {
		return nil, err
	}
	hidden, err := m.hidden()
	if err != nil {
		return nil, err
	}
	var ids []string
	for i, e := range events {
		if len(m.withheld(e, hidden)) > 0 {
			events[i].Files = nil
		}
		ids = append(ids, events[i].Files...)
	}
	files, err := s.attachments(ctx, ids)
	if err != nil {
		return nil, err
	}
	lines := []EventView{}
	for _, e := range events {
		if e, err = eventWithout(e, hidden); err != nil {
			return nil, err
		}
		line := EventView{Event: e}
		line.Text, line.Icon = e.Text()
		line.About = m.about(e)
		for _, f := range files {
			if slices.Contains(e.Files, f.ID) {
				line.Attachments = append(line.Attachments, f)
			}
		}
		lines = append(lines, line)
	}
	return rest.Answer(lines), nil
}

// aboutTasks are the events that name a task by its id alone.
var aboutTasks = []procedure.EventType{
	procedure.TaskReminded, procedure.TaskUrged, procedure.TaskRead, procedure.TaskBlocked, procedure.TaskUnblocked, procedure.TaskRedated,
	procedure.TaskReopened, procedure.TaskClosed,
}

// about is whose task an event concerns, where its own words do not say so: 听雨社区「执行进展」.
func (m matter) about(e procedure.Event) string {
	var p procedure.Tasked
	if !slices.Contains(aboutTasks, e.Type) || json.Unmarshal(e.Data, &p) != nil {
		return ""
	}
	i := slices.IndexFunc(m.tasks, func(t record.Task) bool { return t.ID == p.Task })
	if i < 0 {
		return "" // a copy
	}
	return m.tasks[i].Holder.Title() + "「" + m.tasks[i].Title + "」"
}

// caseDeadline gives one clock with its day-by-day ledger. A recorded deadline has none: it is reckoned again with the same
// calendar, and must come out the same.
func (s *Server) caseDeadline(ctx context.Context, in *ClockPath) (*rest.Reply[record.Deadline], error) {
	if _, err := s.visibleCase(ctx, in.Number); err != nil {
		return nil, err
	}
	deadlines, err := s.deadlines(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(deadlines, func(d record.Deadline) bool { return d.Clock == in.Clock })
	if i < 0 {
		return nil, procedure.Errorf(procedure.NotFound, "deadline.not_found", "这个办件没有名为「%s」的期限。", in.Clock)
	}
	d := deadlines[i]
	if len(d.Deadline.Ledger) > 0 || d.Deadline.Anchor.IsZero() {
		return rest.Answer(d), nil
	}
	cal, err := s.Reader.Calendar(ctx, d.Deadline.CalendarVersion)
	if err != nil {
		return nil, err
	}
	full, err := cal.Deadline(d.Deadline.Anchor, d.Deadline.Rule, d.Deadline.Pauses)
	if err != nil {
		return nil, err
	}
	if full.Day != d.Deadline.Day {
		s.Logger.WarnContext(ctx, "deadline differs from its ledger", "case", in.Number, "clock", in.Clock)
	}
	d.Deadline.Ledger = full.Ledger
	return rest.Answer(d), nil
}

// verifyCase recomputes the chain of a case from its first event.
func (s *Server) verifyCase(ctx context.Context, in *CasePath) (*rest.Reply[Verification], error) {
	m, err := s.readMatter(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	hidden, err := m.hidden()
	if err != nil {
		return nil, err
	}
	found, err := s.Reader.VerifyCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if len(hidden) > 0 {
		found.Head = ""
	}
	return rest.Answer(verified(found)), nil
}

// sayCase says where a case stands.
func (s *Server) sayCase(ctx context.Context, m matter, waits []record.Wait) (procedure.Sentence, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return procedure.Sentence{}, err
	}
	now := s.now()
	sit := procedure.Situation{Now: now, State: m.kase.State, Ending: m.kind.Ending(m.kase.State), Result: m.kase.Result, Closed: m.kase.ClosedAt, Still: m.kase.Suspended,
		AtOnce: m.kind.AtOnce}
	for _, t := range m.tasks {
		stage, _ := m.kind.Stage(t.Stage)
		during := func(w record.Wait) bool { return w.Closed == nil && w.What != "" && w.What == stage.OptionalDuring }
		if !unfinished(t) || stage.Optional || slices.ContainsFunc(waits, during) {
			continue
		}
		p := s.pending(t, cal)
		p.Pause = s.standing(t, m.deadlines, cal)
		if t.Escalated != "" {
			if p.EscalatedAt, err = s.escalatedAt(ctx, t); err != nil {
				return procedure.Sentence{}, err
			}
		}
		sit.Open = append(sit.Open, p)
	}
	slices.SortStableFunc(sit.Open, byDue)
	if i := slices.IndexFunc(m.deadlines, func(d record.Deadline) bool { return d.State == "paused" }); i >= 0 {
		sit.Pause = standingOf(m.deadlines[i], now, cal)
		if sit.Pause.Who == "" && len(sit.Open) > 0 {
			sit.Pause.Who = sit.Open[0].Holder.Title()
		}
	}
	for _, w := range waits {
		if w.Closed == nil {
			sit.Waits = append(sit.Waits, procedure.Waiting{Wait: w.Wait, For: w.For, Court: w.Court, Until: w.Until, Basis: w.Basis})
		}
	}
	return sit.Say(), nil
}

func byDue(a, b procedure.Pending) int {
	switch {
	case a.Due == nil && b.Due == nil:
		return 0
	case a.Due == nil:
		return 1
	case b.Due == nil:
		return -1
	}
	return a.Due.Compare(*b.Due)
}

// pending is an open task as the sentence needs it.
func (s *Server) pending(t record.Task, cal *calendar.Calendar) procedure.Pending {
	return procedure.Pending{
		Holder: t.Holder, Stage: t.Stage, Title: t.Title, Does: t.Asks(), Due: t.Due, Card: t.Card, Escalated: t.Escalated,
		Unmanned: t.Unmanned, Blocked: t.State == record.TaskBlocked, Still: t.Suspended, Left: s.taskLeft(t, cal),
		Recused: t.AllRecused, Delay: s.delay(t, cal),
	}
}

// standing is the pause of the clock a task runs on, or nil.
func (s *Server) standing(t record.Task, deadlines []record.Deadline, cal *calendar.Calendar) *procedure.Standing {
	if !t.Paused {
		return nil
	}
	i := slices.IndexFunc(deadlines, func(d record.Deadline) bool { return d.Clock == t.Clock && d.State == "paused" })
	if i < 0 {
		return nil
	}
	return standingOf(deadlines[i], s.now(), cal)
}
