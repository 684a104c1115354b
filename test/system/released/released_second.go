package released

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/test/system/systemtest"
)

// secondVersions has a running case of every procedure whose steps have a version 2.
func (s *Script) secondVersions() {
	s.secondElection()
	s.secondMidterm()
	s.secondParty()
	s.shortPurchase(2, "purchase 2 in service", "探访服务", Civil("2026-11-09"), Civil("2026-12-01"))
	s.shortPurchase(2, "purchase 2 before the opening", "陪诊服务", Civil("2026-12-28"), Civil("2027-01-18"))
	s.fundedGrant(2, "助学公益创投", linli)
	s.secondAdmission()
	s.secondVote()
	s.secondConvention()
}

// shortCampaign is campaign in the steps since version 2.
func (s *Script) shortCampaign(story string, c community, day calendar.Date, people []fields) {
	s.on(story, day.AddDays(-25), enrols(c.Organiser, c.code, votersOnRoll),
		Fills(c.Organiser, "roll", "submit", fields{"voters": votersOnRoll}))
	s.on(story, day.AddDays(-18), Fills(c.Organiser, "nomination", "submit", fields{"people": people}),
		Says(c.street, "vetting", "agree"))
	s.on(story, day.AddDays(-6), Fills(c.Organiser, "final", "submit", c.arrangements()),
		Says(c.Organiser, "candidates_meeting", "submit"))
}

// shortCount is counts in the steps since version 2, where equal sheets end the count.
func (c community) shortCount(n int, offices ...fields) []ScriptAct {
	sheet := fields{"issued": 100, "returned": 100, "offices": offices}
	return []ScriptAct{enters(c.Organiser, n, sheet), enters(c.witness, n, sheet), Says(c.witness, "witness", "agree")}
}

// countsCommittee is shortCount for the nominees, with these votes for the members.
func (c community) countsCommittee(members ...int) []ScriptAct {
	return c.shortCount(1, c.votes("chair", 0, 70, 30), c.votes("vice_chair", 2, 65, 35),
		c.votes("member", 4, members...))
}

// programmedElection goes from the filing of a programme of version 2 or later to the count of its only election.
func (s *Script) programmedElection(
	programme, story string, version int, c community, day calendar.Date, members ...int,
) {
	s.on(programme, day.AddDays(-60), Files(c.street, "election-programme", fields{
		"version":     version,
		"parts":       "committee",
		"communities": []string{c.code},
		"term":        7,
		"day":         day,
		"chooser":     "representatives",
	}))
	s.on(story, day.AddDays(-60), openedBy(programme, "election"))
	s.on(story, day.AddDays(-46), c.prepares()...)
	s.shortCampaign(story, c, day, c.nominees())
	s.at(story, evening(day), c.countsCommittee(members...)...)
}

// secondElection has a programme open an election, whose count sheets are open again on keptOn.
func (s *Script) secondElection() {
	const programme, story = "programme 2", "election 2 with reopened sheets"
	c, day := tingyu, Civil("2026-12-20")
	s.programmedElection(programme, story, 2, c, day, 90, 85, 80, 45)
	s.on(story, day.AddDays(1), reaches(c.street, "review"), proposes(c.street, fields{"ballot": 1}), confirms,
		reaches(c.Organiser, "count"))
	s.on(story, KeptOn, c.countsCommittee(90, 85, 45, 80)...)
	s.on(story, KeptOn, publishes("计票单已更正"), Says(c.director, "handover", "submit"),
		Fills(c.director, "leaders", "submit", fields{"supervisors": c.names(40, 41, 42)}),
		Says(c.street, "review", "agree"), endsWith(procedure.Completed, "应选 5 人，当选 5 人"))
	s.on(programme, KeptOn, Says(c.street, "conclude", "submit"), endsWith(procedure.Completed, "共 1 个"))
}

// secondMidterm has a departure, a recall and a by-election in a committee that was not elected on the platform.
func (s *Script) secondMidterm() {
	s.death(2, "示例-江宁")
	s.failedRecall(2, 10)

	const story = "by-election 2"
	s.on(story, Civil("2026-11-23"), Files(huaiyin.street, "by-election", fields{
		"version":   2,
		"community": huaiyin.code,
		"since":     "2026-11-23",
	}))
	s.shortByElection(story, huaiyin, 12)
}

