package demo

import (
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// This file plans an election and a purchase that begin and end within the demo's past.

// huaiyinHouseholds is the number of households of 槐荫社区, in its polls, its election and its recall.
const huaiyinHouseholds = 1640

// planFinishedElection plans the election of 槐荫社区's committee, in which the sitting director is elected again.
// planDepartureAndRecall goes on with two of its members.
func (a *agenda) planFinishedElection() {
	day := mustParseDate("2026-06-28") // a Sunday
	votes := func(name string, n int64) rules.Votes { return rules.Votes{Name: "示例-" + name, For: n} }
	r := &communityElection{
		player:    a.newStory(),
		name:      "槐荫社区",
		street:    "jd01.jin",
		chair:     "sq0101.tao",
		organiser: "sq0101.song",
		witness:   "sq0101.zhong",
		mode:      rules.HouseholdReps,
		voters:    huaiyinHouseholds,
		members:   3,
		ballot:    1,
		form:      election.Form{Community: "0101", Term: 7, Day: day, Chooser: election.Representatives},
	}
	r.sheet = rules.CountSheet{
		Issued:   1186,
		Returned: 1172,
		Offices: []rules.OfficeCount{
			{Office: rules.Chair, Votes: []rules.Votes{votes("陶槐", 816), votes("韩平", 322)}},
			{Office: rules.ViceChair, Votes: []rules.Votes{votes("丁原", 735), votes("白桦", 402)}},
			{
				Office: rules.Member,
				Votes:  []rules.Votes{votes("苏兰", 1011), votes("海平", 908), votes("江岸", 758), votes("范亮", 471)},
			},
		},
	}

	a.planInWeek(0, r.fileStep(r.street, election.Kind, r.form),
		r.answerStep(election.Audit.Name, procedure.Publish, "审计没有发现问题。", r.street),
		r.chooseOrganisers, r.adoptMethod)
	a.planOn(day.AddDays(-25), r.registerVoters)
	a.planOn(day.AddDays(-18), r.nominate, r.vetNominees)
	a.planOn(day.AddDays(-6), r.arrangeBallot)
	a.planOn(day.AddDays(-4), r.holdCandidatesMeeting)
	a.planOn(day, r.advanceStep(day.String()+" 20:00"), r.countBallot, r.certify)
}

// planFinishedPurchase plans a service for one summer, from the communities' opinions to the archive.
func (a *agenda) planFinishedPurchase() {
	b := newHomeCareBuyer(a.newStory())
	f := &b.form
	f.Title = "高温季节独居老人巡访服务"
	f.Need = "七、八月每天上门探望独居老人，送餐、助浴。"
	f.Communities = f.Communities[:1]
	f.Budget = 320_000_00
	f.Deposit = 0
	f.Start = week(7)
	f.From = week(11)
	f.Until = week(17)
	answer := func(stage procedure.Stage, answer procedure.Answer, fill func()) func() error {
		return func() error {
			fill()
			return b.answerWithForm(stage.Name, answer)
		}
	}

	a.planInWeek(0, b.filePurchase, b.answerStep(purchase.Voices.Name, procedure.Agree, "", directors[0]))
	a.planInWeek(2, answer(purchase.Need, procedure.Submit, func() { b.fillNeed(week(1)) }),
		b.answerStep(purchase.Funding.Name, procedure.Accept, "", financeLogin),
		b.attachStep("jd01.rong", purchase.Counsel.Name, procedure.Agree, nil),
		b.attachStep("jd01.ren", purchase.Review.Name, procedure.Agree, nil), b.placeNotices)
	a.planInWeek(7, answer(purchase.Invitation, procedure.Publish, func() { b.fillInvitation(week(9)) }),
		b.placeNotices)
	a.planInWeek(9, answer(purchase.Opening, procedure.Submit, b.fillBidders),
		answer(purchase.Evaluation, procedure.Submit, b.fillEvaluation),
		b.answerStep(purchase.Award.Name, procedure.Agree, "", headLogin),
		answer(purchase.Notice, procedure.Publish, b.fillAwardee), b.placeNotices)

	fillContract := func() {
		f.SignedOn = week(11)
		f.ContractNo = "WTL-2026-02"
		f.PayWithin = 30
		f.Parts = []purchase.Part{{Day: f.Until, Price: f.Offers[2].Price}}
	}
	a.planInWeek(11, answer(purchase.Signature, procedure.Submit, fillContract),
		b.answerStep(purchase.Contract.Name, procedure.Publish, "", buyerLogin), b.placeNotices, b.readContract)

	pay := func() error {
		payment := contracts.Payment{Milestone: 1, Fen: b.contract.Total, Day: week(18), Voucher: "WTL-0819"}
		return b.addLedgerEntry(buyerLogin, "payment", payment)
	}
	a.planInWeek(18, b.answerStep(purchase.Opinion.Name, procedure.Satisfied, "", directors[0]),
		func() error { return b.recordWork(1, week(17)) },
		func() error { return b.acceptMilestone(1, week(18), contracts.Judged{Verdict: contracts.Passed}) }, pay,
		b.answerStep(purchase.Archive.Name, procedure.Submit, "巡访 60 位老人，满意率 95%。", buyerLogin), b.placeNotices)
}
