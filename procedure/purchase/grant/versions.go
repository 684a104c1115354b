package grant

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// A case keeps the version of the steps under which it was filed. This file lists the earlier versions of a call for
// grant proposals and of the projects that it funds.

// UnquotedOpinions is a difference of earlier versions: the result of a project prints a community's rating without its
// note, unless the project's facts say that its opinions are quoted.
const UnquotedOpinions procedure.Difference = "unquoted opinions"

// Versions lists the earlier versions of a call and of its projects. They share one list, because a project has the
// version of its call.
var Versions = procedure.Versions{
	{purchasing.LedgerByHand, purchasing.NoCashier, purchasing.NetAcceptances, UnquotedOpinions}, // version 1
	{purchasing.EarlyEntriesByHand},                                        // version 2
	{purchasing.UnreviewedDepartures, purchasing.UncountedPassedDeadlines}, // version 3
}

// ProjectForm returns the form with which the call of the given number files the project at a place of its ranking. The
// form names a version only if the call does.
func (f Facts) ProjectForm(call string, place int, fen int64) map[string]any {
	form := map[string]any{"call": call, "place": place, "fen": fen}
	if f.Version > 0 {
		form[procedure.VersionField] = f.Version
	}
	return form
}
