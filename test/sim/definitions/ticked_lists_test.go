package definitions

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/ticked"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
	"gongzhi/server/caseapi"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
)

// elders is a community in which the old apply for their allowance.
type elders struct {
	*sim.World
	kind     procedure.Kind
	director *sim.Actor
}

func newElders(w *sim.World) elders {
	kind := publishBound(w, "allowance")
	return elders{w, kind, sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)}
}

func (e elders) file(name string, age int) *sim.Case {
	return sim.MustFile(e.director, e.kind, sim.Object{
		"elder":     name,
		"community": e.Communities[0].Code,
		"card":      identity.NewCard("990101", e.Today().AddMonths(-age*12-3), 1),
		"phone":     "13900000000",
		"bank":      "示例银行",
		"account":   "0622 2000 0000 0000 0" + strconv.Itoa(age),
		"papers":    []string{e.director.Attach()},
	})
}

func (e elders) display(name string, age int) *sim.Case {
	c := e.file(name, age)
	sim.SendAnswer(c, "verify", procedure.Submit, sim.Reply{}).Must()
	return c
}

func choose(all ...*sim.Case) sim.Object {
	return sim.Object{"cases": slicex.Map(all, func(c *sim.Case) string { return c.Number })}
}

// payoutList is an exported 发放表.
type payoutList struct {
	// rows are by the column 办件编号: a case's due row, or else its last paid one. 合计 is the first total of any rows.
	rows    map[string]map[string]string
	totals  map[string]string // by sheet
	leftOut map[string]string
}

func readPayoutList(t *testing.T, by *sim.Actor, all ...*sim.Case) payoutList {
	book := filetest.OpenWorkbook(t, by.Post("/documents/payout-list.xlsx", choose(all...)).Must().Body)
	list := payoutList{rows: map[string]map[string]string{}, totals: map[string]string{}, leftOut: map[string]string{}}
	require.Equal(t, "待发放", book.GetSheetName(0), "the bank is given the first sheet")
	for _, sheet := range []string{"已退票", "已发放", "待发放"} {
		if !slices.Contains(book.GetSheetList(), sheet) {
			continue
		}
		rows := filetest.Rows(t, book, sheet)
		if len(rows) == 2 && len(list.totals) > 0 { // only its headings and its total
			continue
		}
		for _, cells := range rows[1:] {
			list.rows[cells[1]] = map[string]string{}
			for i, cell := range cells {
				list.rows[cells[1]][rows[0][i]] = cell
			}
		}
		list.totals[sheet] = list.rows["合计"]["金额（元）"]
	}
	if slices.Contains(book.GetSheetList(), "未列入") {
		for _, cells := range filetest.Rows(t, book, "未列入")[1:] {
			list.leftOut[cells[0]] = cells[2]
		}
	}
	return list
}

func (l payoutList) fen(t *testing.T, row string) int {
	yuan, err := strconv.ParseFloat(l.rows[row]["金额（元）"], 64)
	require.NoError(t, err, row)
	return int(math.Round(yuan * 100))
}

// recountLastPayment returns the sum and the day of a case's last payment, from its events read as plain JSON.
func recountLastPayment(t *testing.T, c *sim.Case) (fen int, day string) {
	var form struct{ Amount int }
	for _, e := range c.Events {
		var data struct {
			Answer string
		}
		require.NoError(t, json.Unmarshal(e.Data, &data))
		if len(e.Fields) > 0 {
			require.NoError(t, json.Unmarshal(e.Fields, &form))
		}
		if e.Type == procedure.TaskAnswered && data.Answer == "paid" {
			fen, day = form.Amount, calendar.DateOf(e.At).String()
		}
	}
	return fen, day
}

func TestOnePosterHasTheNoticesOfTheTickedCases(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		e := newElders(w)
		first, second := e.display("丁一", 81), e.display("于<b>二", 86)
		early := e.file("王三", 82)
		withdrawn := e.display("刘四", 83)
		beginChange(withdrawn, e.director, "gone").Must()
		sim.SendAnswer(withdrawn, "gone", "lapsed", sim.Reply{By: e.director, Opinion: "已去世"}).Must()
		all := choose(first, second, early, withdrawn, first)

		var list caseapi.NoticeList
		e.director.Post("/documents/notice-list", all).Into(&list)
		require.Equal(t, []string{early.Number, withdrawn.Number},
			slicex.Map(list.LeftOut, func(l ticked.LeftOut) string { return l.Case }))
		require.Equal(t, 2, strings.Count(list.HTML, "data:image/png"), "each notice has its own code for objections")
		require.NotContains(t, list.HTML, "<b>二")
		papers := w.Auditor.Get("/deeds?kind=" + string(record.AuditReading)).Must()
		require.Equal(t, 2, strings.Count(string(papers.Body), cases.TakesPapers), "each case on the poster counts")

		text := documenttest.TextOf(t, e.director.Post("/documents/notice-list.docx", all).Must().Body)
		for _, c := range []*sim.Case{first, second} {
			var detail cases.CaseDetail
			e.director.Get("/cases/" + c.Number).Into(&detail)
			sim.RequireWords(t, text, "高龄津贴公示名单", detail.Notices[0].Signed)
		}
		community := "东关街道新华社区"
		sim.RequireWords(t, text, "1 | "+community+" | 丁一 | 100.00 元\n2 | "+community+" | 于<b>二 | 200.00 元\n")
		require.Equal(t, 1, strings.Count(text, "申请高龄津贴"))
		require.Equal(t, 1, strings.Count(text, "如有异议"))
		require.Regexp(t, "^办件已结束（.+）$", list.LeftOut[1].Reason)
		for _, secret := range []string{"王三", "刘四", "990101", "0622 2"} {
			require.NotContains(t, text, secret)
		}

		stranger := w.Actor(w.Communities[1].Code, procedure.CommunityDirector)
		list = caseapi.NoticeList{}
		stranger.Post("/documents/notice-list", choose(first)).Into(&list)
		require.Empty(t, list.HTML)
		require.Empty(t, list.LeftOut[0].Title)
		require.True(t, stranger.Post("/documents/notice-list.docx", choose(first)).Says("document.not_yet"))

		many := sim.Object{"cases": slices.Repeat([]string{first.Number}, ticked.MaxCases+1)}
		require.True(t, e.director.Post("/documents/notice-list", many).Says("list.many"))

		var cards []caseapi.ProcedureCard
		e.director.Get("/procedures").Into(&cards)
		for _, card := range cards {
			require.Equal(t, card.Kind == e.kind, card.NoticeList && card.PayoutList, card.Kind)
		}
	})
}

