package demo

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
)

// attachStep returns a step that answers a task with an attachment, and with form unless it is nil.
func (p *player) attachStep(login, stage string, answer procedure.Answer, form any) func() error {
	return func() error { return p.answerWithFile(login, stage, answer, "附件.pdf", "见附件。", form) }
}

// planDisputedPurchase plans a purchase with one supplier's inquiry, and another's challenge and complaint.
func (a *agenda) planDisputedPurchase() {
	currentPlayer := a.newStory()
	f := newHomeCareBuyer(currentPlayer).form
	f.Title = "槐荫社区老年助餐服务"
	f.Communities = []string{"0101"}
	f.Start = week(18)
	f.From = mustParseDate("2027-01-01")
	f.Until = mustParseDate("2027-12-31")
	f.Need = "工作日为老人供应午餐，行动不便的送到家。"
	a.planInWeek(10, currentPlayer.fileStep(buyerLogin, purchase.Kind, f),
		currentPlayer.answerStep(purchase.Voices.Name, procedure.Agree, "", directors[0]))
	f.Survey = week(11)
	f.Asked = []string{"示例-安康养老", "示例-暖阳服务", "示例-邻里家政"}
	f.Heard = "居民希望少油少盐，已采纳。"
	f.ScoringRules = homeCareScoring()
	a.planInWeek(
		12,
		currentPlayer.attachStep(buyerLogin, purchase.Need.Name, procedure.Submit, f),
		currentPlayer.answerStep(purchase.Funding.Name, procedure.Accept, "", financeLogin),
		currentPlayer.attachStep("jd01.rong", purchase.Counsel.Name, procedure.Agree, nil),
		currentPlayer.attachStep("jd01.ren", purchase.Review.Name, procedure.Agree, nil),
	)
	a.planInWeek(12, currentPlayer.placeNotices)
	f.Open, f.Place = week(lastWeek+2), "街道办事处 301 室"
	a.planInWeek(
		18,
		currentPlayer.attachStep(buyerLogin, purchase.Invitation.Name, procedure.Publish, f),
		currentPlayer.registerSupplierStep(careProvider),
		currentPlayer.registerSupplierStep(otherProvider),
	)
	a.planInWeek(18, currentPlayer.placeNotices)

	challenge := a.newStory()
	letter := func(n int, own *player, login string, kind procedure.Kind, l remedy.Form) {
		a.planInWeek(n, func() error {
			l.Purchase, l.Received = currentPlayer.number, week(n)
			if kind == purchase.Complaint {
				l.Challenge = challenge.number
			}
			return own.fileStep(login, kind, l)()
		})
	}
	letter(18, challenge, buyerLogin, purchase.Challenge, remedy.Form{
		By:     f.Asked[1],
		About:  purchases.AboutDocuments,
		Points: "要求 30 分钟内送达，排斥了区外的供应商。",
	})
	a.planInWeek(19, challenge.attachStep(headLogin, remedy.Answer.Name, procedure.Object, nil))
	letter(20, a.newStory(), financeLogin, purchase.Complaint, remedy.Form{
		By:     f.Asked[1],
		Points: "不服质疑答复，请求删去送达时间的要求。",
	})
	a.planInWeek(20, currentPlayer.inquiryStep(careProvider, "法定节假日是否供餐？"))
}

// planReviewedPurchase plans a purchase that has passed its reviews, and whose invitation is still to be published.
func (a *agenda) planReviewedPurchase() {
	b := newHomeCareBuyer(a.newStory())
	a.planInWeek(16, b.fileStep(buyerLogin, purchase.Kind, b.form),
		b.answerStep(purchase.Voices.Name, procedure.Agree, "", directors[:len(b.form.Communities)]...))

	b.fillNeed(week(17))
	b.form.Rhythm = "half_yearly"
	a.planInWeek(18, b.attachStep(buyerLogin, purchase.Need.Name, procedure.Submit, b.form),
		b.answerStep(purchase.Funding.Name, procedure.Accept, "", financeLogin),
		b.attachStep("jd01.rong", purchase.Counsel.Name, procedure.Agree, nil),
		b.answerStep(purchase.Review.Name, procedure.Agree, "需求完整，评审办法没有歧视性条款。", "jd01.ren"), b.placeNotices)
}

// planGrants plans a call for projects that has funded one, and a call that has just been filed.
func (a *agenda) planGrants() {
	f := grant.Form{
		Title:      "望潮街道 2026 年公益创投",
		Budget:     120_000_00,
		Source:     "社区公益金",
		Ceiling:    60_000_00,
		Expected:   1,
		Needs:      []grant.Need{{Community: "0201", Field: "为老", Text: "独居老人白天没有人说话"}},
		Conditions: "依法登记，在本区开展过服务。",
		From:       mustParseDate("2026-12-01"),
		Until:      mustParseDate("2027-11-30"),
		Criteria:   []purchases.Criterion{{Name: "切合需求", Most: 60}, {Name: "方案可行", Most: 40}},
	}
	a.planInWeek(20, a.newStory().fileStep("jd02.wei", grant.Kind, f))

	const who = "示例-邻里互助社"
	p := a.newStory()
	f.Title = "梧桐里街道 2026 年公益创投"
	f.Needs = []grant.Need{{Community: "0101", Field: "助残", Text: "坐轮椅的居民出门要人陪"}}
	a.planInWeek(13, p.fileStep(buyerLogin, grant.Kind, f),
		p.answerStep(grant.Approval.Name, procedure.Agree, "", headLogin))
	f.Last = week(17)
	a.planInWeek(13, p.attachStep(buyerLogin, grant.Notice.Name, procedure.Publish, f))
	f.Proposals = []grant.Proposal{{Name: who, Title: "陪您出门", Price: 50_000_00, Passed: true}}
	a.planInWeek(18, p.attachStep(buyerLogin, grant.Screening.Name, procedure.Submit, f))
	for _, judge := range []string{"示例-岑评", "示例-卞评", "示例-邵评"} {
		f.Judges = append(f.Judges, grant.Judge{Name: judge})
		f.Sheets = append(f.Sheets, purchases.ScoreSheet{Expert: judge, Bidder: who, Marks: "52 33", Total: "85"})
	}
	a.planInWeek(18, p.attachStep(buyerLogin, grant.Review.Name, procedure.Submit, f))
	f.Grants = []grant.Grant{{Name: who, Points: "85.00", Fen: 50_000_00}}
	a.planInWeek(18, p.attachStep(buyerLogin, grant.Selection.Name, procedure.Submit, f),
		p.answerStep(grant.Decision.Name, procedure.Agree, "", headLogin))
	a.planInWeek(
		20,
		p.attachStep(buyerLogin, grant.Objections.Name, procedure.Agree, f),
		a.awaitChildStep(grant.Project),
	)
}
