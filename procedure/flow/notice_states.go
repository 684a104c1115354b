package flow

import (
	"slices"

	"gongzhi/procedure"
)

// markNotices implements procedure.Intake.MarkNotices. A line that publishes again replaces its notice, unless it runs
// for each unit or period. What was displayed for objections is void if the case then fails.
func (d *Definition) markNotices(b *procedure.NoticeBoard) error {
	var lines []string
	for _, n := range b.Notices {
		if n.Objections != "" && b.HasEndedAs(procedure.Rejected, procedure.Refused, procedure.Revoked) {
			b.Mark(n.Notice, procedure.Overtaking{State: procedure.NoticeVoid, Why: "所公示的事项未获通过"})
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
		}
	}
	return nil
}
