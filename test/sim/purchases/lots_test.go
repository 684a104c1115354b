package purchases

import (
	"fmt"
	"maps"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/publicfiles"
	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

func twoLots() []sim.Object {
	return []sim.Object{
		{"title": "助餐", "need": "每日送餐", "budget": 700_000_00, "ceiling": 680_000_00},
		{"title": "助浴", "need": "每周助浴", "budget": 260_000_00},
	}
}

func (s *ScriptedTender) lots() (rows []tenders.PurchaseLot, own []*sim.Case) {
	s.Clerk().Get("/cases/" + s.C.Number + "/lots").Into(&rows)
	for _, row := range rows {
		own = append(own, s.W.Case(row.Case))
	}
	return rows, own
}

// evaluate opens and scores three offers on paper, of which the first wins. Its offer may have further fields.
func (s *ScriptedTender) evaluate(c *sim.Case, price int64, winner sim.Object) {
	var bidders, offers []sim.Object
	for i, name := range []string{"示例-甲", "示例-乙", "示例-丙"} {
		bidders = append(bidders, sim.Object{"name": name, "price": price + int64(i*i)*100_00, "passed": true})
		offers = append(offers, sim.Object{"name": name, "price": price + int64(i*i)*100_00})
	}
	bidders[0]["code"] = ScriptedFirms[0].Code
	maps.Copy(offers[0], winner)
	s.Answer(c, "open", "submit", sim.Object{"bidders": bidders}).Must()
	s.Answer(c, "report", "submit", withSheets(sim.Object{"offers": offers, "judges": threeJudges}, 66)).Must()
}

func (s *ScriptedTender) awardTo(c *sim.Case, price int64) {
	s.evaluate(c, price, nil)
	s.award(c)
}

func (s *ScriptedTender) withdraw(c *sim.Case) *sim.Response {
	defer s.W.Observe()
	return c.Act(s.Clerk(), sim.Object{"action": "withdraw", "opinion": "任务取消。"})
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

func (s *ScriptedTender) challengeOnPaper(about string) *sim.Case {
	return sim.MustFile(s.Clerk(), "purchase-challenge", paperChallenge(s.C, about))
}

func TestAWithdrawnDocumentLeavesThePagesOfAllLots(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.announce(sim.Object{"lots": twoLots()})
		_, lots := script.lots()
		path := "/cases/" + script.C.Number + "/public-files"
		var files, copies []publicfiles.PublishedFile
		script.Clerk().Get(path).Into(&files)
		script.Clerk().Get("/cases/" + lots[1].Number + "/public-files").Into(&copies)
		visitor, page := script.W.Stranger("visitor"), "//gys/cg/"+lots[1].Number
		download := func(id string) *sim.Response { return visitor.Get(page + "/papers/" + id) }
		require.Equal(t, "no-store", download(copies[0].File.ID).Must().Header.Get("Cache-Control"))

		script.Clerk().Post(path+"/withdrawal", sim.Object{"file": files[0].File.ID, "reason": "传错了"}).Must()
		require.False(t, download(copies[0].File.ID).OK())
		require.Contains(t, string(visitor.Get(page).Body), "一份文件已于")

		right := script.Clerk().Attach()
		script.Clerk().Post(path+"/replacement", sim.Object{"file": files[0].File.ID, "files": []string{right}}).Must()
		download(right).Must()
	})
}

