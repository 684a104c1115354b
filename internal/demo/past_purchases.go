package demo

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/procedure/purchase/remedy"
)

// attachStep returns a step that answers a task with an attachment, and with form unless it is nil.
func (p *player) hands(login, stage string, answer procedure.Answer, form any) func() error {
	return func() error { return p.answerWithFile(login, stage, answer, "附件.pdf", "见附件。", form) }
}

// planDisputedPurchase plans a purchase with one supplier's inquiry, and another's challenge and complaint.
func (a *agenda) disputed() {
	p := a.story()
	f := homeCare(p).form
	f.Title, f.Communities, f.Start = "槐荫社区老年助餐服务", []string{"0101"}, week(18)
	f.From, f.Until, f.Need = civil("2027-01-01"), civil("2027-12-31"), "工作日为老人供应午餐，行动不便的送到家。"
	a.in(10, p.files(buying, purchase.Kind, f), p.says(purchase.Voices.Name, procedure.Agree, "", directors[0]))
	f.Survey, f.Asked, f.Heard = week(11), []string{"示例-安康养老", "示例-暖阳服务", "示例-邻里家政"}, "居民希望少油少盐，已采纳。"
	a.in(12, p.hands(buying, purchase.Need.Name, procedure.Submit, f), p.says(purchase.Funding.Name, procedure.Accept, "", regulating),
		p.hands("jd01.rong", purchase.Counsel.Name, procedure.Agree, nil), p.says(purchase.Publicity.Name, procedure.Publish, "", buying),
		p.says(purchase.General.Name, procedure.Agree, "", "jd01.ren"), p.hands("jd01.ren", purchase.Focused.Name, procedure.Agree, nil))
	f.Open, f.Weight, f.Deduction = week(lastWeek+2), 20, 10
	a.in(18, p.hands(buying, purchase.Invitation.Name, procedure.Publish, f), p.registers(careProvider), p.registers(otherProvider))

	challenge := a.story()
	letter := func(n int, own *player, login string, kind procedure.Kind, l remedy.Form) {
		a.in(n, func() error {
			l.Purchase, l.Received = p.number, week(n)
			if kind == purchase.Complaint {
				l.Challenge = challenge.number
			}
			return own.files(login, kind, l)()
		})
	}
	letter(18, challenge, buying, purchase.Challenge, remedy.Form{By: f.Asked[1], About: purchasing.AboutDocuments, Points: "要求 30 分钟内送达，排斥了区外的供应商。"})
	a.in(19, challenge.hands(deciding, remedy.Answer.Name, procedure.Object, nil))
	letter(20, a.story(), regulating, purchase.Complaint, remedy.Form{By: f.Asked[1], Points: "不服质疑答复，请求删去送达时间的要求。"})
	a.in(20, p.inquires(careProvider, "法定节假日是否供餐？"))
}

// planGrants plans a call for projects that has funded one, and a call that has just been filed.
func (a *agenda) grants() {
	f := grant.Form{Title: "望潮街道 2026 年公益创投", Budget: 120_000_00, Source: "社区公益金", Ceiling: 60_000_00, Expected: 1,
		Needs:      []grant.Need{{Community: "0201", Field: "为老", Text: "独居老人白天没有人说话"}},
		Conditions: "依法登记，在本区开展过服务。", From: civil("2026-12-01"), Until: civil("2027-11-30"),
		Criteria: []purchasing.Criterion{{Name: "切合需求", Most: 60}, {Name: "方案可行", Most: 40}}}
	a.in(20, a.story().files("jd02.wei", grant.Kind, f))

	const who = "示例-邻里互助社"
	p := a.story()
	f.Title, f.Needs = "梧桐里街道 2026 年公益创投", []grant.Need{{Community: "0101", Field: "助残", Text: "坐轮椅的居民出门要人陪"}}
	a.in(13, p.files(buying, grant.Kind, f), p.says(grant.Approval.Name, procedure.Agree, "", deciding))
	f.Last = week(17)
	a.in(13, p.hands(buying, grant.Notice.Name, procedure.Publish, f))
	f.Proposals = []grant.Proposal{{Name: who, Title: "陪您出门", Price: 50_000_00, Passed: true}}
	a.in(18, p.hands(buying, grant.Screening.Name, procedure.Submit, f))
	for _, judge := range []string{"示例-岑评", "示例-卞评", "示例-邵评"} {
		f.Judges = append(f.Judges, grant.Judge{Name: judge})
		f.Sheets = append(f.Sheets, purchasing.Sheet{Expert: judge, Bidder: who, Marks: "52 33", Total: "85"})
	}
	a.in(18, p.hands(buying, grant.Review.Name, procedure.Submit, f))
	f.Grants = []grant.Grant{{Name: who, Points: "85.00", Fen: 50_000_00}}
	a.in(18, p.hands(buying, grant.Selection.Name, procedure.Submit, f), p.says(grant.Decision.Name, procedure.Agree, "", deciding))
	f.Answers = "公示期内没有收到异议。"
	a.in(20, p.hands(buying, grant.Objections.Name, procedure.Agree, f), p.says(grant.Result.Name, procedure.Publish, "", buying), a.opens(grant.Project))
}
