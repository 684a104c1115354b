package demo

import (
	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// This file fills in the parts of a purchase's form that its stages ask for.

func (b *buyer) fillNeed(surveyed calendar.Date) {
	b.form.Survey = surveyed
	b.form.Asked = []string{"示例-安康养老", "示例-暖阳服务", "示例-邻里家政"}
	b.form.Heard = "居民希望增加助浴，已采纳。"
	b.form.ScoringRules = homeCareScoring()
}

func (b *buyer) fillInvitation(opening calendar.Date) {
	b.form.Open, b.form.Place = opening, "街道办事处 301 室"
}

func (b *buyer) fillBidders() {
	for _, name := range b.form.Asked {
		b.form.Bidders = append(b.form.Bidders, purchase.Bidder{Name: name, Passed: true})
	}
}

// fillEvaluation puts the judges, the offers and the marks into the form. The third offer wins.
func (b *buyer) fillEvaluation() {
	b.form.Judges = []rules.Assessor{
		{Name: "示例-岑评", Expert: true},
		{Name: "示例-卞评", Expert: true},
		{Name: "示例-邵街"},
	}

	b.form.Offers = []purchase.Offer{
		{Name: b.form.Asked[0], Price: b.form.Budget / 16 * 15},
		{
			Name:     b.form.Asked[1],
			Code:     otherProvider.Code,
			Price:    b.form.Budget / 10 * 9,
			Small:    true,
			Declared: "从业人员 86 人，小型企业",
		},
		{
			Name:     b.form.Asked[2],
			Code:     "91510100MA0000032T",
			Price:    b.form.Budget / 20 * 19,
			Small:    true,
			Declared: "从业人员 9 人，微型企业",
		},
	}

	for _, judge := range b.form.Judges {
		for i, marks := range [][2]string{{"46.2 30", "76.2"}, {"43.5 30", "73.5"}, {"44.6 30", "74.6"}} {
			b.form.Sheets = append(b.form.Sheets, purchases.ScoreSheet{
				Expert: judge.Name,
				Bidder: b.form.Asked[i],
				Marks:  marks[0],
				Total:  marks[1],
			})
		}
	}
}

func (b *buyer) fillAwardee() {
	b.form.Awardee = purchase.Awardee{Address: "春晖路 8 号", Phone: "010-5550166"}
}
