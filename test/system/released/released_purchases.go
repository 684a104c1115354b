package released

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

const (
	buyer     = "jd01.jin"
	buyerHead = "jd01.shao"
	regulator = "czj.bei"
)

var (
	ankang    = supplier{"示例-安康养老", "91350100M000100Y43"}
	nuanyang  = supplier{"示例-暖阳服务", "52110108MJ01234562"}
	linli     = supplier{"示例-邻里家政", "52510100MJ0000018W"}
	suppliers = []supplier{ankang, nuanyang, linli}
	prices    = map[string]int64{ankang.name: 900_000_00, nuanyang.name: 920_000_00, linli.name: 940_000_00}
)

// serviceEnds is the last day of what the purchases buy and the grants fund.
var serviceEnds = Civil("2027-07-11")

// sealedPurchase is the story whose offers are still sealed on KeptOn.
const sealedPurchase = "purchase 5 before the opening"

// purchases has one purchase whose service has begun on KeptOn, and one whose offers are sealed.
func (s *Script) purchases() {
	s.on("suppliers", Civil("2026-09-07"), ankang.registers, nuanyang.registers, linli.registers)

	for _, p := range []struct{ story, item, open, from string }{
		{story: "purchase 5 in service", item: "代购服务", open: "2026-11-12", from: "2026-12-01"},
		{story: sealedPurchase, item: "康复服务", open: "2026-12-29", from: "2027-01-18"},
	} {
		open := Civil(p.open)
		s.Invitation(p.story, p.item, open, Civil(p.from))
		for _, firm := range suppliers {
			s.on(p.story, open.AddDays(-14), firm.bids(prices[firm.name]))
		}
		s.awardsContract(p.story, open)
		s.endsService(p.story)
	}
}

