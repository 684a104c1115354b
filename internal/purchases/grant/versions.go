package grant

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// A case keeps the version of the steps under which it was filed. This file lists the earlier versions of a call for
// grant proposals and of the projects that it funds.

// UnquotedOpinions is a difference of earlier versions: the result of a project prints a community's rating without its
// note, unless the project's facts say that its opinions are quoted.
const UnquotedOpinions procedure.Difference = "unquoted opinions"

// ResultApart is a difference of earlier versions: the stage Objections publishes nothing, and Result follows it.
const ResultApart procedure.Difference = "result apart"

// Versions lists the earlier versions of a call and of its projects. They share one list, because a project has the
// version of its call.
var Versions = procedure.Versions{
	{purchases.LedgerByHand, purchases.NoCashier, UnquotedOpinions},      // version 1
	{purchases.EarlyEntriesByHand},                                       // version 2
	{purchases.UnreviewedDepartures, purchases.UncountedPassedDeadlines}, // version 3
	{ResultApart}, // version 4
}

// Has reports whether the case's version differs from today's steps by d.
func (f Form) Has(d procedure.Difference) bool { return Versions.Of(f.Version).Has(d) }

// Has reports whether the case's version differs from today's steps by d.
func (f Facts) Has(d procedure.Difference) bool { return Versions.Of(f.Version).Has(d) }

// Result is asked only in the versions with ResultApart.
var Result = procedure.Stage{
	Name:             "result",
	Title:            "公布资助名单",
	Segment:          "公示",
	Does:             "公布资助名单，通知社会组织签订协议",
	Seat:             office,
	EscalateTo:       head,
	AwaitsCorrection: true,
	Basis:            PlatformBasis("异议处理完毕后 3 个工作日内公布名单"),
	Within:           procedure.Workdays("result"),
	RemindDays:       1,
	Options: []procedure.Option{
		{Answer: procedure.Publish, Label: "公布名单，开始签订协议", Said: "已公布", Effect: procedure.Forward},
	},
}

// declareVersion changes today's stages into those of the version whose differences p has.
func declareVersion(p *procedure.Procedure) {
	purchases.DeclareVersion(p)
	p.EditStage(ResultApart, Objections, func(s *procedure.Stage) {
		s.Title, s.Does = "处理异议", "处理公示期内收到的异议"
		s.AwaitsCorrection = false
		s.Options[0].Label, s.Options[0].After = "无异议或异议不成立", ""
		s.Options[0].Then = []string{Result.Name}
	})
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