func TestLotsGoOnByThemselves(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.announce(sim.Object{"lots": twoLots()})
		_, lots := script.lots()
		require.Len(t, lots, 2)
		meals, baths := lots[0], lots[1]
		require.Equal(t, "居家养老（第 2 包：助浴）", baths.Case.Title)
		require.EqualValues(t, 2_600_00, baths.Form()["deposit"])
		notices := sim.EventsOf[procedure.Posted](script.C, procedure.NoticePosted)
		require.Contains(t, notices[len(notices)-1].Note, "第 1 包：助餐；预算 700,000.00 元；最高限价 680,000.00 元；保证金 7,000.00 元")
		visitor := script.W.Stranger("visitor")
		page := func(path string) string { return string(visitor.Get("//gys" + path).Must().Body) }
		require.Contains(t, page(""), "2 个采购包")
		require.NotContains(t, page(""), "第 1 包：助餐）")
		require.Contains(t, page("/cg/"+script.C.Number), `href="/gys/cg/`+baths.Number)
		require.Contains(t, page("/cg/"+baths.Number), "/papers/", "a lot has the documents")

		// A correction of the project reaches both lots, and leaves what one has corrected for itself.
		later := sim.AddWorkingDays(script.W.Today(), 18).String()
		script.Answer(baths, "change", "publish", sim.Object{"change": "本包的样品改为两份。", "open": later}).
			Must()
		script.Answer(script.C, "change", "publish", sim.Object{
			"change": "回访每月两次。",
			"open":   sim.AddWorkingDays(script.W.Today(), 16).String(),
		}).Must()
		require.False(t, script.C.At("lots_retry"))
		require.Equal(t, script.C.Form()["open"], meals.Form()["open"])
		require.Equal(t, later, baths.Form()["open"])
		require.Equal(t, "回访每月两次。", baths.Form()["change"])

		// A challenge of the documents holds the signing of each lot.
		challenge := script.challengeOnPaper("documents")
		sim.RequireWords(t,
			script.openData(script.C).last(script.C.Number).Tender.String(),
			`"amount":940000.00`,
			"回访每月两次。",
			"截止和开启时间现为",
			"第 2 包\\n更正内容：本包的样品改为两份。",
			`"awardCriteria":"ratedCriteria"`,
			"/gys/cg/"+script.C.Number,
			"/gys/cg/"+baths.Number,
		)
		require.NotContains(t, script.openData(script.C).last(script.C.Number).Tender.String(), "enderers")
		script.awardTo(meals, 650_000_00)
		script.Refused(script.withdraw(script.C), "case.sealed")
		require.NotNil(t, meals.Waiting("remedy"))
		script.Answer(challenge, "answer", "object", nil).Must()
		require.Nil(t, meals.Waiting("remedy"))
		_, r := script.W.File(script.Clerk(), "purchase-challenge", paperChallenge(script.C, "outcome"))
		script.Refused(r, "remedy.lot")
		require.Contains(t, string(r.Body), meals.Number)

		// The small lot fails, and is bought anew by the method of the whole.
		script.Answer(baths, "open", "submit", sim.Object{"bidders": []sim.Object{}}).Must()
		script.Answer(baths, "bond_losers", "submit", nil).Must()
		again := sim.Object{"start": script.W.Today().AddDays(1).String(), "channel": "below_limit"}
		require.False(t, script.Answer(baths, "again", "submit", again).OK())
		again["channel"] = "talks"
		script.Answer(baths, "again", "submit", again).Must()
		script.Task(baths, "start")
		closing := sim.AddWorkingDays(script.W.Today(), 10)
		script.Answer(baths, "start", "publish", sim.Object{"open": closing.String()}).Must()
		require.Contains(t, page(""), "第 2 包：助浴）")
		script.Answer(baths, "open", "submit", sim.Object{
			"bidders": []sim.Object{
				{"name": "示例-甲", "passed": true},
				{"name": "示例-乙", "passed": true},
				{"name": "示例-丙", "passed": true},
			},
		}).Must()
		proposed := (&sim.Turn{
			Task: script.Task(baths, "report"),
			By:   script.Clerk(),
			Form: baths.Form(),
		}).Precheck().Proposed
		require.Len(t, proposed["judges"], len(threeJudges))
		script.withdraw(baths).Must()

		data := script.openData(meals)
		whole, retry := data.last(script.C.Number), data.last(baths.Number+"-r2")
		require.Equal(t, "planningUpdate tender tenderAmendment tenderAmendment award tenderUpdate",
			strings.Join(data.tags(script.C.Number)[1:], " "))
		sim.RequireWords(t, whole.Tender.String(), `"numberOfTenderers":3`, "示例-丙",
			`"status":"complete","title":"助餐","value":{"amount":680000.00`, `"status":"unsuccessful","title":"助浴"`)
		sim.RequireWords(t, whole.Awards.String(), `"relatedLots":["1"]`, `"amount":650000.00`, "/gys/cg/"+meals.Number)
		sim.RequireWords(t, retry.Tender.String(), `"status":"cancelled"`)
		sim.RequireWords(t, retry.RelatedProcesses.String(), "unsuccessfulProcess", whole.OCID)

		rows, _ := script.lots()
		require.Equal(t, "已成交", rows[0].Status)
		require.Equal(t, "示例-甲", rows[0].Winner)
		require.Equal(t, int64(650_000_00), rows[0].Price)
		require.Empty(t, rows[1].Winner)
		script.paper(script.C, "solicitation", "&id=1-1", "磋商文件", "第 2 包")
		script.paper(meals, "award_letter", "", "（第 1 包：", "项目编号 "+script.C.Number)
		require.Contains(t, string(script.Clerk().Get("/cases/"+meals.Number+"/archive").Must().Body),
			script.C.Number+" 居家养老")
		for _, c := range []*sim.Case{script.C, meals} {
			script.Clerk().Post("/cases/"+c.Number+"/forecast", sim.Object{}).Must()
		}
		require.True(t, script.C.Open())
	})
}

func TestLotsEndWithTheirProject(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"lots": twoLots()})
		_, lots := s.lots()
		firm := signIn(s.W, s.W.Suppliers()[0])
		r := firm.PostForm("//gys/cg/"+s.C.Number+"/letter", url.Values{"about": {"outcome"}, "points": {"有误。"}})
		require.Contains(t, string(r.Body), "请在相应采购包")
		challenge := s.challengeOnPaper("documents")
		s.Answer(challenge, "answer", "anew", nil).Must()
		require.True(t, lots[0].At("again") && lots[1].At("again"), "the ruling reaches every lot")
		require.False(t, s.C.At("change"))
		s.withdraw(s.C).Must()
		for _, lot := range lots {
			require.Equal(t, procedure.Terminated, lot.Case.State)
		}
	})
}

