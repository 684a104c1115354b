package cases

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/standing"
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
		Reason:    loaded.Standing().FindRefusalReason(),
	}
	if loaded.Case.EndCause == procedure.SetAside { // its result names the day, which may be after the end
		sit.Closed = nil
	}
	if loaded.Case.State.Open() {
		sit.Stopped = loaded.Case.EndName
	}

	for _, t := range loaded.Tasks {
		if !loaded.Standing().WaitsForTask(t) {
			continue
		}

		p := s.pendingTask(t, cal)
		p.Post = loaded.Standing().DistinguishingPost(t.Holder)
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

	slices.SortStableFunc(sit.Open, standing.CompareByDue)
	if i := slices.IndexFunc(loaded.deadlines, func(d record.Deadline) bool { return d.State == "paused" }); i >= 0 {
		sit.Pause = pauseOf(loaded.deadlines[i], now, cal)
		if sit.Pause.Who == "" && len(sit.Open) > 0 {
			sit.Pause.Who = sit.Open[0].Holder.Title()
		}
	}

	sit.Waits = loaded.Standing().ListOpenWaits(waits)
	if len(sit.Open) == 0 && sit.Suspended == nil && slices.ContainsFunc(waits, isOpenWaitForChild) {
		return s.describeAwaitedChild(ctx, loaded, sit.Say(), cal)
	}
	if len(sit.Open) == 0 && sit.Suspended == nil && sit.Pause == nil && loaded.Case.State.Open() {
		if said, named := standing.DescribePlannedStart(loaded.Proc, waits, now); named {
			return said, nil
		}
	}

	if sit.Suspended != nil || !loaded.Case.State.Open() {
		return loaded.withLapseNote(sit.Say(), now), nil
	}
	said := standing.WithWaitNotes(sit.Say(), loaded.Proc, waits)
	return loaded.withClerkNote(loaded.withLapseNote(said, now)), nil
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
		return cmp.Or(standing.CompareByDue(wording.Pending{Due: a.NextDue}, wording.Pending{Due: b.NextDue}),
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
