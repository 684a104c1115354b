package purchases

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func twoLots() []sim.Object {
	return []sim.Object{
		{"title": "助餐", "need": "每日送餐", "budget": 700_000_00, "ceiling": 680_000_00},
		{"title": "助浴", "need": "每周助浴", "budget": 260_000_00},
	}
}

// talksForm is the application for a 磋商 of one year.
func (s *scriptedTender) talksForm(fields sim.Object) sim.Object {
	sim.FillPurchasePosts(s.w, s.street)
	from := s.w.Today().AddDays(100)
	form := s.purchaseForm(sim.Object{
		"title":   "居家养老",
		"from":    from.String(),
		"until":   from.AddMonths(12).AddDays(-1).String(),
		"deposit": 9_600_00,
	})
	return sampleform.Override(form, fields)
}

// announce files a 磋商 and publishes its notice.
func (s *scriptedTender) announce(fields sim.Object) {
	s.prepare(s.talksForm(fields))
	s.answer(s.c, "start", "publish", sim.Object{
		"open":      sim.AddWorkingDays(s.w.Today(), 14).String(),
		"weight":    20,
		"deduction": 10,
	}).Must()
}

func (s *scriptedTender) lots() (rows []purchaseapi.PurchaseLot, own []*sim.Case) {
	s.clerk().Get("/cases/" + s.c.Number + "/lots").Into(&rows)
	for _, row := range rows {
		own = append(own, s.w.Case(row.Case))
	}
	return rows, own
}

// evaluate opens and scores three offers on paper, of which the first wins. Its offer may have further fields.
func (s *scriptedTender) evaluate(c *sim.Case, price int64, winner sim.Object) {
	var bidders, offers []sim.Object
	for i, name := range []string{"示例-甲", "示例-乙", "示例-丙"} {
		bidders = append(bidders, sim.Object{"name": name, "price": price + int64(i*i)*100_00, "passed": true})
		offers = append(offers, sim.Object{"name": name, "price": price + int64(i*i)*100_00, "points": "200"})
	}
	bidders[0]["code"] = scriptedFirms[0].code
	maps.Copy(offers[0], winner)
	s.answer(c, "open", "submit", sim.Object{"bidders": bidders}).Must()
	s.answer(c, "report", "submit", sim.Object{"offers": offers, "judges": threeJudges}).Must()
}

func (s *scriptedTender) awardTo(c *sim.Case, price int64) {
	s.evaluate(c, price, nil)
	s.award(c)
}

var threeJudges = []sim.Object{{"name": "评一", "expert": true}, {"name": "评二", "expert": true}, {"name": "评三"}}

func (s *scriptedTender) withdraw(c *sim.Case) *sim.Response {
	defer s.w.Observe()
	return c.Act(s.clerk(), sim.Object{"action": "withdraw", "opinion": "任务取消。"})
}

func paperChallenge(c *sim.Case, about string) sim.Object {
	return sim.Object{
		"purchase": c.Number,
		"by":       "示例-乙",
		"received": c.W.Today().String(),
		"about":    about,
		"points":   "有误。",
	}
}

func (s *scriptedTender) challengeOnPaper(about string) *sim.Case {
	return sim.MustFile(s.clerk(), "purchase-challenge", paperChallenge(s.c, about))
}

