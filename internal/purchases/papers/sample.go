package papers

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// sample and sampleGrant fill the previews of templates.
var sample, sampleGrant = sampleCases()

func sampleDay(month time.Month, n int) calendar.Date {
	return calendar.Date{Year: 2027, Month: month, Day: n}
}

func sampleCases() (purchase, grant caseFile) {
	act := func(month time.Month, n int) purchases.Act {
		return purchases.Act{At: sampleDay(month, n).Start(), Round: 1}
	}

	project := purchases.Project{
		Number:         "XW-CG-2027-001",
		Title:          "社区居家养老服务",
		Need:           "为 80 岁以上的独居老人送餐，每日 120 份。\n每周上门探访两次，按月回访。",
		Communities:    []string{"0101"},
		Channel:        rules.Talks,
		Budget:         960_000_00,
		Ceiling:        950_000_00,
		Deposit:        10_000_00,
		From:           sampleDay(5, 1),
		Until:          sampleDay(12, 31),
		Contact:        purchases.Party{Name: "示例-周六", Phone: "010-5550100", Address: "示例路 1 号"},
		Qualifications: "具有食品经营许可证",
		Consortia:      true,
		Closes:         sampleDay(3, 15),
		ClosesAt:       "09:30",
		Place:          "街道办事处三楼会议室",
		Weight:         20,
		Deduction:      10,
		Criteria: []purchases.Criterion{
			{Name: "服务方案", Most: 50, Standard: "完整具体的得 50 分，每缺一个方面扣 10 分"},
			{Name: "人员和业绩", Most: 30, Objective: true, Standard: "每个同类项目得 5 分，最多 30 分"},
		},
		TieRule: "按技术指标优劣排序",
	}

	yes, no := true, false
	marks := func(plan, total string) []purchases.Marks {
		m := purchases.Marks{ByFactor: []string{plan, "25"}, Total: total}
		return []purchases.Marks{m, m, m}
	}
	members := []purchases.ConsortiumMember{
		{Name: "示例-安康养老服务公司", Code: "91350100M000100Y43", Share: 60},
		{Name: "示例-春晖社工中心", Code: "52510100MJ0000018W", Share: 40},
	}

	bids := []purchases.Bid{
		{
			Name:       purchases.BidderName(members[0].Name, members),
			Code:       members[0].Code,
			Members:    members,
			Qualified:  &yes,
			First:      930_000_00,
			Final:      900_000_00,
			Evaluated:  "900,000.00",
			Marks:      marks("45", "70"),
			PriceScore: "18.00",
			OtherScore: "70.00",
			Total:      "88.00",
			Rank:       1,
		},
		{
			Name:       "示例-暖阳家政公司",
			Qualified:  &yes,
			Small:      true,
			First:      920_000_00,
			Final:      900_000_00,
			Evaluated:  "810,000.00",
			Marks:      marks("40", "65"),
			PriceScore: "20.00",
			OtherScore: "65.00",
			Total:      "85.00",
			Rank:       2,
		},
		{
			Name:      "示例-青松餐饮公司",
			Qualified: &no,
			Invalid:   "未通过资格审查",
			Why:       "未取得食品经营许可证",
			First:     880_000_00,
		},
	}

	purchase.Case = document.Case{
		Case:  record.Case{Number: project.Number, Unit: "XW-01"},
		Units: record.Tree{"XW-01": {Name: "梧桐里街道办事处"}, "0101": {Name: "槐荫社区"}},
	}
	grant.Case = purchase.Case

	purchase.Dossier = purchases.Dossier{
		Figures: map[string]int64{
			"challenge":   7,
			"signing":     30,
			"payment":     30,
			"complaint":   15,
			"bond_losers": 5,
			"bond_winner": 5,
		},
		Channel:       rules.Talks,
		Solicitations: []purchases.Solicitation{{Act: act(3, 3), Project: project}},
		Openings:      []purchases.Opening{{Act: act(3, 15), Project: project, Bids: bids}},
		Evaluations: []purchases.Evaluation{{
			Act:       act(3, 16),
			Project:   project,
			Announced: act(3, 3).At,
			Day:       sampleDay(3, 15),
			Bids:      bids,
			Talks:     "与两家供应商分别磋商，服务要求无变动。",
			Members: []rules.Assessor{
				{Name: "示例-赵一", Expert: true},
				{Name: "示例-钱二", Expert: true},
				{Name: "示例-孙三"},
			},
		}},
		Awards: []purchases.Award{
			{Act: act(3, 17), Project: project, Place: 1, Winner: bids[0], SignBy: sampleDay(4, 16)},
		},
		Contracts: []purchases.Contract{{
			Act:      act(4, 8),
			Project:  project,
			Place:    1,
			Provider: bids[0],
			SignedOn: sampleDay(4, 8),
			Parts: []purchases.ContractPart{
				{Due: sampleDay(8, 31), Fen: 450_000_00},
				{Due: sampleDay(12, 31), Fen: 450_000_00},
			},
		}},
		Remedy: &purchases.Remedy{
			Purchase: project.Number,
			Number:   project.Number,
			Project:  project.Title,
			By:       bids[1].Name,
			Received: sampleDay(3, 19),
			About:    "质疑采购结果",
			Points:   "成交供应商的业绩得分过高，请求复核。",
			Reply: &purchases.Reply{
				Act:       act(3, 23),
				Ruling:    "质疑不成立。",
				Reasons:   "经复核，业绩得分与证明材料相符，符合磋商文件规定的评审办法。",
				Authority: "区财政局",
			},
		},
	}

	grant.Dossier = purchases.Dossier{
		Figures: map[string]int64{"payment": 10, "refund": 10},
		Channel: rules.Grant,
		Contracts: []purchases.Contract{{
			Act: act(4, 8),
			Project: purchases.Project{
				Number:      "XW-XM-2027-001",
				Title:       "楼道互助",
				Communities: project.Communities,
				Channel:     rules.Grant,
				From:        project.From,
				Until:       project.Until,
			},
			Provider: purchases.Bid{Name: members[1].Name, Code: members[1].Code, Final: 50_000_00},
			SignedOn: sampleDay(4, 8),
			Call:     "2027 年公益创投",
			Source:   "社区治理经费",
			Midterm:  sampleDay(9, 1),
			Parts: []purchases.ContractPart{
				{Name: "首期款", Fen: 25_000_00},
				{Name: "中期款", Fen: 15_000_00},
				{Name: "尾款", Fen: 10_000_00},
			},
		}},
	}

	return purchase, grant
}

