package purchases

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

func (s ScriptedSmall) paper(c *sim.Case, kind string) string {
	page := s.Clerk().Get("/documents/" + kind + "/html?filter=deadlines=true&case=" + c.Number).Must().Body
	return string(regexp.MustCompile(`(?s)<style.*?</style>|<[^>]*>`).ReplaceAll(page, nil))
}

// referral returns the finding that refers a form to another procedure, or the zero value.
func (s ScriptedSmall) referral(kind string, form sim.Object) (found procedure.Finding) {
	var check hook.Check
	s.Clerk().Post("/procedures/"+kind+"/check", sim.Object{"form": form}).Into(&check)
	for _, f := range check.Findings {
		if f.Instead != nil {
			found = f
		}
	}
	return found
}

func TestSmallPurchase_TakesFourSteps(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		s.Refuses("form.fixed", 3000, sim.Object{"assessment": "第一档"})
		c := s.File(3000, nil)
		require.Contains(t, c.Form()["assessment"], "属于第一档（不足 5,000 元）：无需比价，街道负责人审批")
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 2800).Must()
		s.Pay(c, "0012").Must()
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Equal(t, "验收合格，已支付 2,800.00 元", c.Case.Result)
		require.Len(t, c.Tasks, 3, "the filing is the fourth")
		require.NotContains(t, c.Form(), "why_over")
		require.NotContains(t, s.paper(c, "approval"), "政府采购法")
		require.NotContains(t, s.paper(c, "approval"), "受理单位")
		require.Regexp(t, "(?s)示例-安康养老.*3,000.00 元.*2,800.00 元.*合格", s.paper(c, "small.acceptance"))

		// The second purchase of the item counts with the first one's final sum.
		later := s.File(2200, sim.Object{"item": "活动 服务"})
		sim.RequireWords(t, later.Form()["assessment"].(string), c.Number+"）合计 5,000.00 元", "属于第一档")
	})
}

func TestSmallPurchase_QuotesAndReasons(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.File(5000, sim.Object{"quotes": OtherQuotes(4500), "why_chosen": "最低的一家没有资质。", "why_few": "本区只有这两家。"})
		require.Regexp(t, "(?s)请注意：选定的报价比最低报价高 500.00 元.*请注意：第二档须有 3 家报价", c.Form()["assessment"])
		require.Regexp(t, "(?s)示例-东风商行.*4,500.00.*示例-安康养老.*5,000.00.*最低的一家没有资质.*本区只有这两家", s.paper(c, "small.quotes"))
		require.NotContains(t, s.paper(c, "small.quotes"), "请注意")

		s.Answer(c, "approval", "supplement", nil).Must()
		s.Answer(c, "revision", "submit", sim.Object{"amount": 30_000_00, "until": s.W.Today().AddDays(30).String()}).
			Must()
		s.Answer(c, "approval", "agree", nil).Must()
		s.Answer(c, "meeting", "object", nil).Must()
		require.Equal(t, procedure.Rejected, c.Case.State)
		s.File(3000, nil) // what came to nothing does not count
	})
}

func TestSmallPurchase_OverrunIsApprovedAgain(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Answer(c, "acceptance", "rework", nil).Must()
		s.Refused(s.Accept(c, 300_000), "small.limit")
		s.Refused(s.Answer(c, "acceptance", "submit", sim.Object{
			"accepted_on": s.W.Today().String(),
			"final":       3001_00,
			"why_over":    "无",
		}), "small.why_over")
		s.Accept(c, 3001).Must()
		require.Contains(t, s.paper(c, "small.acceptance"), "原因：临时加了话筒。")
		s.Answer(c, "overrun_approval", "object", nil).Must()
		require.False(t, c.At("payment"))
		s.Refused(s.Answer(c, "acceptance", "submit", sim.Object{
			"accepted_on": s.W.Today().String(),
			"final":       30_000_00,
			"why_over":    "临时加了话筒",
		}), "small.unmet")
		s.Accept(c, 30_000).Must()
		require.Contains(t, c.Form()["variance"], "请注意：第三档须有 3 家报价，本次仅 1 家；须事先签订书面合同，这次没有签订。理由：当天来不及重新报批。")
		s.Answer(c, "overrun_approval", "agree", nil).Must()
		s.Answer(c, "overrun_meeting", "agree", nil).Must()
		require.False(t, c.At("payment"), "it is on display")
		require.Contains(t, c.Notices[0].Text, "实际金额：30,000.00 元\n超支的原因：临时加了话筒")
		require.Contains(t, c.Notices[0].Text, "须事先签订书面合同，这次没有签订\n未比价或未签订合同的理由：当天来不及重新报批")
		s.Task(c, "payment")
		s.Pay(c, "P-1").Must()

		given := s.File(100, sim.Object{"item": "办公用品"})
		s.Answer(given, "approval", "agree", nil).Must()
		s.Answer(given, "acceptance", "rework", nil).Must()
		s.Answer(given, "acceptance", "abandon", nil).Must()
		require.Contains(t, s.paper(given, "small.acceptance"), "不合格，不再购买")
		require.Equal(t, procedure.Withdrawn, given.Case.State)
	})
}

