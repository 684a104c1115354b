package definitions

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

const fullInvoice = "26332000000123456789"

// claimOf returns the form of a claim with a receipt of 300 yuan for each number.
func claimOf(filer *sim.Actor, w *sim.World, numbers ...string) sim.Object {
	var receipts []sim.Object
	for _, number := range numbers {
		row := sim.Object{"day": w.Today().String(), "item": "纸", "number": number, "amount": 300_00}
		receipts = append(receipts, row)
	}
	return sim.Object{
		"purpose":  "办公用品",
		"payee":    "丁一",
		"bank":     "示例银行",
		"account":  "62220001",
		"vouchers": []string{filer.Attach()},
		"receipts": receipts,
	}
}

// warningsOf returns the warnings on a case's application, as a reader gets them.
func warningsOf(c *sim.Case, reader *sim.Actor) string {
	var page struct {
		Filing struct{ Warnings json.RawMessage }
	}
	reader.Get("/cases/" + c.Number).Must().Into(&page)
	return string(page.Filing.Warnings)
}

func TestAnInvoiceIsClaimedOnceInADistrict(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		ofCommunity, ofStreet := publishBound(w, "expenses"), publishBound(w, "claim")
		worker, clerk := appointMember(w, w.Communities[0].Code), appointMember(w, w.Streets[1].Code)
		form := claimOf(worker, w, fullInvoice, "0012")
		form["heading"] = "办公经费"
		rivalForm := claimOf(clerk, w, fullInvoice)
		var rival *sim.Response
		w.Engine.OnStart = func() error { // the first claim is stored, and has no case yet
			w.Engine.OnStart = nil
			defer w.SetClockAhead(0)()
			rival = clerk.Post("/cases", sim.Object{"kind": ofStreet, "form": rivalForm})
			return nil
		}
		first := sim.MustFile(worker, ofCommunity, form)
		require.True(t, rival.Says("invoice.twice"))

		_, refusal := w.File(worker, ofCommunity, form)
		require.True(t, refusal.Says("invoice.twice") && refusal.Mentions(first.Number))
		_, refusal = w.File(clerk, ofStreet, claimOf(clerk, w, "２６３３ 2000-0001 2345 6789"))
		require.True(t, refusal.Says("invoice.twice") && !refusal.Mentions(first.Number))
		_, refusal = w.File(clerk, ofStreet, claimOf(clerk, w, "26332000000000000001", "2633 2000000000000001"))
		require.True(t, refusal.Says("invoice.twice"))

		second := sim.MustFile(clerk, ofStreet, claimOf(clerk, w, "0012"))
		require.Contains(t, warningsOf(second, w.Auditor), first.Number)
		require.Contains(t, warningsOf(second, clerk), "invoice.repeated")
		require.False(t, clerk.Get("/cases/"+second.Number).Mentions(first.Number))

		taken := sim.Object{"receipts": claimOf(clerk, w, fullInvoice)["receipts"]}
		require.True(t, sim.Correct(second, clerk, taken).Says("invoice.twice"))
		sim.SendAnswer(second, second.OpenTasks()[0].Stage, "more", sim.Reply{Opinion: "请核对票据"}).Must()
		resubmit := func() *sim.Response {
			reply := sim.Reply{By: clerk, Form: sim.WholeForm(second, taken)}
			return sim.SendAnswer(second, second.OpenTasks()[0].Stage, procedure.Submit, reply)
		}
		require.True(t, resubmit().Says("invoice.twice"))

		sim.CorrectAndConfirm(first, sim.Object{"receipts": claimOf(worker, w, "26332000000123456780")["receipts"]})
		resubmit().Must()
		sim.SendAnswer(second, second.OpenTasks()[0].Stage, procedure.Object, sim.Reply{Opinion: "不予报销"}).Must()
		sim.MustFile(clerk, ofStreet, claimOf(clerk, w, fullInvoice))
	})
}

// fileExpenses files a community's claim with a receipt of 300 yuan for each number.
func fileExpenses(filer *sim.Actor, kind procedure.Kind, numbers ...string) *sim.Case {
	form := claimOf(filer, filer.W, numbers...)
	form["heading"] = "办公经费"
	return sim.MustFile(filer, kind, form)
}

func approveClaim(c *sim.Case) {
	for !c.At("pay") {
		sim.AgreeAt(c, c.OpenTasks()[0].Stage)
	}
}

func payClaim(c *sim.Case) { sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{Attach: true}).Must() }