// signYear signs a contract of one part, publishes it, and returns the path of its entries.
func (s *ScriptedTender) signYear(c *sim.Case, price int64, number string) (entries string) {
	s.Answer(c, "signed", "submit", sim.Object{
		"contract_no": number,
		"parts":       []sim.Object{{"day": c.Form()["until"], "price": price}},
	}).Must()
	s.Answer(c, "contract_notice", "publish", nil).Must()
	announced := s.openData(c).last(c.Number)
	require.Regexp(s, `\bcontract\b`, s.openData(c).tags(c.Number))

	sim.RequireWords(
		s.T,
		announced.Contracts.String(),
		fmt.Sprintf(`"amount":%d.00`, price/100),
		`"status":"active"`,
		"contractNotice",
		number,
		`"status":"scheduled"`,
		`"dateSigned":"`+s.W.Today().String(),
	)

	return s.entriesOf(c)
}

// renewal answers the question when it comes, and returns the case of the next year.
func (s *ScriptedTender) renewal(c *sim.Case) *sim.Case {
	until, err := calendar.ParseDate(c.Form()["until"].(string))
	require.NoError(s, err)
	s.W.Advance(until.AddDays(-61).Start().Add(9 * time.Hour))
	require.False(s, c.At("renewal_appraisal"))
	s.Answer(c, "renewal_appraisal", "agree", nil).Must()
	next := s.W.Cases[len(s.W.Cases)-1]
	require.Equal(s, until.AddDays(1).String(), next.Form()["from"])
	s.Refused(s.Answer(next, "renewal_terms", "submit", sim.Object{"from": until.String()}), "purchase.renewal_term")
	s.Refused(s.Answer(next, "renewal_terms", "submit", sim.Object{"until": until.AddDays(400).String()}),
		"purchase.renewal_term")
	s.Answer(next, "renewal_terms", "submit", sim.Object{"budget_line": "下一年度的居家养老"}).Must()
	s.Answer(next, "renewal_funding", "accept", nil).Must()
	return next
}

func TestRenewalYearByYear(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"renewals": 2, "steady": true, "deposit": 0})
		s.awardTo(s.C, 900_000_00)
		s.signYear(s.C, 900_000_00, "HT-1")
		second := s.renewal(s.C)
		s.Clerk().Post("/cases/"+second.Number+"/forecast", sim.Object{}).Must()
		s.Refused(s.Answer(second, "signed", "submit", sim.Object{
			"parts": []sim.Object{{"day": second.Form()["until"], "price": 900_000_01}},
		}), "purchase.renewal_price")
		s.Refused(s.Answer(second, "signed", "submit", sim.Object{
			"contract_no": "ht-1",
			"parts":       []sim.Object{{"day": second.Form()["until"], "price": 880_000_00}},
		}), "purchase.contract_no")
		require.NotContains(t, s.openData(s.C).last(s.C.Number).Contracts.String(), "renewalProcess",
			"the renewal is not public yet")
		entries := s.signYear(second, 880_000_00, "HT-2")
		first, renewed := s.openData(s.C).last(s.C.Number), s.openData(second).last(second.Number)
		sim.RequireWords(t, first.Tender.String(), "最多续签 2 次")
		sim.RequireWords(t, first.Contracts.String(), "renewalProcess", renewed.OCID)
		sim.RequireWords(t, renewed.RelatedProcesses.String(), `"prior"`, first.OCID)
		sim.RequireWords(t, renewed.Tender.String(), `"procurementMethod":"direct"`, "原合同的采购方式为竞争性磋商")
		s.paper(second, "contract", "", "项目编号 "+s.C.Number, "第 2 年的续签合同", "合同金额 880,000.00 元")
		s.Refused(s.withdraw(second), "case.sealed")
		notice := sim.EventsOf[procedure.Posted](second, procedure.NoticePosted)[0]
		sim.RequireWords(t, notice.Value.Text+notice.Note, "示例-甲", "880,000.00", s.C.Number+" 成交后第 2 年")

		// The third year is not signed when the second ends early.
		third := s.renewal(second)
		require.True(t, strings.HasSuffix(third.Case.Title, "居家养老（第 3 年续签）"))
		s.Clerk().Post(entries, sim.Object{
			"termination": sim.Object{"ground": "refusal", "day": s.W.Today().String(), "why": "来函停业"},
		}).Must()
		s.Refused(s.Answer(third, "signed", "submit", sim.Object{
			"parts": []sim.Object{{"day": third.Form()["until"], "price": 900_000_00}},
		}), "purchase.renewal")
		s.Answer(second, "termination", "publish", sim.Object{}).Must()
		require.Contains(t, third.Case.Result, "已提前解除，不再续签")
	})
}