// death has a departure that waits for the street on keptOn.
func (s *Script) death(version int, name string) {
	community, story := huaiyin, fmt.Sprint("departure ", version)
	s.on(story, Civil("2026-12-21"), Files(community.street, "departure", fields{
		"version":   version,
		"community": community.code,
		"name":      name,
		"cause":     "death",
		"day":       "2026-12-18",
		"proof":     "死亡证明（示例）",
		"serving":   7,
	}))
	s.on(story, KeptOn, Says(community.street, "verify", "agree"), Says(community.street, "change", "publish"),
		endsWith(procedure.Completed, "职务已终止"))
}

// failedRecall has a recall of the voter with a number, whose ballot is called on keptOn.
func (s *Script) failedRecall(version, voter int) {
	community, story := huaiyin, fmt.Sprint("recall ", version)
	member, day := voterName(community.code, voter), Civil("2026-12-27")
	s.on(
		story,
		Civil("2026-12-14"),
		Files(community.street, "recall", fields{
			"version":   version,
			"community": community.code,
			"received":  "2026-12-14",
			"by":        "all_voters",
			"signed":    30,
			"all":       votersOnRoll,
			"serving":   7,
			"people":    []fields{{"name": member, "office": "member"}},
			"reasons":   "半年没有参加会议。",
		}),
		Says(community.street, "check", "accept"),
		Fills(community.street, "defence", "submit", fields{"defence": "因病请过假。"}),
		Fills(community.director, "call", "submit", fields{
			"mode":     "all_voters",
			"voters":   votersOnRoll,
			"day":      day,
			"hours":    "8:00 至 18:00",
			"stations": community.arrangements()["stations"],
		}),
	)
	s.at(story, evening(day), community.shortCount(1, fields{
		"office": "recalled",
		"votes":  []fields{{"name": member, "for": 30, "against": 70}},
	})...)
	s.on(story, day.AddDays(1), endsWith(procedure.Rejected, "罢免未通过"))
}

// shortByElection goes from the scheme to the end. The voter with the number first and the next one stand.
func (s *Script) shortByElection(story string, community community, first int) {
	day := Civil("2027-01-10")
	s.on(story, Civil("2026-11-23"), community.plansByElection(day))
	s.shortCampaign(story, community, day, community.candidates("member", first, first+1))
	s.at(story, evening(day), community.shortCount(1, community.votes("member", first, 60, 40))...)
	s.on(story, day.AddDays(1), Says(community.street, "review", "agree"), endsWith(procedure.Completed, "现有成员 5 人"))
}

// secondParty has a Party election that has gone back to its vetting, because a correction names a department.
func (s *Script) secondParty() {
	const story, secretary, office = "party 2 gone back", "sq0202.yin", "jd02.zhu"
	c, day := dengta, Civil("2027-01-06")
	s.on(story, Civil("2026-12-21"), Files(secretary, "party", fields{"version": 2, "term": 5, "day": day, "seats": 3}),
		Fills(office, "reply", "agree", fields{}),
		Fills(secretary, "recommend", "submit", fields{"people": c.names(50, 51, 52, 53)}),
		Says(office, "approve", "agree"),
		proposes(office, fields{"values": fields{"departments": []string{"XW-ZZB"}}}), confirms, hasGoneBack)
	s.on(story, KeptOn, Says("zzb.he", "vetting", "agree"), Says(office, "approve", "agree"))
	s.on(story, day, c.electsParty(secretary, office, day)...)
}

