package election

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// A notice must be published some days before the election. Where no law sets that period, it is a default of this
// product. A shorter one then does not move the election: it is accepted, and recorded as irregular.

// codeShortNotice is the code of the finding about a notice that misses such a default.
const codeShortNotice = "election.short_notice"

// publicationDay returns the day on which a milestone was reached, or else the first on which it is expected.
func (d Draft) publicationDay(s Milestone) calendar.Date {
	if s.Chosen {
		return s.Day
	}
	return calendar.Later(s.Day, d.Today)
}

// isShortNotice reports whether a notice of a running election misses only a default period, and still comes before
// election day.
func (d Draft) isShortNotice(r milestoneRule, s Milestone) bool {
	if !d.Running || r.limit == "" || s.Basis.Tag != rules.Default {
		return false
	}
	published := d.publicationDay(s)
	return published.After(s.Latest) && published.Before(d.Day)
}

// describeShortNotice returns the warning about a notice for which isShortNotice is true.
func (d Draft) describeShortNotice(s Milestone) procedure.Finding {
	message := fmt.Sprintf("%s距选举日不足 %d 日（%s）", s.Title, s.Latest.DaysUntil(d.Day), rules.SystemDefault)
	if d.isWaivable(s) && !s.Chosen {
		message += "，届时须经街道负责人同意"
	}
	return procedure.Finding{Level: procedure.Warn, Code: codeShortNotice, Field: s.Key, Message: message + "。"}
}

// publishesShortNotice reports whether a finding of the plan is about a short notice that the answer to a stage
// publishes. Before that stage, the election day can still be moved.
func (f Form) publishesShortNotice(stage string, found procedure.Finding) bool {
	facts := Facts{Partial: f.Partial, Version: f.Version, Proxies: len(f.Proxies)}
	return found.Code == codeShortNotice &&
		slices.Contains(facts.stagesPublishedBy(stage, procedure.Submit), found.Field)
}

// warnOfShortNotices warns of the default periods that the form's new election day shortens. It records those of
// published notices as irregular, because no later answer does. p is the progress with that day.
func (ch *checker) warnOfShortNotices(h *history, p progress) error {
	plan, err := p.plan(ch.form.Day, ch.today)
	draft := p.draft
	draft.Day, draft.Today = ch.form.Day, ch.today

	for _, r := range draft.milestoneRules(draft.Renewed) {
		s, planned := plan.Step(r.key)
		if !planned || h.isInherited(r.key) || !ch.form.hasMilestone(r.key, h.figures) || !draft.isShortNotice(r, s) {
			continue
		}
		if draft.isWaived(s) && draft.Day.After(h.recorded.Day) { // a later day makes the waived period no shorter
			continue
		}

		found := draft.describeShortNotice(s)
		found.Field = "day"
		found.Doubt, found.Irregular = s.Chosen, s.Chosen
		ch.Findings = append(ch.Findings, found)
	}
	return err
}
