package admissions

import (
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the steps that only admissions of earlier releases take: those of an earlier version, those on the old
// side of a gate, and those of a decision that has chosen no reports.

// keepFormerAcceptancePeriod lets the period of the formal review run through a suspension, with AcceptanceRunsOn.
func (c admissionCase) keepFormerAcceptancePeriod() {
	if c.facts.Has(admission.AcceptanceRunsOn) {
		c.Deadlines().KeepThroughSuspension(admission.AcceptanceClock)
	}
}

// formerJointReview is jointReview with ReviewAwaitsEverybody. It leaves no days to the meeting.
func formerJointReview() caserun.ChainLink { return caserun.One(admission.JointReview) }

// isFormerlyDueOnFirstDay reports whether the payment is due on the first day even if that has passed at the
// publication.
func (c admissionCase) isFormerlyDueOnFirstDay() bool { return c.facts.Has(admission.StrictDates) }

// awaitSeparateStarts waits until the case takes the path on which the communities start one by one, and the last day
// ends the matter. It returns false if the case ends or unneeded becomes true first.
//
// It asks the gate anew on each day with an event, so a case that already waits for all its communities changes over
// with its next event, such as a confirmation or a nudge. Any other case passes at once.
func (c admissionCase) awaitSeparateStarts(unneeded func() bool) bool {
	finished := func() bool { return unneeded() || c.IsOver() }
	for !c.UsesNewPath(gate.SeparateStarts.At(c.Today())) {
		if !c.AwaitEvent(finished) {
			return false
		}
	}

	c.run.separateStarts = true
	return true
}

// startsTogether reports whether all communities must confirm before one starts: see awaitSeparateStarts.
func (c admissionCase) startsTogether() bool { return !c.run.separateStarts }

// formerFirstPeriod is where the reports of communities that start together begin, even if that period has passed.
const formerFirstPeriod = 1

// formerUnconfirmedCommunities is unconfirmedCommunities with ClosesOnLastDay, where an open report counts too.
func (c admissionCase) formerUnconfirmedCommunities() (names []string) {
	for _, h := range c.run.lanes.All {
		if !h.Done {
			names = append(names, handoverCommunityName(h))
		}
	}
	return names
}

// notifyFormerlyOfUnconfirmed is notifyOfUnconfirmed for a case on the old side of its gates, which tells nobody or
// leaves the communities no time. It reports whether the case is one.
func (c admissionCase) notifyFormerlyOfUnconfirmed(names []string, haveTime bool) bool {
	if !c.UsesNewPath(gate.UnconfirmedCommunitiesAreReported) {
		return true
	}
	if !haveTime || c.UsesNewPath(gate.CommunitiesHaveTimeToConfirm) {
		return false
	}

	c.reportUnconfirmed(names)
	return true
}

// formerPeriod ends a period of a decision that has chosen no reports. No remainder joins it.
func (c admissionCase) formerPeriod(p period) period { return c.endWithMatter(p, p.end) }

// dateFormerLastReport is dateLastReport with ClosesOnLastDay. An ordered report is due on the work's last working day,
// because the case closes before the next one.
func (c admissionCase) dateFormerLastReport(p period) period {
	if p.reports != "" {
		p.lastDue = c.Deadlines().LastWorkday(c.facts.End)
		p.finalOpens = p.lastDue.AddDays(-finalReportDays)
	}
	return p
}

// hasFormerReport reports whether the period has a report that no meeting has ordered, and that is no closing one.
func (p period) hasFormerReport() bool { return p.reports == "" && !p.isClosing }

// awaitFormerReport asks a community for such a report, and waits for it. The task closes with its period.
func (c admissionCase) awaitFormerReport(unit string, p period, subject string) {
	answer := c.Decide(admission.Progress, caserun.ForCommunity(unit), caserun.DueOn(p.end), caserun.About(subject),
		caserun.Until(func() bool { return c.isCutShort(p) }))
	if answer != procedure.NoAnswer {
		c.run.reported[unit] = p.n
	}
}