func TestLotsGoOnByThemselves(t *testing.T) {
	playTender(t, func(script *scriptedTender) {
		script.announce(sim.Object{"lots": twoLots()})
		_, lots := script.lots()
		require.Len(t, lots, 2)
		meals, baths := lots[0], lots[1]
		require.Equal(t, "居家养老（第 2 包：助浴）", baths.Case.Title)
		require.EqualValues(t, 2_600_00, baths.Form()["deposit"])
		notices := sim.EventsOf[procedure.Posted](script.c, procedure.NoticePosted)
		require.Contains(t, notices[len(notices)-1].Note, "第 1 包：助餐；预算 700,000.00 元；最高限价 680,000.00 元；保证金 7,000.00 元")
		visitor := script.w.Stranger("visitor")
		page := func(path string) string { return string(visitor.Get("//gys" + path).Must().Body) }
		require.Contains(t, page(""), "2 个采购包")
		require.NotContains(t, page(""), "第 1 包：助餐）")
		require.Contains(t, page("/cg/"+script.c.Number), `href="/gys/cg/`+baths.Number)
		require.Contains(t, page("/cg/"+baths.Number), "/papers/", "a lot has the documents")

		// A correction of the project reaches both lots, and leaves what one has corrected for itself.
		later := sim.AddWorkingDays(script.w.Today(), 18).String()
		script.answer(baths, "change", "publish", sim.Object{"change": "本包的价格分改为 25 分。", "weight": 25, "open": later}).
			Must()
		script.answer(script.c, "change", "publish", sim.Object{
			"change": "回访每月两次。",
			"open":   sim.AddWorkingDays(script.w.Today(), 16).String(),
		}).Must()
		require.False(t, script.c.At("lots_retry"))
		require.Equal(t, script.c.Form()["open"], meals.Form()["open"])
		require.Equal(t, []any{later, 25.0, "回访每月两次。"}, []any{
			baths.Form()["open"],
			baths.Form()["weight"],
			baths.Form()["change"],
		})

		// A challenge of the documents holds the signing of each lot.
		challenge := script.challengeOnPaper("documents")
		sim.RequireWords(t,
			script.openData(script.c).last(script.c.Number).Tender.String(),
			`"amount":940000.00`,
			"回访每月两次。",
			"截止和开启时间现为",
			"第 2 包\\n更正内容：本包的价格分改为 25 分。",
			`"awardCriteria":"ratedCriteria"`,
			"/gys/cg/"+script.c.Number,
			"/gys/cg/"+baths.Number,
		)
		require.NotContains(t, script.openData(script.c).last(script.c.Number).Tender.String(), "enderers")
		script.awardTo(meals, 650_000_00)
		script.refused(script.withdraw(script.c), "case.sealed")
		require.NotNil(t, meals.Waiting("remedy"))
		script.answer(challenge, "answer", "object", nil).Must()
		require.Nil(t, meals.Waiting("remedy"))
		_, r := script.w.File(script.clerk(), "purchase-challenge", paperChallenge(script.c, "outcome"))
		script.refused(r, "remedy.lot")
		require.Contains(t, string(r.Body), meals.Number)

		// The small lot fails, and is bought anew by the method of the whole.
		script.answer(baths, "open", "submit", sim.Object{"bidders": []sim.Object{}}).Must()
		script.answer(baths, "bond_losers", "submit", nil).Must()
		again := sim.Object{"start": script.w.Today().AddDays(1).String(), "channel": "below_limit"}
		require.False(t, script.answer(baths, "again", "submit", again).OK())
		again["channel"] = "talks"
		script.answer(baths, "again", "submit", again).Must()
		script.task(baths, "start")
		script.answer(baths, "start", "publish", sim.Object{
			"open":      sim.AddWorkingDays(script.w.Today(), 10).String(),
			"weight":    20,
			"deduction": 10,
		}).Must()
		require.Contains(t, page(""), "第 2 包：助浴）")
		script.answer(baths, "open", "submit", sim.Object{
			"bidders": []sim.Object{
				{"name": "示例-甲", "passed": true},
				{"name": "示例-乙", "passed": true},
				{"name": "示例-丙", "passed": true},
			},
		}).Must()
		proposed := (&sim.Turn{
			Task: script.task(baths, "report"),
			By:   script.clerk(),
			Form: baths.Form(),
		}).Precheck().Proposed
		require.Len(t, proposed["judges"], len(threeJudges))
		script.withdraw(baths).Must()

		data := script.openData(meals)
		whole, retry := data.last(script.c.Number), data.last(baths.Number+"-r2")
		require.Equal(t, "planningUpdate tender tenderAmendment tenderAmendment award tenderUpdate",
			strings.Join(data.tags(script.c.Number)[1:], " "))
		sim.RequireWords(t, whole.Tender.String(), `"numberOfTenderers":3`, "示例-丙",
			`"status":"complete","title":"助餐","value":{"amount":680000.00`, `"status":"unsuccessful","title":"助浴"`)
		sim.RequireWords(t, whole.Awards.String(), `"relatedLots":["1"]`, `"amount":650000.00`, "/gys/cg/"+meals.Number)
		sim.RequireWords(t, retry.Tender.String(), `"status":"cancelled"`)
		sim.RequireWords(t, retry.RelatedProcesses.String(), "unsuccessfulProcess", whole.OCID)

		rows, _ := script.lots()
		require.Equal(t, []any{"已经成交", "示例-甲", int64(650_000_00), ""}, []any{
			rows[0].Status, rows[0].Winner, rows[0].Price, rows[1].Winner,
		})
		script.paper(script.c, "solicitation", "&id=1-1", "磋商文件", "第 2 包")
		script.paper(meals, "award_letter", "", "（第 1 包：", "项目编号 "+script.c.Number)
		require.Contains(t, string(script.clerk().Get("/cases/"+meals.Number+"/archive").Must().Body),
			script.c.Number+" 居家养老")
		for _, c := range []*sim.Case{script.c, meals} {
			script.clerk().Post("/cases/"+c.Number+"/forecast", sim.Object{}).Must()
		}
		require.True(t, script.c.Open())
	})
}

func TestLotsEndWithTheirProject(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(sim.Object{"lots": twoLots()})
		_, lots := s.lots()
		firm := signIn(s.w, s.w.Suppliers()[0])
		r := firm.PostForm("//gys/cg/"+s.c.Number+"/letter", url.Values{"about": {"outcome"}, "points": {"有误。"}})
		require.Contains(t, string(r.Body), "请打开那个采购包")
		challenge := s.challengeOnPaper("documents")
		s.answer(challenge, "answer", "anew", nil).Must()
		require.True(t, lots[0].At("again") && lots[1].At("again"), "the ruling reaches every lot")
		require.False(t, s.c.At("change"))
		s.withdraw(s.c).Must()
		for _, lot := range lots {
			require.Equal(t, procedure.Terminated, lot.Case.State)
		}
	})
}

