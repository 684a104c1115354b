package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// markNotices implements hook.Intake.MarkNotices. A line that publishes again replaces its notice, unless it runs
// for each unit or period. What was displayed for objections is void if the case then fails, or starts over.
func (p *Published) markNotices(b *hook.NoticeBoard) error {
	var lines []string
	for _, n := range b.Notices {
		if n.Objections != "" && b.HasEndedAs(procedure.Rejected, procedure.Refused, procedure.Revoked) {
			b.Mark(n.Notice, hook.Overtaking{State: hook.NoticeVoid, Why: "本事项不再办理"})
		}
		if n.What != "" && !slices.Contains(lines, n.What) {
			lines = append(lines, n.What)
		}
	}

	for _, line := range lines {
		around := p.Definition.EnclosingLists(line)
		switch {
		case slices.ContainsFunc(around, func(outer EnclosingList) bool { return outer.Line.Every != nil }):
			b.Keep(line) // the periods so far have taken place
		case !slices.ContainsFunc(around, func(outer EnclosingList) bool { return outer.Line.Each != nil }):
			b.ReplaceRepeated(line)
			if err := p.markReturned(b, line); err != nil {
				return err
			}
		}
	}
	return nil
}

// markReturned voids the last notice of a line that took objections, if an answer has since returned the case to that
// line or to one before it. The next round may never reach that line.
func (p *Published) markReturned(b *hook.NoticeBoard, line string) error {
	shown := b.Find(line)
	n := shown[len(shown)-1]
	if n.Objections == "" {
		return nil
	}

	events, err := b.ReadEvents()
	if err != nil {
		return err
	}
	var past procedure.History
	if err := past.Fold(events, nil); err != nil {
		return err
	}

	isUpToLine := func(to string) bool {
		return to == line || (p.Definition.Line(to) != nil && p.Definition.IsLater(line, to))
	}
	if slices.ContainsFunc(p.listReturnTargets(past, n.Seq), isUpToLine) {
		b.Mark(n.Notice, hook.Overtaking{State: hook.NoticeVoid, Why: "本事项已退回重新办理"})
	}
	return nil
}

// listReturnTargets returns the earlier lines to which answers after the event since have led, whatever those answers
// are declared to mean. A return that comes straight back (直达) repeats only one stage, so it is left out.
func (p *Published) listReturnTargets(past procedure.History, since int64) (targets []string) {
	d := p.Definition
	for _, a := range past.Answers {
		if a.Seq > since && a.Answer == procedure.Return && a.Mode != procedure.Straight {
			targets = append(targets, a.ReturnTo)
		}
	}

	for _, exit := range past.Exits {
		stage := d.Stage(exit.Stage)
		if exit.Seq < since || stage == nil {
			continue
		}
		answer := stage.Answer(exit.Answer)
		if answer == nil {
			continue
		}

		if to := d.findDestination(answer.Then); d.Line(to) != nil && d.IsLater(exit.Stage, to) {
			targets = append(targets, to)
		}
	}
	return targets
}

// findDestination returns the line at which a case goes on after a jump to name. A supplement and a line that only
// jumps may stand anywhere in the order, so it looks at where they lead.
func (d *Definition) findDestination(name string) string {
	for range d.Lines() { // jumps may form a circle
		l := d.Line(name)
		var submit *Answer
		if l != nil && l.Ask != nil && l.Ask.Corrects {
			submit = l.Ask.Answer(procedure.Submit)
		}

		switch {
		case l != nil && l.Go != "" && len(l.When) == 0:
			name = l.Go
		case submit != nil && submit.Then != "":
			name = submit.Then
		default:
			return name
		}
	}
	return name
}
