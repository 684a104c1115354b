package recall

import "gongzhi/internal/procedure"

// warnedStages returns the stages of a recall that can act on each of its warnings: see procedure.Intake.WarnsOnly.
func warnedStages() procedure.WarnedStages {
	warned := procedure.WarnedStages{}
	warned.Limit([]procedure.Stage{Count, Witnesses}, "election.hours")
	warned.Limit([]procedure.Stage{Check, Call, Witnesses, Change},
		"recall.verified", "recall.voters", "committee.electorate", procedure.CodeOpinionMissing)
	warned.Limit([]procedure.Stage{Check, Call, MoveDay, Again}, "recall.late")
	return warned
}
