package server

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

func (s *Server) counts(ctx context.Context, _ *rest.None) (*rest.Reply[record.Counts], error) {
	c, err := s.countsOf(ctx, whoIs(ctx))
	return rest.Answer(c), err
}

func (s *Server) listTasks(ctx context.Context, in *tasksInput) (*rest.Reply[record.Page[TaskRow]], error) {
	who := whoIs(ctx)
	page, err := s.Reader.Tasks(ctx, who.Scope, record.TaskFilter{Box: record.TaskBox(in.Box), Due: in.Due, Today: s.today(), Text: in.Text,
		Kind: procedure.Kind(in.Kind), Sort: in.Sort, After: in.After, Limit: in.Limit})
	if err != nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	rows := record.Page[TaskRow]{Next: page.Next, Items: make([]TaskRow, 0, len(page.Items))}
	var numbers []string
	for _, t := range page.Items {
		if unfinished(t) {
			numbers = append(numbers, t.Case)
		}
	}
	filers, err := s.Reader.Filers(ctx, numbers)
	if err != nil {
		return nil, err
	}
	clocks := map[string][]record.Deadline{} // of cases with a paused task only
	for _, t := range page.Items {
		if t.Paused && clocks[t.Case] == nil {
			if clocks[t.Case], err = s.deadlines(ctx, t.Case); err != nil {
				return nil, err
			}
		}
		// A row offers the answers only; the rest of the offers needs the whole case and is on its page.
		m := s.alone(who, t)
		if by := filers[t.Case]; unfinished(t) && m.mine(t) {
			m.kase.Initiator, m.kase.Unit, m.kase.InitiatorRole = by.User, by.Unit, by.Role
			if m.parties, err = s.parties(ctx, m.kind, t.Case); err != nil {
				return nil, err
			}
			if m.missing, err = s.lacks(ctx, m.kind, t.Case, m.tasks); err != nil {
				return nil, err
			}
		}
		row := TaskRow{Sentence: s.sayTask(t, clocks[t.Case], cal)}
		if row.Task, err = s.withSubject(ctx, s.taskView(m, t, cal)); err != nil {
			return nil, err
		}
		if unfinished(t) {
			for _, option := range t.Answers() {
				if o := m.answer(t, option); option.Effect != procedure.Back {
					row.Actions = append(row.Actions, o.ActionOffer)
				}
			}
			markMain(row.Actions, t.Answers())
		}
		rows.Items = append(rows.Items, row)
	}
	return rest.Answer(rows), nil
}

// taskView is a task as the session sees it: whether it is one's own, and for whom one would answer.
func (s *Server) taskView(m matter, t record.Task, cal *calendar.Calendar) TaskView {
	t = known(cal, t)
	v := TaskView{Task: t}
	v.Does = t.Asks()
	var by procedure.Actor
	if by, v.My = m.who.actorFor(t.Holder, m.kase.Kind); by.For != "" {
		v.For = by.ForName + "（" + t.Holder.UnitName + "）"
	}
	if unfinished(t) {
		v.Left, v.Asked = sayLeft(s.taskLeft(t, cal), t.Card), m.asked(t)
	}
	return v
}

// asked is what the holder of a task must know first: what he was asked, or why the matter was sent to him.
func (m matter) asked(t record.Task) *Asked {
	if h := t.Handed; h != nil {
		return &Asked{By: h.By, How: h.How.Title(), Text: h.Text}
	}
	var last *record.Task // the answer that led here
	for i, o := range m.tasks {
		if o.State == record.TaskDone && o.ClosedAt != nil && !o.ClosedAt.After(t.OpenedAt) && (last == nil || !o.ClosedAt.Before(*last.ClosedAt)) {
			last = &m.tasks[i]
		}
	}
	if last == nil || last.Opinion == "" || last.Sign != procedure.Single { // of several who answered together none speaks for all
		return nil
	}
	i := slices.IndexFunc(last.Options, func(o procedure.Option) bool { return o.Answer == last.Answer })
	if i < 0 || last.Options[i].Effect != procedure.Back && !(last.Options[i].Opinion && slices.Contains(last.Options[i].Then, t.Stage)) {
		return nil
	}
	return &Asked{By: last.ActorName, How: last.Label, Text: last.Opinion, Disputed: last.Disputed}
}