func TestSmallPurchase_NobodyApprovesHisOwn(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		adoptColleagueReview(s.W)
		applicant := s.W.Appoint(s.Street, procedure.StreetOffice)
		colleague := s.W.Appoint(s.Street, procedure.StreetOffice)
		c := sim.MustFile(applicant, "small-purchase", s.Form(3000, nil))
		require.Contains(t, c.Form()["assessment"], "社区办其他人员审核（本地依据：临河区小额采购办法")
		s.Refused(sim.Say(applicant, s.Task(c, "review").ID, procedure.Agree), "task.recused")
		sim.Say(colleague, s.Task(c, "review").ID, procedure.Agree).Must()
		s.answers = func(string) *sim.Actor { return colleague }
		s.Accept(c, 3100).Must()
		s.Refused(sim.Say(colleague, s.Task(c, "overrun_review").ID, procedure.Agree), "task.recused")
	})
}

func TestSmallPurchase_ContractAndVouchers(t *testing.T) {
	PlaySmall(t, func(script ScriptedSmall) {
		w := script.W
		petty := func(item string) *sim.Case {
			c := script.File(100, sim.Object{"item": item})
			script.Answer(c, "approval", "agree", nil).Must()
			script.Accept(c, 100).Must()
			return c
		}
		script.Pay(petty("办公用品"), "P-1").Must()

		provider, community := w.Suppliers()[0], w.CommunitiesOf(script.Street)[0].Code
		large := sim.Object{
			"supplier":    provider.Name,
			"quotes":      OtherQuotes(41_000, 42_000),
			"communities": []string{community},
			"from":        w.Today().String(),
			"until":       w.Today().AddDays(30).String(),
		}
		c := script.File(40_000, large)
		script.Answer(c, "approval", "agree", nil).Must()
		script.Answer(c, "meeting", "agree", nil).Must()
		script.Task(c, "signing")
		require.Regexp(t, "40,000.00 元（人民币肆万元整）.*签订日期：＿", script.paper(c, "small.contract"))
		today := w.Today()
		script.Refused(script.Answer(c, "signing", "submit", sim.Object{"signed_on": today.AddDays(1).String()}),
			"small.day")
		script.Answer(c, "signing", "submit", sim.Object{
			"signed_on": today.String(),
			"from":      today.String(),
			"until":     today.String(),
		}).Must()

		l := &ledger{
			w:           w,
			unit:        script.Street,
			number:      c.Number,
			channel:     "below_limit",
			provider:    provider,
			price:       40_000_00,
			budget:      40_000_00,
			communities: []string{community},
			signed:      today,
			from:        today,
			until:       today,
		}
		l.accept(today)
		entry := func(kind string, e sim.Object) *sim.Response {
			return script.Clerk().Post("/contracts/"+l.view.ID+"/entries", sim.Object{kind: e})
		}
		more := sim.Object{"name": "追加", "due": today.String(), "items": []sim.Object{{"name": "追加", "fen": 100_00}}}
		script.Refused(entry("supplement", sim.Object{
			"number":    "B-1",
			"signed":    today.String(),
			"why":       "人数增加",
			"milestone": more,
		}), "contract.purchase")
		script.Refused(entry("payment", sim.Object{
			"milestone": 1,
			"fen":       100,
			"day":       today.String(),
			"voucher":   "p-1",
		}), "contract.twice")
		l.pay(1, 100, today, "P-2", false)
		script.Refused(script.Answer(c, "performance", "paid", nil), "purchase.unsettled")
		script.Refused(script.Answer(c, "performance", "ended", nil), "purchase.unterminated")
		l.close()
		w.Observe()
		require.Equal(t, procedure.Completed, c.Case.State)

		require.Contains(t, script.paper(c, "small.contract"),
			fmt.Sprintf("签订日期：%d年%d月%d日", today.Year, today.Month, today.Day))
		require.Regexp(t, "合同编号："+l.view.Terms.Number+`.*验收合格以后 \d+ 日内`, script.paper(c, "small.contract"))
		require.Regexp(t, "验收书.*"+provider.Name+".*合格", script.paper(c, "purchase.acceptance"))

		other := petty("印刷")
		script.Refused(script.Pay(other, "Ｐ－１"), "small.voucher_twice")
		script.Refused(script.Pay(other, "p-2 "), "small.voucher_twice")
		script.Pay(other, "P-1 第2笔").Must()
	})
}

