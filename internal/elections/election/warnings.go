package election

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// warnedStages returns the stages of an election or a by-election that can act on each warning: see
// hook.Intake.WarnsOnly. A doubt that bears on the result reaches the witness and the street's review.
func warnedStages() hook.WarnedStages {
	warned := hook.WarnedStages{}

	// Only another election day changes the plan.
	warned.Limit(nil, "election.crowded", "election.day_off")

	warned.Limit(nil, codeBase)
	warned.Limit([]procedure.Stage{Count, Witnessing, Review}, "election.hours")
	warned.Limit([]procedure.Stage{Vetting, Witnessing, Review},
		"election.voters", "committee.electorate", hook.CodeOpinionMissing)
	warned.Limit([]procedure.Stage{Vetting, Revetting, Final, Witnessing, Review},
		"election.namesake", "election.dropped", "election.withdrawn", "election.struck", "election.organiser")
	warned.Limit([]procedure.Stage{Place, ChangePlace, Proxies, MoreProxies, Count, Witnessing, Review},
		"election.staff", "election.proxy")
	return warned
}
