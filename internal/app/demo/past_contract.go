package demo

import (
	"gongzhi/internal/purchases/contracts"
	"gongzhi/rules"
)

// planContract plans a small service contract whose first milestone is under way.
func (a *agenda) planContract() {
	b := &buyer{player: a.newStory(), form: newHomeCareBuyer(a.player).form}
	items := []contracts.Item{
		{Name: "上门维修", Standard: "报修后两日内上门", Fen: 30_000_00},
		{Name: "安全检查", Standard: "每户每季度一次", Fen: 15_000_00},
	}

	terms := contracts.Terms{
		Number:      "WTL-2026-03",
		Title:       "困难老人家庭小维修",
		Item:        "居家维修服务",
		Communities: b.form.Communities,
		Channel:     rules.BelowLimit,
		Provider:    careProvider,
		Price:       90_000_00,
		Budget:      96_000_00,
		Signed:      week(10),
		PayWithin:   30,
		Term:        rules.Term{From: "2026-07-01", Until: "2026-12-31"},
		Funds:       []contracts.Fund{{Year: 2026, Fen: 90_000_00, Basis: "星梧区 2026 年部门预算"}},
		Milestones: []contracts.Milestone{
			{Name: "第三季度", Due: mustParseDate("2026-09-30"), Items: items},
			{Name: "第四季度", Due: mustParseDate("2026-12-31"), Items: items},
		},
	}

	a.planInWeek(10, func() error {
		if err := b.post(buyerLogin, "/contracts", terms, &b.contract); err != nil {
			return err
		}
		return b.addLedgerEntry(headLogin, "review", contracts.Review{Seq: contracts.Registration, Approved: true})
	})
	a.planInWeek(18, func() error {
		return b.addLedgerEntry(directors[0], "work", contracts.Work{
			Milestone: 1,
			Community: "0101",
			Day:       week(18),
			People:    23,
			Text:      "修水管、换灯具，逐户检查燃气",
		})
	})
}