func TestAPosterHasTheLatestNotice(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, false)
		r.propose(t, r.clerk)
		var list caseapi.NoticeList
		r.clerk.Post("/documents/notice-list", choose(r.Case)).Into(&list)
		require.Contains(t, list.HTML, "拟给予")
		require.NotContains(t, list.HTML, "data:image/png", "the period for objections is over")

		sim.AgreeAt(r.Case, "small")
		r.clerk.Post("/documents/notice-list", choose(r.Case)).Into(&list)
		sim.RequireWords(t, list.HTML, "临时救助确认决定公布名单", "确认给予")
		require.NotContains(t, list.HTML, "公示期")
	})
}

func TestThePayoutListEqualsARecountOfTheEvents(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		e := newElders(w)
		first, second := e.display("丁一", 84), e.display("=于二", 90)
		early := e.display("王三", 82)
		passDisplay(w)
		sim.AgreeAt(first, "examine", "grant")
		sim.AgreeAt(second, "examine", "grant")
		payer := w.Actor(sim.OpenTask(first, "first_pay").Holder.Unit, procedure.DepartmentClerk)

		list := readPayoutList(t, payer, first, second, early)
		require.Equal(t, map[string]string{
			"序号":    "2",
			"办件编号":  second.Number,
			"收款人":   "=于二",
			"身份证号码": fmt.Sprint(second.Form()["card"]),
			"开户银行":  "示例银行",
			"账号":    "0622200000000000090",
			"金额（元）": "200",
			"用途":    sim.OpenTask(second, "first_pay").Title,
			"状态":    "待发放",
		}, list.rows[second.Number])
		require.Equal(t, 300_00, list.fen(t, "合计"))
		require.NotContains(t, list.rows, early.Number)
		require.Contains(t, list.leftOut, early.Number)

		var log record.Page[record.AuditEntry]
		w.Auditor.Get("/deeds?kind=" + string(record.AuditExport)).Into(&log)
		require.Len(t, log.Items, 1)
		require.Equal(t, first.Number+"、"+second.Number, log.Items[0].Changes[0].After)

		head := w.Actor(w.StreetOf(w.Communities[0].Code), procedure.StreetHead)
		row := readPayoutList(t, head, first).rows[first.Number]
		require.Equal(t, []string{"丁一", "（无权查看）", "（无权查看）"}, []string{row["收款人"], row["身份证号码"], row["账号"]})
		require.Equal(t, "（无权查看）", row["开户银行"])
		stranger := w.Actor(w.Communities[1].Code, procedure.CommunityDirector)
		require.NotContains(t, readPayoutList(t, stranger, first).rows, first.Number)

		total := 0 // of all years
		requireRecount := func(when string, paid ...*sim.Case) {
			list := readPayoutList(t, payer, paid...)
			for _, c := range paid {
				fen, day := recountLastPayment(t, c)
				require.Equal(t, fen, list.fen(t, c.Number), when)
				require.Equal(t, day, list.rows[c.Number]["发放日期"], when)
				total += fen
			}
			require.Equal(t, total, list.fen(t, "合计"), when)
		}

		sim.SendAnswer(first, "first_pay", "paid", sim.Reply{}).Must()
		list = readPayoutList(t, payer, first, second)
		require.Equal(t, map[string]string{"待发放": "200", "已发放": "100"}, list.totals)
		sim.SendAnswer(second, "first_pay", "paid", sim.Reply{}).Must()
		requireRecount("after the first payment", first, second)

		w.Advance(w.Now().AddDate(0, 0, 1))
		beginChange(second, e.director, "moved").Must()
		reportAccount(second, e.director, "62220002").Must()
		sim.SendAnswer(second, "rebank", "changed", sim.Reply{}).Must()
		list = readPayoutList(t, payer, first, second)
		sim.RequireWords(t, list.rows[second.Number]["备注"], "付款后账号于")
		require.Empty(t, list.rows[first.Number]["备注"])

		w.Advance(w.Now().AddDate(1, 0, 2))
		sim.SendAnswer(first, "alive", "same", sim.Reply{Form: sim.Object{"age": 85}}).Must()
		sim.SendAnswer(second, "alive", "same", sim.Reply{Form: sim.Object{"age": 91}}).Must()

		list = readPayoutList(t, payer, first, second)
		require.Equal(t, 400_00, list.fen(t, "合计"), "this year's sum alone")
		require.Equal(t, "62220002", list.rows[second.Number]["账号"])

		sim.SendAnswer(first, "yearly_pay", "paid", sim.Reply{}).Must()
		sim.SendAnswer(second, "yearly_pay", "paid", sim.Reply{}).Must()
		requireRecount("after the second payment", first, second)
	})
}
