package party

import "gongzhi/internal/procedure"

// warnedStages shows the doubts about a count to those who verify it or decide on it: see procedure.Intake.WarnsOnly.
func warnedStages() procedure.WarnedStages {
	warned := procedure.WarnedStages{}
	warned.Limit([]procedure.Stage{Recheck, RunoffRecheck, Base, Approval}, "party.doubtful", "party.candidate")
	return warned
}