func sampleContractBooks() []book {
	terms := contracts.Terms{
		Number:      "HT-2027-001",
		Title:       "社区居家养老服务",
		Communities: []string{"0101"},
		Channel:     rules.Talks,
		Provider:    contracts.Provider{Name: "示例-安康养老服务公司"},
		Term:        rules.Term{From: "2027-05-01", Until: "2027-12-31"},
		Milestones: []contracts.Milestone{{
			Name: "第 1 期",
			Items: []contracts.Item{
				{Name: "送餐", Standard: "每日 120 份", Fen: 300_000_00},
				{Name: "探访", Standard: "每周两次", Fen: 150_000_00},
			},
		}},
	}

	accepted := contracts.Acceptance{
		Milestone: 1,
		Day:       sampleDay(9, 6),
		Asked:     20,
		Satisfied: 18,
		Opinion:   "饭菜可口，探访偶有遗漏。",
		Items: []contracts.Judged{
			{Item: 1, Verdict: contracts.Passed},
			{Item: 2, Verdict: contracts.Reduced, Fen: new(int64(120_000_00)), Why: "探访次数缺少五分之一"},
		},
	}

	b, err := contracts.Fold([]contracts.Entry{
		{Seq: 1, Agreed: &terms},
		{Seq: 2, At: accepted.Day.Start(), Acceptance: &accepted},
	})
	if err != nil {
		panic(err) // the entries are numbered
	}

	return []book{{"sample", b}}
}
