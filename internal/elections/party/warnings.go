package party

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// warnedStages shows the doubts about a count to those who verify it or decide on it: see hook.Intake.WarnsOnly.
func warnedStages() hook.WarnedStages {
	warned := hook.WarnedStages{}
	warned.Limit([]procedure.Stage{Recheck, RunoffRecheck, Base, Approval}, "party.doubtful", "party.candidate")
	return warned
}
