package definitions

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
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

func TestAPaidClaimKeepsItsInvoice(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, filer := publishBound(w, "expenses"), appointMember(w, w.Communities[0].Code)
		form := claimOf(filer, w, fullInvoice)
		form["heading"] = "办公经费"
		c := sim.MustFile(filer, kind, form)
		for !c.At("pay") {
			sim.AgreeAt(c, c.OpenTasks()[0].Stage)
		}
		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{Attach: true}).Must()
		_, refusal := w.File(filer, kind, form)
		require.True(t, refusal.Says("invoice.twice"))
	})
}
