package cases

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// describeCase returns the status sentence of a case's page: who or what the case waits for, or how it ended.
func (s *Service) describeCase(
	ctx context.Context, loaded Loaded, waits []record.Wait, cal *calendar.Calendar,
) (_ wording.Sentence, err error) {
	now := s.Clock.Now()
	sit := wording.Situation{
		Now:       now,
		State:     loaded.Case.State,
		Ending:    cmp.Or(loaded.Case.EndName, loaded.Proc.Ending(loaded.Case.State)),
		Result:    loaded.Case.NotedResult(),
		Closed:    loaded.Case.ClosedAt,
		Suspended: loaded.Case.Suspended,
		AtOnce:    loaded.Proc.AtOnce,
		Reason:    loaded.findRefusalReason(),
	}
	if loaded.Case.EndCause == procedure.SetAside { // its result names the day, which may be after the end
		sit.Closed = nil
	}
	if loaded.Case.State.Open() {
		sit.Stopped = loaded.Case.EndName
	}

	for _, t := range loaded.Tasks {
		if !loaded.waitsForTask(t) {
			continue
		}

		p := s.pendingTask(t, cal)
		p.Post = loaded.distinguishingPost(t.Holder)
		// the stage's words may name the recused post
		isSubstitute := t.Recused != nil && !t.Recused.Returned
		if isSubstitute && t.Added == "" && t.Recused.From.Role != t.Holder.Role {
			p.Does = "代为办理「" + t.Title + "」"
		}

		p.Pause = s.taskPause(t, loaded.deadlines, cal)
		if p.Disabled, err = s.hasOnlyDisabledHolders(ctx, t); err != nil {
			return wording.Sentence{}, err
		}
		if t.Escalated != "" {
			if p.EscalatedAt, err = s.escalatedAt(ctx, t); err != nil {
				return wording.Sentence{}, err
			}
		}

		sit.Open = append(sit.Open, p)
	}

	slices.SortStableFunc(sit.Open, compareByDue)
	if i := slices.IndexFunc(loaded.deadlines, func(d record.Deadline) bool { return d.State == "paused" }); i >= 0 {
		sit.Pause = pauseOf(loaded.deadlines[i], now, cal)
		if sit.Pause.Who == "" && len(sit.Open) > 0 {
			sit.Pause.Who = sit.Open[0].Holder.Title()
		}
	}

	sit.Waits = loaded.listOpenWaits(waits)
	if len(sit.Open) == 0 && sit.Suspended == nil && slices.ContainsFunc(waits, isOpenWaitForChild) {
		return s.describeAwaitedChild(ctx, loaded, sit.Say(), cal)
	}
	if len(sit.Open) == 0 && sit.Suspended == nil && sit.Pause == nil && loaded.Case.State.Open() {
		if said, named := describePlannedStart(loaded.Proc, waits, now); named {
			return said, nil
		}
	}

	if sit.Suspended != nil || !loaded.Case.State.Open() {
		return loaded.withLapseNote(sit.Say(), now), nil
	}
	said := withWaitNotes(sit.Say(), loaded.Proc, waits)
	return loaded.withClerkNote(loaded.withLapseNote(said, now)), nil
}

// waitsForTask reports whether the case waits for the holder of t.
func (loaded Loaded) waitsForTask(t record.Task) bool {
	return t.Unfinished() && !t.Optional && !t.IsSpare(loaded.Tasks) && !loaded.WaitsForCorrection(t)
}

// listOpenWaits converts the open ones of waits to the input of a status sentence.
func (loaded Loaded) listOpenWaits(waits []record.Wait) (open []procedure.Waiting) {
	for _, w := range waits {
		if w.Closed != nil {
			continue
		}

		w = WithAwaitedParty(loaded.Proc, w)
		_, begins := loaded.Proc.Beginnings[w.What]
		open = append(open, procedure.Waiting{
			Wait:         w.Wait,
			For:          w.For,
			AwaitedParty: w.AwaitedParty,
			Until:        w.Until,
			Basis:        w.Basis,
			Begins:       begins,
		})
	}
	return open
}

// withWaitNotes returns said, followed by what p says of the open waits: see procedure.WaitTexts.Meanwhile.
func withWaitNotes(said wording.Sentence, p procedure.Procedure, waits []record.Wait) wording.Sentence {
	for _, w := range waits {
		note := wording.Phrase{Text: p.Meanwhile[w.What]}
		if w.Closed == nil && note.Text != "" && !slices.Contains(said.Parts, note) {
			said.Text, said.Parts = said.Text+note.Text, append(said.Parts, note)
		}
	}
	return said
}

// WaitsForCorrection reports whether t cannot be answered until the pending correction is confirmed or dropped.
func (loaded Loaded) WaitsForCorrection(t record.Task) bool {
	pending := loaded.Case.Correction
	stage, _ := loaded.Proc.Stage(t.Stage)
	return pending.IsHolding(stage) || pending.HasAnswerTo(t.ID)
}

// describePlannedStart returns the status sentence of a case whose first open wait is listed in p.Beginnings, or is an
// execution without an end date. For any other case it returns false.
func describePlannedStart(p procedure.Procedure, waits []record.Wait, now time.Time) (wording.Sentence, bool) {
	i := slices.IndexFunc(waits, func(w record.Wait) bool { return w.Closed == nil })
	if i < 0 {
		return wording.Sentence{}, false
	}

	w := waits[i]
	if w.What == "execution" && w.Outside && w.Until == nil {
		const text = "长期执行，无结束日期。"
		return wording.Sentence{Text: text, Parts: []wording.Phrase{{Text: text}}, Tone: wording.ToneNormal}, true
	}
	if w.Until == nil || p.Beginnings[w.What] == "" {
		return wording.Sentence{}, false
	}

	lead := "当前等待至 "
	day := calendar.DateOf(*w.Until).Seen(now)
	rest := " " + p.Beginnings[w.What] + "。"
	parts := []wording.Phrase{{Text: lead}, {Text: day, Strong: true}, {Text: rest}}
	return wording.Sentence{Text: lead + day + rest, Parts: parts, Tone: wording.ToneNormal}, true
}