// secondAdmission has an application whose joint review is still open on keptOn. One member never answers, and the
// case goes to the meeting without him.
func (s *Script) secondAdmission() {
	const story = "admission 2 in the joint review"
	form := systemtest.Application("冬季网点核对", "0101")
	form.Version = 2
	form.Start = Civil("2027-03-22")
	form.End = Civil("2027-05-21")
	filesApplication := func(t *testing.T, c ScriptCase) {
		c.Numbers[c.Story] = c.File(t, "tjj.sun", admission.Kind, form)
	}

	s.on(story, Civil("2026-12-21"), filesApplication, Says("office.qian", "formal-review", "accept"),
		Says("jd01.jin", "street-hearing", "agree"), Says("sq0101.tao", "community-hearing", "agree"))
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi", "czj.zhang", "sfj.kong"} {
		s.on(story, KeptOn, Says(login, "joint-review", "agree"))
	}
	s.on(story, Civil("2027-01-11"), Says("lxh.zhao", "decision", "agree"),
		Says("office.xu", "publication", "publish"), reaches("tjj.sun", "funding"))
}

// secondConvention has a draft that the meeting has rejected. On keptOn the committee has yet to say what follows.
func (s *Script) secondConvention() {
	const story, director = "convention 2 after a rejection", "sq0102.jiang"
	meets := func(day calendar.Date, yes int) ScriptAct {
		return Fills(director, "assembly", "submit", fields{"held": day, "eligible": 45, "present": 40, "yes": yes})
	}
	first, second := Civil("2026-12-21"), Civil("2027-01-06")

	s.on(story, Civil("2026-11-23"), Files(director, "convention", fields{
		"version": 2,
		"title":   "石榴巷社区居民公约",
		"why":     "补上停车的约定。",
		"text":    "一、不占用消防通道。\n二、访客车辆登记后进入。",
		"body":    "representatives",
	}), Says("sq0102.duan", "study", "agree"))
	s.on(story, Civil("2026-12-07"), Fills(director, "draft", "submit", fields{}))
	s.on(story, first, meets(first, 16), reaches(director, "rejection"))
	s.on(story, KeptOn, Says(director, "rejection", "redraft"), Fills(director, "draft", "submit", fields{}))
	s.on(story, second, meets(second, 36), Says(director, "report", "submit"), Says("jd01.jin", "filing", "accept"),
		Says(director, "publication", "publish"))
	s.on(story, Civil("2027-02-01"), endsWith(procedure.Completed, "居民公约已公布"))
}

// shortPurchase goes from the filing to the archive, in the steps since version 2. Its offers are opened on one day,
// and its service begins on another.
func (s *Script) shortPurchase(version int, story, item string, open, from calendar.Date) {
	until := Civil("2027-07-11")
	s.on(story, open.AddDays(-63), Files(buyer, "purchase", fields{
		"version":     version,
		"title":       item,
		"item":        item,
		"nature":      "service",
		"communities": []string{"0101"},
		"need":        "为 75 岁以上独居老人服务。",
		"from":        from,
		"until":       until,
		"budget":      960_000_00,
		"budget_line": item + "（2026 年度）",
		"channel":     "talks",
		"reserve":     "open",
		"kept_why":    "按政策优先由社会组织承接",
		"start":       open.AddDays(-14),
	}), Says("sq0101.tao", "voices", "agree"))
	s.on(
		story,
		open.AddDays(-49),
		Fills(buyer, "need", "submit", fields{
			"survey":    open.AddDays(-50),
			"asked":     []string{ankang.name, nuanyang.name, linli.name},
			"heard":     "已采纳居民的意见。",
			"weight":    20,
			"deduction": 10,
			"criteria":  []fields{{"name": "服务方案", "most": 80, "standard": "每缺一个方面扣 10 分"}},
		}),
		Says(regulator, "funding", "accept"),
		Says("jd01.rong", "counsel", "agree"),
		Says("jd01.ren", "review", "agree"),
	)
	s.on(story, open.AddDays(-14), Fills(buyer, "start", "publish", fields{
		"open":    open,
		"place":   "街道三楼会议室",
		"contact": fields{"name": "示例-岑联", "phone": "010-5550123", "address": "东关路 12 号"},
	}))
	s.opening(story, open)

	judges := []fields{{"name": "示例-邵评"}, {"name": "示例-岑评", "expert": true}, {"name": "示例-卞评", "expert": true}}
	var offers, sheets []fields
	for _, firm := range suppliers {
		offers = append(offers, fields{"name": firm.name, "price": prices[firm.name]})
		for _, judge := range judges {
			sheets = append(sheets, fields{"expert": judge["name"], "bidder": firm.name, "marks": "70", "total": "70"})
		}
	}
	s.on(story, open, Fills(buyer, "report", "submit", fields{"judges": judges, "offers": offers, "sheets": sheets}),
		Says(buyerHead, "decide", "agree"),
		Fills(buyer, "result", "publish", fields{"awardee": fields{"address": "江宁路 20 号", "phone": "010-5550166"}}))
	s.on(story, open.AddDays(14), Fills(buyer, "signed", "submit", fields{
		"contract_no": "HT-" + open.String(),
		"parts":       []fields{{"day": until, "price": 900_000_00}},
	}), Says(buyer, "contract_notice", "publish"), hasContract)

	day := until.AddDays(1)
	s.on(story, day, Says("sq0101.tao", "opinion", "satisfied"), accepts(1, day), pays(1, 900_000_00, day),
		Says(buyer, "archive", "submit"), endsWith(procedure.Completed, "分 1 期验收并支付"))
}

