package sim

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// formerStages are the stages that only earlier versions of the steps ask, as "kind/stage". The scripts of the
// workflows play them.
var formerStages = []string{
	"refusal/office-knows", "refusal/supervision-knows", "refusal/department-knows",
	"consent/committee-advice", "convention/report",
	"election/nominees", "election/appointment", "by-election/nominees", "party/handover",
	"purchase/intent", "purchase/general", "purchase/focused", "purchase/contract_filing",
	"purchase/termination_notice", "purchase/performance", "grant/result",
}

// listTodaysStages returns the stages of a procedure that a new case can reach.
func listTodaysStages(p procedure.Procedure) []procedure.Stage {
	return slicex.Filter(p.Stages, func(s procedure.Stage) bool {
		return !slices.Contains(formerStages, string(p.Kind)+"/"+s.Name)
	})
}