func TestSmallPurchase_CountsWithPurchasesAndContracts(t *testing.T) {
	PlaySmall(t, func(script ScriptedSmall) {
		world, today := script.W, script.W.Today()
		communities := []string{world.CommunitiesOf(script.Street)[0].Code}
		purchase := func(item string, yuan int64) sim.Object {
			return sampleform.Override(sampleform.Purchase(today, communities...), sim.Object{
				"item":    item,
				"budget":  yuan * 100,
				"channel": "below_limit",
				"from":    today.AddDays(40).String(),
				"until":   today.AddDays(50).String(),
				"start":   today.String(),
			})
		}
		register := func(item string, yuan int64) *sim.Response {
			l := &ledger{
				w:        world,
				provider: world.Suppliers()[0],
				channel:  "below_limit",
				price:    yuan * 100,
				budget:   yuan * 100,
				signed:   today,
				from:     today,
				until:    today,
			}
			return script.Clerk().Post("/contracts", l.complete(sim.Object{
				"title":       "服务",
				"item":        item,
				"communities": communities,
				"channel":     l.channel,
				"price":       l.price,
				"budget":      l.budget,
				"signed":      today.String(),
				"term": sim.Object{
					"from":       today.String(),
					"until":      today.String(),
					"fixed":      false,
					"continuous": false,
					"funded":     false,
					"stable":     false,
				},
				"milestones": []any{
					sim.Object{
						"name":  "全部",
						"due":   today.String(),
						"items": []any{sim.Object{"name": "服务", "fen": float64(l.price)}},
					},
				},
			}))
		}

		advice := script.referral("purchase", sim.Object{"budget": 3000_00})
		require.Equal(t, procedure.Warn, advice.Level)
		require.Equal(t, procedure.Alternative{
			Kind:  "small-purchase",
			Label: "改办小额采购",
			Form:  sim.Object{"amount": float64(3000_00)},
		}, *advice.Instead)
		require.Nil(t, script.referral("purchase", sim.Object{"budget": 300_000_00}).Instead)
		require.Equal(t, procedure.Kind("purchase"),
			script.referral("small-purchase", script.Form(300_000, nil)).Instead.Kind)

		script.File(3000, nil)
		_, r := world.File(script.Clerk(), "purchase", purchase("活动服务", 297_000))
		script.Refused(r, "rules.purchase_split")
		above := register("活动服务", 297_000).Must()
		require.True(t, above.Mentions("rules.purchase_split"))
		var barred struct{ ID string }
		above.Into(&barred)
		script.Clerk().Post("/contracts/"+barred.ID+"/entries", sim.Object{"void": sim.Object{"why": "金额有误"}}).Must()
		register("活动服务", 296_000).Must()
		script.Refuses("small.limit", 1000, nil)

		_, r = world.File(script.Clerk(), "purchase", purchase("养老服务", 299_000))
		r.Must()
		script.Refuses("small.limit", 1000, sim.Object{"item": "养老服务"})
		require.Contains(t, script.File(999, sim.Object{"item": "养老服务"}).Form()["assessment"], "合计 299,999.00 元")
	})
}

// TestSmallPurchase_InvariantsReportFaults plays a lawful purchase against invariants that do not know the district's
// tiers, and are told of a voucher and a contract which the product lacks.
func TestSmallPurchase_InvariantsReportFaults(t *testing.T) {
	t.Parallel()
	r, _ := sim.RunScript(t, sim.ScriptSeed, smallPurchaseModel(), func(w *sim.World) {
		s := ScriptedSmall{&ScriptedTender{T: t, W: w, Street: w.Streets[0].Code}}
		adoptRules(w, map[string]int{"tier2_from": 100_000, "tier3_from": 200_000})
		w.Memory["vouchers "+s.Street] = []voucher{{"P-1", w.Today().Year}}
		w.Actor(s.Street, procedure.StreetHead)
		c := s.File(30_000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 30_000).Must()
		s.Pay(c, "P-1").Must()
		noteBought(w, bought{s.Street, "印刷", "below_limit", w.Today().Year, sim.PurchaseLimit})
		s.File(100, sim.Object{"item": "印刷"})
	})
	require.Equal(t, []string{
		"small.quotes", "small.unapproved", "small.no-contract", "contract.voucher-twice", "small.limit",
	}, sim.RulesOf(r.Violations))
}

func TestSmall_ARequestOfAMemberOfStaffIsHisOwn(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		filer := sim.AppointToNewPost(s.W, s.Street, "科员", procedure.Assistant)
		colleague := sim.AppointToNewPost(s.W, s.Street, "干事", procedure.Assistant)
		c := sim.MustFile(filer, "small-purchase", s.Form(800, nil))
		require.False(t, sim.Correct(c, colleague, sim.Object{"title": "中秋节音响"}).OK())
		require.False(t, c.Act(colleague, sim.Object{"action": "withdraw", "opinion": "不买了。"}).OK())
		require.False(t, sim.Lists(colleague, "/cases?mine=true", c))
		require.True(t, sim.Lists(filer, "/cases?mine=true", c))

		sim.SendAnswer(c, sim.OpenStageNames(c)[0], procedure.Agree, sim.Reply{}).Must()
		require.Equal(t, filer.User, sim.LastTaskOf(c, "acceptance").Holder.User)
		s.answers = func(string) *sim.Actor { return filer }
		s.Accept(c, 800).Must()
		require.True(t, c.At("payment"))
	})
}
