package recall

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// warnedStages returns the stages of a recall that can act on each of its warnings: see hook.Intake.WarnsOnly.
func warnedStages() hook.WarnedStages {
	warned := hook.WarnedStages{}
	warned.Limit([]procedure.Stage{Count, Witnesses}, "election.hours")
	warned.Limit([]procedure.Stage{Check, Call, Witnesses, Change},
		"recall.verified", "recall.voters", "committee.electorate", hook.CodeOpinionMissing)
	warned.Limit([]procedure.Stage{Check, Call, MoveDay, Again}, "recall.late")
	return warned
}