// findRefusalReason returns the opinion of the answer that has refused or rejected the case, or "" if no answer has. A
// long one is cut short.
func (loaded Loaded) findRefusalReason() string {
	const longest = 200
	if loaded.Case.State != procedure.Refused && loaded.Case.State != procedure.Rejected {
		return ""
	}

	var last record.Task
	for _, t := range loaded.Tasks {
		stage, _ := loaded.Proc.Stage(t.Stage)
		// Work that was done early is paid after the refusal.
		settlesDebt := loaded.Proc.WorkAcceptance != nil && stage.Binding
		if t.State != record.TaskDone || t.ClosedAt == nil || !t.IsDeciding() || settlesDebt {
			continue
		}
		if last.ClosedAt == nil || cmp.Or(t.ClosedAt.Compare(*last.ClosedAt), cmp.Compare(t.Seq, last.Seq)) > 0 {
			last = t
		}
	}

	option, _ := procedure.Stage{Options: last.Options}.Option(last.Answer)
	if option.Effect != procedure.Stop && !option.Danger {
		return ""
	}
	reason := []rune(strings.Join(strings.Fields(last.Opinion), " "))
	if len(reason) > longest {
		return string(reason[:longest]) + "……"
	}

	return string(reason)
}

// distinguishingPost returns the title of a holder's post if another post of the same unit has filed the case or had a
// task in it. Otherwise the name of the unit is enough, and it returns "". An office is always named.
func (loaded Loaded) distinguishingPost(h procedure.Holder) string {
	isColleague := func(unit string, role procedure.Role) bool { return unit == h.Unit && role != "" && role != h.Role }
	shared := isColleague(loaded.Case.Unit, loaded.Case.InitiatorRole) ||
		slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool { return isColleague(t.Holder.Unit, t.Holder.Role) })
	if (!shared && !h.Role.IsOffice()) || h.User != "" || h.Role == "" {
		return ""
	}
	return h.PostTitle()
}

func isOpenWaitForChild(w record.Wait) bool {
	return w.Closed == nil && w.What == procedure.WaitChild
}

// describeAwaitedChild returns the sentence of a case that waits for its children: who is awaited in the child that is
// due first. It returns own if the session sees no open child.
func (s *Service) describeAwaitedChild(
	ctx context.Context, loaded Loaded, own wording.Sentence, cal *calendar.Calendar,
) (wording.Sentence, error) {
	family, err := s.Reader.Family(ctx, loaded.Who.Scope, loaded.Case.Number)
	if err != nil || family == nil {
		return own, err
	}

	all := family.Children
	open := slices.DeleteFunc(slices.Clone(all), func(c record.Case) bool { return !c.State.Open() })
	if len(open) == 0 {
		return own, nil
	}

	first := slices.MinFunc(open, func(a, b record.Case) int {
		return cmp.Or(compareByDue(wording.Pending{Due: a.NextDue}, wording.Pending{Due: b.NextDue}),
			b.OpenTasks-a.OpenTasks)
	})
	child, err := s.load(ctx, first.Number, true)
	if err != nil {
		return own, err
	}
	if err := s.Lists.FillExpected(ctx, child.Tasks); err != nil {
		return own, err
	}

	waits, err := s.Lists.OpenWaits(ctx, []string{first.Number})
	if err != nil {
		return own, err
	}
	said, err := s.describeCase(ctx, child, waits, cal)
	lead := "子办件「" + first.Title + "」"
	if counts := countChildren(all); counts != "" {
		lead = "分别办理，" + counts + "。其中「" + first.Title + "」"
	}

	said.Text = lead + said.Text
	said.Parts = append([]wording.Phrase{{Text: lead}}, said.Parts...)
	return said, err
}

// compareByDue orders open tasks by deadline. Those without one come last, by their expected day.
func compareByDue(a, b wording.Pending) int {
	switch {
	case a.Due == nil && b.Due == nil:
		return b.Expected.DaysUntil(a.Expected)
	case a.Due == nil:
		return 1
	case b.Due == nil:
		return -1
	}
	return a.Due.Compare(*b.Due)
}

// pendingTask converts an open task to the input of a status sentence.
func (s *Service) pendingTask(t record.Task, cal *calendar.Calendar) wording.Pending {
	expected, _ := calendar.ParseDate(t.Expected) // zero if it has none
	return wording.Pending{
		Holder:    t.Holder,
		Stage:     t.Stage,
		Title:     t.Title,
		Does:      t.Asks(),
		Due:       t.Due,
		Card:      t.Card,
		Escalated: t.Escalated,
		Unmanned:  t.Unmanned,
		Blocked:   t.State == record.TaskBlocked,
		Suspended: t.Suspended,
		Left:      s.TaskLeft(t, cal),
		Recused:   t.AllRecused,
		Delay:     s.inheritedDelay(t, cal),
		Expected:  expected,
		Optional:  t.Optional,
	}
}

// taskPause returns the pause of a task's clock, or nil if the clock is not paused.
func (s *Service) taskPause(t record.Task, deadlines []record.Deadline, cal *calendar.Calendar) *wording.Standing {
	if !t.Paused {
		return nil
	}
	i := slices.IndexFunc(deadlines, func(d record.Deadline) bool { return d.Clock == t.Clock && d.State == "paused" })
	if i < 0 {
		return nil
	}
	return pauseOf(deadlines[i], s.Clock.Now(), cal)
}
