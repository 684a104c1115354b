package flow

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// markNotices implements procedure.Intake.MarkNotices. A line that publishes again replaces its notice, unless it runs
// for each unit or period. What was displayed for objections is void if the case then fails, or starts over.
func (d *Definition) markNotices(b *procedure.NoticeBoard) error {
	var lines []string
	for _, n := range b.Notices {
		if n.Objections != "" && b.HasEndedAs(procedure.Rejected, procedure.Refused, procedure.Revoked) {
			b.Mark(n.Notice, procedure.Overtaking{State: procedure.NoticeVoid, Why: "本事项不再办理"})
		}
		if n.What != "" && !slices.Contains(lines, n.What) {
			lines = append(lines, n.What)
		}
	}

	for _, line := range lines {
		around := d.enclosingLists(line)
		switch {
		case slices.ContainsFunc(around, func(outer enclosingList) bool { return outer.line.Every != nil }):
			b.Keep(line) // the periods so far have taken place
		case !slices.ContainsFunc(around, func(outer enclosingList) bool { return outer.line.Each != nil }):
			b.ReplaceRepeated(line)
			if err := d.markReturned(b, line); err != nil {
				return err
			}
		}
	}
	return nil
}

// markReturned voids the last notice of a line that took objections, if an answer has since returned the case to a
// stage before it. The next round may never reach that line.
func (d *Definition) markReturned(b *procedure.NoticeBoard, line string) error {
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

	for _, exit := range past.Exits {
		stage := d.Stage(exit.Stage)
		if exit.Seq < n.Seq || stage == nil {
			continue
		}
		answer := slicex.First(stage.Answers, func(a Answer) bool { return a.Answer == exit.Answer })
		cameBefore := func(e procedure.StageEntry) bool { return e.Stage == answer.Then && e.Seq < n.Seq }
		if answer.Means == MeansReturn && slices.ContainsFunc(past.Entries, cameBefore) {
			b.Mark(n.Notice, procedure.Overtaking{State: procedure.NoticeVoid, Why: "本事项已退回重新办理"})
		}
	}
	return nil
}
