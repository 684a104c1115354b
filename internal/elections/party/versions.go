package party

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A case keeps the version of the steps under which it was filed. This file lists how the earlier versions of a Party
// election differ from the current one, and adapts the stages for them.

// The ways in which version 1 differs from version 2.
const (
	// StreetOfficeDecides: the street's community office acts for the superior committee, not its Party office.
	StreetOfficeDecides procedure.Difference = "street office decides"
	// CandidatesByTask: the candidates cannot come with the request, so Recommend is always asked.
	CandidatesByTask procedure.Difference = "candidates by task"
	// NoVettingOnPaper: the reply must name departments, which vet on the platform.
	NoVettingOnPaper procedure.Difference = "no vetting on paper"
	// NoParticulars: the candidates' particulars are neither asked nor stored.
	NoParticulars procedure.Difference = "no particulars"
	// CountEnteredOnce: the street does not enter a count a second time.
	CountEnteredOnce procedure.Difference = "count entered once"
	// NoRefill: seats that the street's ruling leaves open are not voted on again.
	NoRefill procedure.Difference = "no refill"
	// SecretaryByTask: the secretary cannot come with the count, so Session is always asked.
	SecretaryByTask procedure.Difference = "secretary by task"
	// ResultWithoutVotes: the notice of the result gives neither the attendance nor the votes.
	ResultWithoutVotes procedure.Difference = "result without votes"
	// HandoverByTask: the case ends with the stage Handover, not with the approval, whose letter orders the handover.
	HandoverByTask procedure.Difference = "handover by task"
	// NextStagesNamed: an answer that goes on names the stage that follows, which today depends on the form.
	NextStagesNamed procedure.Difference = "next stages named"
	// AddedSigners: an official can add a co-signer to a task, before (前加签) or after (后加签) their own answer.
	AddedSigners procedure.Difference = "added signers"
)

// The ways in which version 2 differs from today's steps.
const (
	// NoClerk: the street names no clerk, and the secretary does the community's work.
	NoClerk procedure.Difference = "no clerk"
	// DisplayFromEntry: the street's decisions cannot name an earlier day, so the candidates' display runs from the
	// entry of their approval. No step can be dated before the case has come to it.
	DisplayFromEntry procedure.Difference = "display from entry"
)

var versions = procedure.Versions{
	{
		StreetOfficeDecides, CandidatesByTask, NoVettingOnPaper, NoParticulars, CountEnteredOnce, NoRefill,
		SecretaryByTask, ResultWithoutVotes, HandoverByTask, NextStagesNamed, AddedSigners,
	},
	{
		NoClerk, DisplayFromEntry,
	},
}

// Has reports whether the form's version of the steps has a difference.
func (f Form) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// Has reports whether the case's version of the steps has a difference.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// Handover is asked only with HandoverByTask.
var Handover = procedure.Stage{
	Name:       "handover",
	Title:      "交接",
	Segment:    "批准",
	Does:       "新老班子交接，归档",
	Seat:       secretary,
	EscalateTo: street,
	Basis:      newBasis("系统默认：批准后 10 日内交接", rules.Default),
	Within:     procedure.Days("handover"),
	RemindDays: 3,
	Options:    submitOnlyOptions("已交接，清单随附"),
}

// declareVersion changes today's declaration into that of the version with p's differences.
func declareVersion(p *procedure.Procedure) {
	has := p.Differences.Has
	p.NoAddedSigners = !has(AddedSigners)
	if has(NoClerk) {
		p.Clerks = procedure.Clerking{}
	}
	if has(StreetOfficeDecides) {
		p.Stages = slicex.Map(p.Stages, withoutPartyOffice)
	}

	p.EditStage(CandidatesByTask, Request, func(s *procedure.Stage) {
		s.Does = "核对党组织名称、届次、名额和大会日期，请示换届"
		s.Asks = nil
	})
	p.EditStage(NoVettingOnPaper, Recommend, func(s *procedure.Stage) { s.Options[0].Label = "提交联审" })
	if has(NoParticulars) {
		p.UnusedFields = []string{particularsField}
	}

	p.EditStage(DisplayFromEntry, Approve, func(s *procedure.Stage) { s.Does = "批准候选人预备人选" })
	for _, decision := range []procedure.Stage{Reply, Approve, Base, Approval} {
		p.EditStage(DisplayFromEntry, decision, func(s *procedure.Stage) {
			for i := range s.Options {
				s.Options[i].OffPlatform = false
			}
		})
	}

	p.EditStage(SecretaryByTask, Assembly, func(s *procedure.Stage) {
		s.Does, s.Asks = "召开党员大会选举，登记计票结果", countFields
	})
	p.EditStage(HandoverByTask, Approval, func(s *procedure.Stage) { s.Options[0].Last = false })

	for _, pair := range [][2]procedure.Stage{
		{Request, Reply},
		{Reply, Recommend},
		{Approve, Assembly},
		{Assembly, Session},
		{Base, Session},
		{Runoff, Session},
		{Session, Approval},
		{Approval, Handover},
	} {
		p.EditStage(NextStagesNamed, pair[0], func(s *procedure.Stage) { s.Options[0].Then = []string{pair[1].Name} })
	}
}