// countRepeats returns how many warnings of a repeated invoice the first open task shows to its holder.
func countRepeats(t *testing.T, c *sim.Case) int {
	holder, row := batchRow(t, c, c.OpenTasks()[0].Stage)
	var detail cases.CaseDetail
	holder.Get("/cases/" + c.Number).Into(&detail)
	task, _ := slicex.Find(detail.Tasks, func(task cases.TaskView) bool { return task.ID == row.Task.ID })

	found := slicex.Filter(task.Brief.Findings, func(f procedure.Finding) bool { return f.Code == "invoice.repeated" })
	assert.Equal(t, len(found) > 0, row.Batch.Singly != "", "only a warned task is answered singly")
	return len(found)
}

func TestAReceiptIsJudgedAnewAtEachApprovalAndAtItsPayment(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, filer := publishBound(w, "expenses"), appointMember(w, w.Communities[0].Code)
		first, second := fileExpenses(filer, kind, "0012"), fileExpenses(filer, kind, "0012")
		assert.Equal(t, []int{1, 1}, []int{countRepeats(t, first), countRepeats(t, second)})

		approveClaim(first)
		payer, _ := batchRow(t, first, "pay")
		assert.Equal(t, 1, countRepeats(t, first))
		assert.Contains(t, readPayoutList(t, payer, first).leftOut, first.Number)
		payClaim(first)
		doubts := w.ReadPage(first.Number).Warnings
		codes := slicex.Map(doubts, func(d cases.AnswerDoubt) string { return d.Code })
		assert.Equal(t, []string{"invoice.repeated"}, codes)

		third, fourth := fileExpenses(filer, kind, "0013"), fileExpenses(filer, kind, "0013")
		sim.SendAnswer(third, third.OpenTasks()[0].Stage, procedure.Object, sim.Reply{Opinion: "不予报销"}).Must()
		assert.Zero(t, countRepeats(t, fourth))

		assert.Equal(t, 1, countRepeats(t, fileExpenses(filer, kind, "0001", "0001")), "two shops, one number")
	})
}

func TestAPaidClaimKeepsItsInvoice(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const mistyped, corrected = "26332000000123456781", "26332000000123456782"
		kind, filer := publishBound(w, "expenses"), appointMember(w, w.Communities[0].Code)
		c := fileExpenses(filer, kind, mistyped)
		sim.CorrectAndConfirm(c, sim.Object{"receipts": claimOf(filer, w, fullInvoice)["receipts"]})
		w.Advance(w.Now().Add(time.Minute))
		approveClaim(c)
		payClaim(c)
		again := claimOf(filer, w, fullInvoice)
		again["heading"] = "办公经费"
		_, refusal := w.File(filer, kind, again)
		require.True(t, refusal.Says("invoice.twice"))

		sim.CorrectAndConfirm(c, sim.Object{"receipts": claimOf(filer, w, corrected)["receipts"]})
		require.Contains(t, warningsOf(fileExpenses(filer, kind, fullInvoice), filer), c.Number)
		require.NotContains(t, warningsOf(fileExpenses(filer, kind, mistyped), filer), c.Number)
	})
}

func TestTheHeadConfirmsAPaidClaimThatIsCorrectedIntoHisTier(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, filer := publishBound(w, "expenses"), appointMember(w, w.Communities[0].Code)
		receipts := claimOf(filer, w, "无")["receipts"].([]sim.Object)
		receipts[0]["amount"] = 3000_00
		raised := sim.Object{"receipts": receipts}
		filePaid := func() *sim.Case {
			c := fileExpenses(filer, kind, "无")
			approveClaim(c)
			payClaim(c)
			return c
		}
		require.True(t, sim.Correct(filePaid(), filer, raised).Says("correction.final"), "a ticked payment is final")

		publishChange(t, w, kind, func(d *flow.Definition) { // as in earlier formats, only the answer's code pays
			d.Stage("pay").Payment = nil
			d.Stage("pay").Answers[0].Pays = false
		})
		c := filePaid()
		preview := sim.CorrectAtOnce(c, filer, raised)
		head, _ := slicex.Find(preview.Confirmers, func(c procedure.Confirmer) bool {
			return c.Holder.Role == procedure.StreetHead
		})
		require.Contains(t, head.Why, "本应经「主要领导审批」")

		sim.ConfirmCorrection(c)
		require.Equal(t, "correction.omitted_stage", w.ReadPage(c.Number).Warnings[0].Code)
	})
}
