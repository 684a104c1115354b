package demo

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/small"
)

// planSmallPurchases plans a small purchase of 3,000 yuan that is paid, and one with three quotes that awaits approval.
func (a *agenda) planSmallPurchases() {
	p := a.newStory()
	f := small.Form{
		Title:      "邻里节的音响租赁",
		Item:       "活动服务",
		Supplier:   "示例-东风商行",
		Amount:     3000_00,
		BudgetLine: "社区工作经费",
		From:       week(19),
	}
	a.planInWeek(19, p.fileStep(buyerLogin, small.Kind, f),
		p.answerStep(small.Approval.Name, procedure.Agree, "", headLogin))
	a.planInWeek(
		20,
		p.attachStep(buyerLogin, small.Acceptance.Name, procedure.Submit, map[string]any{
			"accepted_on": week(19),
			"final":       2800_00,
		}),
		p.attachStep(buyerLogin, small.Payment.Name, procedure.Paid, map[string]any{
			"paid_on": week(19),
			"voucher": "零星-0012",
			"invoice": "00731204",
		}),
	)

	f = small.Form{
		Title:      "防诈骗宣传册印刷",
		Item:       "印刷服务",
		Supplier:   "示例-西湖广告",
		Amount:     8200_00,
		BudgetLine: "社区工作经费",
		From:       week(lastWeek + 1),
		Quotes: []purchases.Quote{
			{Name: "示例-南山文具", Price: 7900_00},
			{Name: "示例-东风商行", Price: 8600_00},
		},
		WhyChosen: "报价最低的一家赶不上活动的日期。",
	}
	a.planInWeek(20, a.newStory().fileStep(buyerLogin, small.Kind, f))
}