// alone is the matter of a task of which only the task is known. Its case is open as long as the task is.
func (s *Server) alone(who *Principal, t record.Task) matter {
	kind := s.procedureAt(t)
	return matter{who: who, now: s.now(), kind: kind, kase: record.Case{Number: t.Case, Kind: t.Kind, State: procedure.Running}, tasks: []record.Task{t}}
}

// markMain marks the one button of a row: the first answer that leads on.
func markMain(offers []ActionOffer, options []procedure.Option) {
	for i := range offers {
		for _, o := range options {
			if o.Answer == offers[i].Answer && o.Effect == procedure.Forward && !o.Danger && offers[i].Allowed {
				offers[i].Main = true
				return
			}
		}
	}
}

func (s *Server) getTask(ctx context.Context, in *TaskPath) (*rest.Reply[TaskDetail], error) {
	m, t, err := s.taskMatter(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if m.deadlines, err = s.deadlines(ctx, t.Case); err != nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	if m.superiors, err = s.superiors(ctx, m); err != nil {
		return nil, err
	}
	v, err := s.withForm(ctx, m, s.taskView(m, t, cal))
	return rest.Answer(TaskDetail{Task: v, Sentence: s.sayTask(t, m.deadlines, cal), Actions: views(shown(m.task(t), m.who.Active.Role))}), err
}

// taskMatter reads a task and its case, without its deadlines, within the scope of the session. The id of a task names its
// case: «number.seq».
func (s *Server) taskMatter(ctx context.Context, id string) (matter, record.Task, error) {
	m, err := s.deskMatter(ctx, id[:max(0, strings.LastIndexByte(id, '.'))])
	var refusal *procedure.Error
	if err != nil && !(errors.As(err, &refusal) && refusal.Kind == procedure.NotFound) {
		return matter{}, record.Task{}, err
	}
	i := slices.IndexFunc(m.tasks, func(t record.Task) bool { return t.ID == id })
	if i < 0 {
		return matter{}, record.Task{}, procedure.NoTask()
	}
	return m, m.tasks[i], nil
}

// sayTask says in whose court a task is, or how it ended.
func (s *Server) sayTask(t record.Task, deadlines []record.Deadline, cal *calendar.Calendar) procedure.Sentence {
	if unfinished(t) {
		p := s.pending(t, cal)
		p.Pause = s.standing(t, deadlines, cal)
		return p.Say(s.now())
	}
	text := t.WhyClosed
	if t.State == record.TaskDone {
		text = t.ActorName + "「" + t.Label + "」"
	}
	if t.ClosedAt != nil {
		text += "（" + clockTime(*t.ClosedAt, s.now()) + "）"
	}
	text += "。"
	return procedure.Sentence{Text: text, Parts: []procedure.Phrase{{Text: text}}, Tone: procedure.ToneDone}
}

// standingOf is a paused clock as the sentence needs it.
func standingOf(d record.Deadline, now time.Time, cal *calendar.Calendar) *procedure.Standing {
	st := &procedure.Standing{Who: d.WaitFor, For: procedure.GroundTitle(d.Ground), Basis: d.Basis.Text, Left: d.Deadline.Left(cal, now)}
	if n := len(d.Deadline.Pauses); n > 0 {
		st.Since = d.Deadline.Pauses[n-1].From
	}
	return st
}

// escalatedAt is when the superior was told about a task: the moment is in the record only.
func (s *Server) escalatedAt(ctx context.Context, t record.Task) (*time.Time, error) {
	var last *time.Time
	const page = 500
	for after := int64(0); ; {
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
		if len(events) < page {
			return last, nil
		}
	}
}

func (s *Server) listCopies(ctx context.Context, in *copiesInput) (*rest.Reply[record.Page[record.Copy]], error) {
	page, err := s.Reader.Copies(ctx, whoIs(ctx).Scope, in.Unread, in.After, in.Limit)
	return rest.Answer(page), err
}
