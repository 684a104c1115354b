package admissions

import (
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// A revision of the district's list can remove work that an admission has put there. It then signals that admission,
// which ends. This file has both sides. Neither needs a gate: a revision that was published on older code has learned
// of no such case, and an admission does nothing until the signal comes.

// demandDelisting is what a revision demands of an admission whose work it has removed.
const demandDelisting procedure.Answer = "delisted"

// endAdmissions signals the admissions whose work the revision has just removed, once the new list is stored.
func endAdmissions(revision caserun.Case, numbers []string) {
	if len(numbers) == 0 {
		return
	}

	revision.AwaitStoredEvents()
	news := procedure.FamilyNews{Case: revision.Filing().Case, Outcome: procedure.Outcome{Asks: demandDelisting}}
	for _, number := range numbers {
		revision.Links().Notify(number, news)
	}
}

// endWhenDelisted makes the case end when a revision removes its work from the list. Work that is over already is not
// affected: its case is open only until the communities are paid.
func (c admissionCase) endWhenDelisted() {
	c.Links().OnDemand(demandDelisting, func(revision string) {
		if !c.run.listed || c.run.ended || c.isPastLastDay() {
			return
		}

		c.EarlyEnd().SetCleanup(procedure.Cleanup{}) // the revision has published the removal
		c.End(procedure.Outcome{
			State:  procedure.Terminated,
			Cause:  procedure.Delisted,
			Result: "年度清单调整（" + revision + "）删除了该事项，该事项停止执行",
		}, procedure.SystemEngine)
	})
}