// fundedGrant has a call of version 2 or later, whose project has got its first instalment on keptOn. The acts
// beforePayment follow the agreement.
func (s *Script) fundedGrant(version int, title string, applicant supplier, beforePayment ...ScriptAct) {
	call, project := fmt.Sprint("grant ", version), fmt.Sprint("grant project ", version)
	last := Civil("2026-11-22")
	mid := Civil("2027-01-06")
	until := Civil("2027-07-11")
	s.grantCall(call, last, fields{"version": version, "title": title, "from": KeptOn, "until": until},
		fields{"name": applicant.name, "code": applicant.code})

	s.on(
		project,
		last.AddDays(15),
		openedBy(call, "grant-project"),
		Fills(buyer, "agreement", "submit", fields{
			"communities": []string{"0101"},
			"from":        KeptOn,
			"until":       until,
			"mid":         mid,
			"first":       30_000_00,
			"rest":        20_000_00,
		}),
		hasContract,
	)
	s.on(project, last.AddDays(15), append(beforePayment, pays(1, 30_000_00, last.AddDays(15)))...)

	s.on(project, mid, Says(buyer, "midterm", "agree"))
	day := until.AddDays(1)
	s.on(project, day, Says("sq0101.tao", "opinion", "satisfied"), accepts(2, day), reaches(buyer, "settlement"),
		books(buyer, fields{"settlement": fields{"spent": 50_000_00, "day": day, "text": "票据已经核对。"}}),
		Fills(buyer, "settlement", "submit", fields{"spent": 50_000_00}), pays(2, 20_000_00, day),
		Says(buyer, "closing", "publish"), endsWith(procedure.Completed, "项目完成，支出 50,000.00 元"))
	s.on(call, day, Says(buyer, "summary", "publish"), endsWith(procedure.Completed, "资助 1 个项目"))
}

// hasContract notes the contract that the signing has registered.
func hasContract(t *testing.T, c ScriptCase) {
	var d struct{ Contract struct{ ID string } }
	c.As(t, buyer).Get(t, "/cases/"+c.Number(), &d)
	require.NotEmpty(t, d.Contract.ID)
	c.Numbers[c.Story+" contract"] = d.Contract.ID
}

// accepts books the acceptance of a milestone that has one item.
func accepts(milestone int, day calendar.Date) ScriptAct {
	return books(buyer, fields{
		"acceptance": fields{
			"milestone": milestone,
			"day":       day,
			"asked":     40,
			"satisfied": 38,
			"items":     []fields{{"item": 1, "verdict": "passed"}},
			"opinion":   "准时",
			"group":     []string{"示例-岑评", "示例-卞评"},
		},
	})
}

// pays books a payment.
func pays(milestone int, fen int64, day calendar.Date) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		voucher := c.Number() + " " + day.String()
		books(buyer, fields{"payment": fields{"milestone": milestone, "fen": fen, "day": day, "voucher": voucher}})(t,
			c)
	}
}
