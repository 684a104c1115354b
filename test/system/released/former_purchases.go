package released

import (
	"gongzhi/internal/procedure"
)

// firstPurchases has purchases of version 1 at six stages.
func (s *Script) firstPurchases() {
	monday := Civil("2026-12-28")
	s.on("purchase before the notice", monday, invitesOffers(Civil("2027-01-11")))
	s.on("purchase under complaint", monday, reaches(buyer, "open"))
	s.on("purchase with sealed offers", monday, append(opensOffers(), awardsByPoints()...)...)

	s.on("purchase before the report", KeptOn, awardsByPoints()...)
	s.on("purchase before the report", Civil("2027-01-11"), signsAndFiles()...)
	s.on("purchase under challenge", Civil("2026-12-23"), signsAndFiles()...)

	s.terminatesByHand("purchase in service")
}

// awardsByPoints goes from the evaluation report to the notice of the result. The report has the sealed prices and
// equal points, and no sheets of the judges.
func awardsByPoints() []ScriptAct {
	judges := []fields{{"name": "示例-邵评", "expert": false}}
	for _, name := range []string{"示例-岑评", "示例-卞评", "示例-祁评", "示例-裴评"} {
		judges = append(judges, fields{"name": name, "expert": true})
	}
	var offers []fields
	for _, firm := range suppliers {
		offers = append(offers, fields{"name": firm.name, "price": prices[firm.name], "points": "350"})
	}

	return []ScriptAct{
		Fills(buyer, "report", "submit", fields{"weight": 20, "deduction": 10, "judges": judges, "offers": offers}),
		Says(buyerHead, "decide", "agree"),
		namesAwardee(),
		publishes(ankang.name),
	}
}

// signsAndFiles signs a contract of two parts, publishes it and files it with the finance department.
func signsAndFiles() []ScriptAct {
	return []ScriptAct{
		Fills(buyer, "signed", "submit", fields{
			"parts": []fields{{"day": "2027-05-31", "price": 100_000_00}, {"day": "2027-11-30", "price": 800_000_00}},
		}),
		Says(buyer, "contract_notice", "publish"),
		Says(buyer, "contract_filing", "submit"),
	}
}

// terminatesByHand accepts and pays the first part of a contract, and then ends it early. The buyer confirms each entry
// of the ledger in its task.
func (s *Script) terminatesByHand(story string) {
	day := Civil("2027-01-06")
	s.on(
		story,
		day,
		Says("sq0101.tao", "opinion", "satisfied"),
		books(buyer, fields{
			"acceptance": fields{
				"milestone": 1,
				"day":       day,
				"items":     []fields{{"item": 1, "verdict": "passed"}},
				"asked":     40,
				"satisfied": 38,
				"opinion":   "准时",
			},
		}),
		Fills(buyer, "accepted", "submit", fields{"checked": []fields{{"item": "送餐", "passed": true}}}),
		books(buyer, fields{"payment": fields{"milestone": 1, "fen": 100_000_00, "day": day, "voucher": "WTL-1"}}),
		Says(buyer, "payment", "paid"),
	)

	s.on(
		story,
		Civil("2027-01-11"),
		books(buyer, fields{"termination": fields{"ground": "refusal", "day": "2027-01-08", "why": "来函停业"}}),
		Fills(buyer, "termination", "submit", fields{}),
		Says(buyer, "termination_notice", "publish"),
		publishes("已履行的部分结算 100,000.00 元"),
		Says(buyer, "termination_filing", "submit"),
		Says(buyer, "final_account", "submit"),
		Says(buyer, "performance", "submit"),
		Says(buyer, "archive", "submit"),
		endsWith(procedure.Revoked, "合同提前解除"),
	)
}

// laterPurchases has purchases of versions 2 to 4.
func (s *Script) laterPurchases() {
	const sealed = "purchase 2 before the opening"
	s.awardsContract(sealed, Civil("2026-12-28"))
	for _, story := range []string{sealed, "purchase 2 in service", "purchase 3 in service", "purchase 4 in service"} {
		s.endsService(story)
	}
}

// formerSmallPurchases has a purchase before its acceptance, one whose acceptance was entered after its day, and one
// whose day of payment waits for its confirmation.
func (s *Script) formerSmallPurchases() {
	s.on(
		"small purchase",
		KeptOn,
		Fills(buyer, "acceptance", "submit", fields{"accepted_on": eve, "final": 2800_00}),
		Fills(buyer, "payment", "paid", fields{"paid_on": eve, "voucher": "零星-0031"}),
		endsWith(procedure.Completed, "已支付 2,800.00 元"),
	)

	isPaid := endsWith(procedure.Completed, "已支付 3,000.00 元")
	s.on("small purchase 2 with an earlier day", KeptOn, happenedOn("acceptance", Civil("2026-12-18")),
		Fills(buyer, "payment", "paid", fields{"paid_on": KeptOn, "voucher": "零星-0041"}), isPaid)
	s.on("small purchase 2 with a day to confirm", KeptOn, confirms, happenedOn("payment", Civil("2026-10-20")), isPaid)
}

// formerGrants has a call before its screening, one whose project declines its grant, and funded projects of
// versions 2 to 4.
func (s *Script) formerGrants() {
	const story = "grant before screening"
	applicant := supplier{name: "示例-邻里互助社"}
	s.on(story, KeptOn, selectsProposal(applicant)...)
	s.on(story, KeptOn.AddDays(14), hearsNoObjection(), Says(buyer, "result", "publish"), publishes(applicant.name))

	s.on("grant project", KeptOn, Says(buyer, "agreement", "declined"), endsWith(procedure.Rejected, "放弃资助"))
	s.on("grant with a project", KeptOn, Says(buyer, "summary", "publish"), endsWith(procedure.Completed, "资助 0 个项目"))

	for _, version := range []string{"2", "3", "4"} {
		s.endsGrant("grant "+version, "grant project "+version)
	}
}