// Invitation goes from the filing to the notice of a purchase. Its offers are opened on one day, and its service begins
// on another.
func (s *Script) Invitation(story, item string, open, from calendar.Date) {
	s.on(story, open.AddDays(-63), Files(buyer, "purchase", fields{
		"version":     5,
		"title":       item,
		"item":        item,
		"nature":      "service",
		"communities": []string{"0101"},
		"need":        "为 75 岁以上独居老人服务。",
		"from":        from,
		"until":       serviceEnds,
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

	s.on(story, open.AddDays(-14), invitesOffers(open))
}

// invitesOffers publishes the notice of a purchase whose offers are opened on a day.
func invitesOffers(open calendar.Date) ScriptAct {
	return Fills(buyer, "start", "publish", fields{
		"open":    open,
		"place":   "街道三楼会议室",
		"contact": fields{"name": "示例-岑联", "phone": "010-5550123", "address": "东关路 12 号"},
	})
}

// namesAwardee publishes the result of a purchase.
func namesAwardee() ScriptAct {
	return Fills(buyer, "result", "publish", fields{"awardee": fields{"address": "江宁路 20 号", "phone": "010-5550166"}})
}

// opensOffers opens the sealed offers of all suppliers.
func opensOffers() []ScriptAct {
	var bidders []fields
	for _, firm := range suppliers {
		bidders = append(bidders, fields{"name": firm.name, "passed": true})
	}
	return []ScriptAct{
		reaches(buyer, "open"),
		unseals(buyer, prices),
		Fills(buyer, "open", "submit", fields{"bidders": bidders}),
	}
}

// awardsContract goes from the opening of the offers to the notice of the contract.
func (s *Script) awardsContract(story string, open calendar.Date) {
	judges := []fields{{"name": "示例-邵评"}, {"name": "示例-岑评", "expert": true}, {"name": "示例-卞评", "expert": true}}
	var offers, sheets []fields
	for _, firm := range suppliers {
		offers = append(offers, fields{"name": firm.name, "price": prices[firm.name]})
		for _, judge := range judges {
			sheets = append(sheets, fields{"expert": judge["name"], "bidder": firm.name, "marks": "70", "total": "70"})
		}
	}

	s.on(story, open, opensOffers()...)
	s.on(story, open, Fills(buyer, "report", "submit", fields{"judges": judges, "offers": offers, "sheets": sheets}),
		Says(buyerHead, "decide", "agree"), namesAwardee())
	s.on(story, open.AddDays(14), Fills(buyer, "signed", "submit", fields{
		"contract_no": "HT-" + open.String(),
		"parts":       []fields{{"day": serviceEnds, "price": 900_000_00}},
	}), Says(buyer, "contract_notice", "publish"), hasContract)
}

// endsService goes from the acceptance of the only part to the archive.
func (s *Script) endsService(story string) {
	day := serviceEnds.AddDays(1)
	s.on(story, day, Says("sq0101.tao", "opinion", "satisfied"), accepts(1, day), pays(1, 900_000_00, day),
		Says(buyer, "archive", "submit"), endsWith(procedure.Completed, "分 1 期验收并支付"))
}

// letters has an inquiry, a challenge, and a complaint about the answer to an earlier challenge.
func (s *Script) letters() {
	about := map[string]string{"purchase": sealedPurchase}
	s.on("inquiry", eve, filesAbout(buyer, "purchase-inquiry",
		fields{"by": linli.name, "received": eve, "points": "节假日是否服务？"}, about))
	s.on("inquiry", KeptOn, Says(buyer, "reply", "submit"), endsWith(procedure.Completed, ""))

	challenges := func(by supplier, received calendar.Date) ScriptAct {
		return filesAbout(buyer, "purchase-challenge", fields{
			"by":       by.name,
			"received": received,
			"about":    "documents",
			"points":   "资格条件排斥区外的供应商。",
		}, about)
	}
	s.on("challenge", eve, challenges(linli, eve))
	s.on("challenge", KeptOn, Says(buyerHead, "answer", "object"))

	first := Civil("2026-12-16")
	s.on("challenge ended", first, challenges(nuanyang, first), Says(buyerHead, "answer", "object"))
	s.on("complaint", eve, filesAbout(regulator, "purchase-complaint",
		fields{"by": nuanyang.name, "received": eve, "points": "不服质疑答复。"},
		map[string]string{"purchase": sealedPurchase, "challenge": "challenge ended"}))
	s.on(
		"complaint",
		KeptOn,
		Says(regulator, "admission", "accept"),
		Says(regulator, "copies", "submit"),
		Says(buyer, "defence", "submit"),
		Says(regulator, "decision", "object"),
	)
}

// smallPurchases has two purchases that wait for their payment on KeptOn. One was accepted before it was filed, and
// the acceptance of the other was entered after its deadline.
func (s *Script) smallPurchases() {
	for _, p := range []struct {
		story, item, voucher  string
		from, filed, accepted calendar.Date
	}{
		{
			story:    "small purchase 3 filed afterwards",
			item:     "融雪剂",
			voucher:  "零星-0051",
			from:     Civil("2026-12-18"),
			filed:    eve,
			accepted: Civil("2026-12-18"),
		},
		{
			story:    "small purchase 3 accepted at once",
			item:     "桌椅",
			voucher:  "零星-0052",
			from:     Civil("2026-10-12"),
			filed:    Civil("2026-10-12"),
			accepted: Civil("2026-10-13"),
		},
	} {
		s.on(p.story, p.filed, Files(buyer, "small-purchase", fields{
			"version":     3,
			"title":       p.item,
			"item":        p.item,
			"from":        p.from,
			"supplier":    "示例-" + p.item + "商行",
			"amount":      2000_00,
			"budget_line": "社区工作经费",
		}), Says(buyerHead, "approval", "agree"))
		s.on(p.story, eve,
			did(p.accepted, buyer, "acceptance", "submit", fields{"accepted_on": p.accepted, "final": 2000_00}),
			happenedOn("acceptance", p.accepted), reaches(buyer, "payment"))

		s.on(p.story, KeptOn, Fills(buyer, "payment", "paid", fields{"paid_on": KeptOn, "voucher": p.voucher}),
			endsWith(procedure.Completed, "已支付 2,000.00 元"))
	}
}

// midtermDay is the day on which a funded project is checked.
var midtermDay = Civil("2027-01-06")

// grant has a call whose only project has got its first instalment on KeptOn.
func (s *Script) grant() {
	const call, project = "grant 5", "grant project 5"
	last := Civil("2026-11-22")
	s.on(call, last.AddDays(-28), Files(buyer, "grant", fields{
		"version":    5,
		"title":      "助医公益创投",
		"from":       KeptOn,
		"until":      serviceEnds,
		"budget":     120_000_00,
		"source":     "社区公益金",
		"ceiling":    60_000_00,
		"expected":   1,
		"needs":      []fields{{"community": "0101", "field": "助残", "text": "坐轮椅的居民出门要人陪"}},
		"conditions": "依法登记。",
		"criteria":   []fields{{"name": "切合需求", "most": 60}, {"name": "方案可行", "most": 40}},
	}), Says(buyerHead, "approval", "agree"), Fills(buyer, "notice", "publish", fields{"last": last}))
	s.on(call, last.AddDays(1), selectsProposal(ankang)...)

	signed := last.AddDays(15)
	s.on(call, signed, hearsNoObjection(), publishes(ankang.name))
	s.on(
		project,
		signed,
		openedBy(call, "grant-project"),
		Fills(buyer, "agreement", "submit", fields{
			"communities": []string{"0101"},
			"from":        KeptOn,
			"until":       serviceEnds,
			"mid":         midtermDay,
			"first":       30_000_00,
			"rest":        20_000_00,
		}),
		hasContract,
		// The agreement departs from the approved terms, so the head reviews it before it is paid.
		books(buyerHead, fields{"review": fields{"seq": 1, "approved": true}}),
		pays(1, 30_000_00, signed),
	)

	s.endsGrant(call, project)
}

// selectsProposal goes from the screening of a call's only proposal to the decision to fund it.
func selectsProposal(by supplier) []ScriptAct {
	var judges, sheets []fields
	for _, judge := range []string{"示例-岑评", "示例-卞评", "示例-邵评"} {
		judges = append(judges, fields{"name": judge})
		sheets = append(sheets, fields{"expert": judge, "bidder": by.name, "marks": "52 33", "total": "85"})
	}
	proposal := fields{"name": by.name, "code": by.code, "title": "陪您出门", "price": 50_000_00, "passed": true}

	return []ScriptAct{
		Fills(buyer, "screening", "submit", fields{"proposals": []fields{proposal}}),
		Fills(buyer, "review", "submit", fields{"judges": judges, "sheets": sheets}),
		Fills(buyer, "selection", "submit", fields{
			"grants": []fields{{"name": by.name, "points": "85.00", "fen": 50_000_00}},
		}),
		Says(buyerHead, "decision", "agree"),
	}
}

func hearsNoObjection() ScriptAct {
	return Fills(buyer, "objections", "agree", fields{"answers": "没有收到异议。"})
}

// endsGrant goes from the midterm check of a project to the summary of its call.
func (s *Script) endsGrant(call, project string) {
	day := serviceEnds.AddDays(1)
	s.on(project, midtermDay, Says(buyer, "midterm", "agree"))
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
		payment := fields{"milestone": milestone, "fen": fen, "day": day, "voucher": voucher}
		books(buyer, fields{"payment": payment})(t, c)
	}
}
