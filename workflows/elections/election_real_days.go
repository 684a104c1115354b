package elections

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// An election is held on paper: residents register, object and nominate at the committee's office, and its notices
// hang on the community's board. A clerk may enter each step days later. This file lets such a step keep its real day.

// datedFrom lets the answer to a stage name a day as early as first, even if the case had not come to it by then.
func (c electionCase) datedFrom(first calendar.Date) caserun.Option {
	if c.facts.Has(election.DatedByEntry) {
		return caserun.DatedFrom(calendar.Date{})
	}
	return caserun.DatedFrom(first)
}

// postingDay returns the earlier day on which the notices of the lane's last step were posted, or the zero day.
func (c electionCase) postingDay() calendar.Date {
	if c.facts.Has(election.DatedByEntry) {
		return calendar.Date{}
	}
	return earlierDayOfLastStep(c.Case)
}

// postMidtermNotice publishes a notice of a recall or a departure with the real day of the step that has posted it.
func postMidtermNotice(c caserun.Case, notice procedure.Posted) {
	if election.MidtermVersions.Of(c.Filing().StepsVersion()).Has(election.DatedByEntry) {
		c.Post(notice)
		return
	}
	c.Deadlines().PostOn(earlierDayOfLastStep(c), notice)
}

// earlierDayOfLastStep returns the real day of the lane's last step, or the zero day if that is today.
func earlierDayOfLastStep(c caserun.Case) calendar.Date {
	if day := c.Deadlines().ReachedDay(); day.Before(c.Today()) {
		return day
	}
	return calendar.Date{}
}
