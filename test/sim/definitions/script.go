package definitions

import (
	"gongzhi/internal/procedure"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

// FileReport has the hotline file a resident's report about the first community.
func FileReport(w *sim.World, fields sim.Object) (*sim.Case, *sim.Actor) {
	kind, community := publishBound(w, "report"), w.Communities[0].Code
	w.Actor(community, procedure.GridWorker)
	w.Actor(sim.DepartmentsWith(procedure.GovernmentOffice)[0], procedure.GovernmentOffice)
	hotline := w.Actor(sim.DepartmentsWith(procedure.Hotline)[0], procedure.Hotline)

	form := sim.Object{
		"topic":     "其他",
		"what":      "井盖不见了。",
		"community": community,
		"place":     "3 号楼前",
		"phone":     "13900000001",
	}

	for field, value := range fields {
		form[field] = value
	}
	return sim.MustFile(hotline, kind, form), hotline
}

const stepsHead = `format: 2
name: 示例事项
summary: 示例事项
prefix: SL
starts: [community.director]
title: "{community}{matter}"
concerned: community
above: {role: street.head, at: streets}
form: [{name: matter, title: 事项, type: text}, {name: community, title: 所在社区, type: unit, level: community}]
`

const stepsReview = `order:
  - name: review
    ask: {title: 受理, does: 受理, who: {role: street.office, at: streets}, undated: 随时, basis: {text: 本区设定, tag: D}, answers: [{answer: done, label: 受理}]}
`

// LiftByVote is a definition whose case opens a vote and waits for its result.
const LiftByVote = stepsHead + "public: true\n" + stepsReview + `  - name: vote
    open:
      kind: consent
      title: 业主表决
      who: {role: community.director, at: communities}
      within: {n: 5, unit: workday}
      take: {estate: matter}
      write: {title: "{matter}加装电梯", question: "是否同意{matter}加装电梯？"}
      set: {animal: UNIT_LIFT, rule: lift.cc278, counting: owner, proposer: unit_owners, vote_only: true}
  - {when: [{of: vote, is: [rejected]}], end: {state: rejected, text: "没有通过：{vote.all}/{vote.cast}/{vote.agreed}"}}
  - {when: [{of: vote.agreed, share: {num: 1, den: 2, of: vote.all}}], end: {state: completed, text: "通过：{vote.all}/{vote.cast}/{vote.agreed}"}}
  - end: {state: completed, text: 同意的不到一半}
`

// ByElection is a definition whose case opens an election and waits for its result.
const ByElection = stepsHead + stepsReview +
	`  - {name: poll, open: {kind: election, who: {role: street.office, at: streets}, take: {community: community}}}
  - end: {state: completed, text: "当选 {poll.seated} 人：{poll.winners}"}
`

// FileOnline files a resident's application that must be accepted.
func FileOnline(w *sim.World, kind procedure.Kind, form sim.Object) *sim.Case {
	var receipt residents.PublicReceipt
	fileAsResident(w, kind, form).Into(&receipt)
	w.Observe()
	return w.Case(receipt.Number)
}

// FollowCode returns what a resident sees of a case with a code.
func FollowCode(resident *sim.Client, code string) (seen residents.Followed) {
	resident.Post("/public/cases/follow", sim.Object{"code": code}).Into(&seen)
	return seen
}
