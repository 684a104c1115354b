package election

import (
	"slices"

	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
)

// A notice must be published some days before the election. Where no law sets that period, it is a default of this
// product. A shorter one then does not move the election: it is accepted, and recorded as irregular.

// publishesShortNotice reports whether a finding of the plan is about a short notice that the answer to a stage
// publishes. Before that stage, the election day can still be moved.
func (f Form) publishesShortNotice(stage string, found procedure.Finding) bool {
	facts := Facts{Partial: f.Partial, Version: f.Version, Proxies: len(f.Proxies)}
	return found.Code == timetable.CodeShortNotice &&
		slices.Contains(facts.stagesPublishedBy(stage, procedure.Submit), found.Field)
}

// warnOfShortNotices warns of the default periods that the form's new election day shortens. It records those of
// published notices as irregular, because no later answer does. p is the progress with that day.
func (ch *checker) warnOfShortNotices(h *history, p progress) error {
	plan, err := p.plan(ch.form.Day, ch.today)
	draft := p.draft
	draft.Day, draft.Today = ch.form.Day, ch.today

	for _, r := range draft.Rules(draft.Renewed) {
		s, planned := plan.Step(r.Key)
		if !planned || h.isInherited(r.Key) || !ch.form.hasMilestone(r.Key, h.figures) || !draft.IsShortNotice(r, s) {
			continue
		}
		if draft.IsWaived(s) && draft.Day.After(h.recorded.Day) { // a later day makes the waived period no shorter
			continue
		}

		found := draft.DescribeShortNotice(s)
		found.Field = "day"
		found.Doubt, found.Irregular = s.Chosen, s.Chosen
		ch.Findings = append(ch.Findings, found)
	}
	return err
}