// signYear signs a contract of one part, registers it, and returns the path of its entries.
func (s *scriptedTender) signYear(c *sim.Case, price int64, number string) (entries string) {
	s.answer(c, "signed", "submit", sim.Object{"parts": []sim.Object{{"day": c.Form()["until"], "price": price}}}).
		Must()
	s.answer(c, "contract_notice", "publish", nil).Must()
	s.answer(c, "contract_filing", "submit", nil).Must()
	announced := s.openData(c).last(c.Number)
	require.Contains(s, announced.Tag, "contract")

	sim.RequireWords(
		s.T,
		announced.Contracts.String(),
		fmt.Sprintf(`"amount":%d.00`, price/100),
		`"status":"active"`,
		"contractNotice",
		`"dateSigned":"`+s.w.Today().String(),
	)

	entries = entriesOf(s.registerContract(sim.Object{"number": number, "pay_within": 30}))
	var before, after []struct{ ID string }
	continued := s.openData(c).last(c.Number)
	require.NoError(s,
		errors.Join(json.Unmarshal(announced.Contracts, &before), json.Unmarshal(continued.Contracts, &after)))
	require.Equal(s, before, after, "the register continues the contract of the notice")

	sim.RequireWords(s.T, continued.Contracts.String(), number, `"status":"scheduled"`)
	return entries
}

// renewal answers the question when it comes, and returns the case of the next year.
func (s *scriptedTender) renewal(c *sim.Case) *sim.Case {
	until, err := calendar.ParseDate(c.Form()["until"].(string))
	require.NoError(s, err)
	s.w.Advance(until.AddDays(-61).Start().Add(9 * time.Hour))
	require.False(s, c.At("renewal_appraisal"))
	s.answer(c, "renewal_appraisal", "agree", nil).Must()
	next := s.w.Cases[len(s.w.Cases)-1]
	require.Equal(s, until.AddDays(1).String(), next.Form()["from"])
	s.refused(s.answer(next, "renewal_terms", "submit", sim.Object{"from": until.String()}), "purchase.renewal_term")
	s.refused(s.answer(next, "renewal_terms", "submit", sim.Object{"until": until.AddDays(400).String()}),
		"purchase.renewal_term")
	s.answer(next, "renewal_terms", "submit", sim.Object{"budget_line": "下一年度的居家养老"}).Must()
	s.answer(next, "renewal_funding", "accept", nil).Must()
	return next
}

func TestRenewalYearByYear(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(sim.Object{"renewals": 2, "steady": true, "deposit": 0})
		s.awardTo(s.c, 900_000_00)
		s.signYear(s.c, 900_000_00, "HT-1")
		second := s.renewal(s.c)
		s.clerk().Post("/cases/"+second.Number+"/forecast", sim.Object{}).Must()
		s.refused(s.answer(second, "signed", "submit", sim.Object{
			"parts": []sim.Object{{"day": second.Form()["until"], "price": 900_000_01}},
		}), "purchase.renewal_price")
		s.refused(s.answer(second, "signed", "submit", sim.Object{
			"contract_no": "ht-1",
			"parts":       []sim.Object{{"day": second.Form()["until"], "price": 880_000_00}},
		}), "purchase.contract_no")
		require.NotContains(t, s.openData(s.c).last(s.c.Number).Contracts.String(), "renewalProcess",
			"the renewal is not public yet")
		entries := s.signYear(second, 880_000_00, "HT-2")
		first, renewed := s.openData(s.c).last(s.c.Number), s.openData(second).last(second.Number)
		sim.RequireWords(t, first.Tender.String(), "最多续签 2 次")
		sim.RequireWords(t, first.Contracts.String(), "renewalProcess", renewed.OCID)
		sim.RequireWords(t, renewed.RelatedProcesses.String(), `"prior"`, first.OCID)
		sim.RequireWords(t, renewed.Tender.String(), `"procurementMethod":"direct"`, "原合同的采购方式是竞争性磋商")
		s.paper(second, "contract", "", "项目编号 "+s.c.Number, "第 2 年的续签合同", "合同金额 880,000.00 元")
		s.refused(s.withdraw(second), "case.sealed")
		notice := sim.EventsOf[procedure.Posted](second, procedure.NoticePosted)[0]
		sim.RequireWords(t, notice.Value.Text+notice.Note, "示例-甲", "880,000.00", s.c.Number+" 成交以后第 2 年")

		// The third year is not signed when the second ends early.
		third := s.renewal(second)
		require.True(t, strings.HasSuffix(third.Case.Title, "居家养老（第 3 年续签）"))
		s.clerk().Post(entries, sim.Object{
			"termination": sim.Object{"ground": "refusal", "day": s.w.Today().String(), "why": "来函停业"},
		}).Must()
		s.refused(s.answer(third, "signed", "submit", sim.Object{
			"parts": []sim.Object{{"day": third.Form()["until"], "price": 900_000_00}},
		}), "purchase.renewal")
		s.answer(second, "termination", "submit", sim.Object{}).Must()
		require.Contains(t, third.Case.Result, "已经提前解除，不再续签")
	})
}
