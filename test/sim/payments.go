package sim

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file has the bank return payments of closed cases, and compares every list of payments with a count of its own.

// Payment is a row of the list of payments.
type Payment struct {
	ID, Case, Contract, State string
	Payee, Bank, Account      string
	Notes                     []string
	Day                       calendar.Date
	Fen                       int64
}

// ListPayments reads all pages of the list of payments. Its totals must be those of its rows.
func (c *Client) ListPayments() []Payment { return c.ListPaymentsIn(calendar.Date{}, calendar.Date{}) }

// ListPaymentsIn is ListPayments for a period. A zero day is no bound.
func (c *Client) ListPaymentsIn(from, to calendar.Date) (all []Payment) {
	query := fmt.Sprintf("/payments?from=%s&to=%s", from, to)
	for path := query + "&limit=7"; ; {
		var page struct {
			Items, Totals []Payment
			Next          string
		}
		c.Get(path).Into(&page)
		all = append(all, page.Items...)
		if page.Next != "" {
			path = query + "&limit=200&after=" + page.Next
			continue
		}

		if totals, rows := sumByState(page.Totals), sumByState(all); !maps.Equal(totals, rows) {
			c.W.Failf("payments.total", "", "the totals are %v, and the rows add up to %v", totals, rows)
		}
		return all
	}
}

// sumByState returns the sums that are not zero.
func sumByState(rows []Payment) map[string]int64 {
	sums := map[string]int64{}
	for _, row := range rows {
		sums[row.State] += row.Fen
	}
	maps.DeleteFunc(sums, func(_ string, fen int64) bool { return fen == 0 })
	return sums
}

// Sheets returns the rows of each sheet of a workbook, with each cell under its heading.
func (r *Response) Sheets() map[string][]map[string]string {
	book, err := excelize.OpenReader(bytes.NewReader(r.Must().Body))
	if err != nil {
		r.W.Fatalf("sim.response", "", "%s: %v", r.Request, err)
	}
	defer book.Close()

	sheets := map[string][]map[string]string{}
	for _, name := range book.GetSheetList() {
		rows, err := book.GetRows(name)
		if err != nil {
			r.W.Fatalf("sim.response", "", "%s: %v", r.Request, err)
		}
		for _, cells := range rows[1:] {
			row := map[string]string{}
			for i, cell := range cells {
				row[rows[0][i]] = cell
			}
			sheets[name] = append(sheets[name], row)
		}
	}
	return sheets
}

// sumCells adds up a column of yuan, in the rows that have a value in another column.
func sumCells(rows []map[string]string, column, where, value string) (fen int64) {
	for _, row := range rows {
		if row[where] == value {
			yuan, _ := strconv.ParseFloat(row[column], 64) // a text instead of a sum makes the total differ
			fen += int64(math.Round(yuan * 100))
		}
	}
	return fen
}

// CheckYearlyTables holds that the table of everything bought has, for each year of some paid rows and for this one,
// their sum. It finds the purchase by a value in a column.
func (w *World) CheckYearlyTables(rule string, paid []Payment, column, value string) {
	years := map[int]int64{w.Today().Year: 0}
	for _, row := range paid {
		years[row.Day.Year] += row.Fen
	}

	for _, year := range slices.Sorted(maps.Keys(years)) {
		rows := w.Auditor.Get(fmt.Sprint("/purchases.xlsx?year=", year)).Sheets()["采购明细"]
		if fen := sumCells(rows, "本年支付（元）", column, value); fen != years[year] {
			w.Failf(rule, value, "the table of %d has %d instead of %d", year, fen, years[year])
		}
	}
}

// returnPayments checks the payments of the cases that have closed since its last call. The bank returns some, and
// those are paid again.
func (w *World) returnPayments() {
	for _, c := range w.Cases {
		if c.Open() || c.isCounted || c.Case.Correction != nil || w.Tape != nil {
			continue
		}
		c.isCounted = true

		paid := c.countPayments()
		if len(paid) == 0 {
			continue
		}
		task := c.TaskByID(Pick(w, slices.Sorted(maps.Keys(paid))))
		payer := w.Actor(w.Successor(task.Holder.Unit), task.Holder.Role)

		var tally []Payment
		for _, fen := range paid {
			tally = append(tally, Payment{State: "paid", Fen: fen})
		}
		c.checkPayments(payer, tally)
		if paid[task.ID] > 0 && w.Chance(70) {
			c.returnAndPayAgain(payer, task, paid[task.ID], tally)
		}
	}
}

// countPayments returns what each task has paid, by the record. A correction changes a paid amount only if the payer
// has typed that, or the procedure is built in. It leaves out admissions, which pay each community a share.
func (c *Case) countPayments() map[string]int64 {
	paid := map[string]int64{}
	for _, t := range c.Tasks {
		amount, pays := c.money().payments[t.Stage]
		if !pays || t.State != record.TaskDone || t.Answer != procedure.Paid || c.Case.Kind == "admission" {
			continue
		}
		isCorrectable := !c.Procedure.Defined || slices.Contains(c.Stage(t.Stage).Asks, amount)
		paid[t.ID] = c.amountOf(t, c.formOfTransfer(t, isCorrectable))
	}
	return paid
}

// formOfTransfer returns the form by which a task has paid, with or without the corrections since then.
func (c *Case) formOfTransfer(t cases.TaskView, isCorrected bool) Object {
	versions := c.listFormVersions()
	due := calendar.DateOf(t.OpenedAt)
	if period := lastDayOfPeriod.FindStringSubmatch(t.Subject); period != nil && t.Stage == "monthly_pay" {
		last, _ := calendar.ParseDate(period[1])
		due = last.AddDays(1)
	}

	// A backdated answer has the form of its day, unless that precedes the task: the case was then written up later.
	answer := c.findAnswerTo(t)
	paid := slices.IndexFunc(versions, func(v formVersion) bool {
		return v.seq > answer || (!t.HappenedOn.Before(due) && v.on.After(t.HappenedOn))
	})
	if paid < 0 {
		paid = len(versions)
	}

	known := paid
	if isCorrected {
		known = len(versions)
	}
	if t.Stage != "monthly_pay" {
		return versions[known-1].form
	}

	adjusted := slices.IndexFunc(versions[:paid], func(v formVersion) bool { return !v.adjustedOn.Before(due) })
	if adjusted < 0 {
		adjusted = paid
	}
	return correctMonth(versions[:known], adjusted)
}

// findAnswerTo returns the number of the event that has last answered a task.
func (c *Case) findAnswerTo(t cases.TaskView) (seq int64) {
	for _, e := range c.Events {
		var a procedure.Answered
		if e.Type == procedure.TaskAnswered {
			c.Decode(e.Data, &a)
		}
		if a.Task == t.ID {
			seq = e.Seq
		}
	}
	return seq
}

// correctMonth returns the form of a 低保 before one of its versions, with the later corrections of its figures.
func correctMonth(versions []formVersion, next int) Object {
	form := maps.Clone(versions[next-1].form)
	for i := next; i < len(versions); i++ {
		isOfMonth := versions[i].since != 0 && versions[i].since < versions[next].seq
		for _, field := range []string{"standard", "household", "verified"} {
			if isOfMonth && isSameValue(form[field], versions[i-1].form[field]) {
				form[field] = versions[i].form[field]
			}
		}
	}

	standard, _ := form["standard"].(float64)
	household, _ := form["household"].([]any)
	income, _ := form["verified"].(float64)
	form["grant"] = max(standard*float64(len(household))-income, 0)
	return form
}

// formVersion is a form, with the event that has brought it.
type formVersion struct {
	form  Object
	seq   int64
	on    calendar.Date
	since int64 // of a correction: the event that has entered the wrong value
	// adjustedOn is set if it has adjusted a 低保: the day of the first attempt at that.
	adjustedOn calendar.Date
}

var lastDayOfPeriod = regexp.MustCompile(`^第 \d+ 期（至 (.+)）$`)

func (c *Case) listFormVersions() []formVersion {
	versions := []formVersion{{form: c.filedForm}}
	var adjustedOn calendar.Date
	var last procedure.Answered // of the stages that adjust a 低保 or check that
	for _, e := range c.Events {
		var a procedure.Answered
		if e.Type == procedure.TaskAnswered {
			c.Decode(e.Data, &a)
		}
		adjusts := c.Case.Kind == TemplateKind("subsistence") && strings.HasSuffix(a.Stage, "adjust")
		if adjusts && last.Answer != "again" {
			adjustedOn = cmp.Or(c.TaskByID(a.Task).HappenedOn, calendar.DateOf(e.At))
		}
		if strings.Contains(a.Stage, "adjust") {
			last = a
		}

		if !c.changesForm(e) {
			continue
		}
		var corrected struct{ Since int64 }
		if e.Type == procedure.CaseCorrected {
			c.Decode(e.Data, &corrected)
		}

		version := formVersion{seq: e.Seq, on: calendar.DateOf(e.At), since: corrected.Since}
		c.Decode(e.Fields, &version.form)
		if adjusts {
			version.adjustedOn = adjustedOn
		}
		versions = append(versions, version)
	}
	return versions
}

// changesForm reports whether the fields of an event are the new form. Other events have fields too, such as the
// columns of a register's row.
func (c *Case) changesForm(e cases.EventView) bool {
	if len(e.Fields) == 0 {
		return false
	}

	var data struct{ Amends any }
	c.Decode(e.Data, &data)
	isEntry := e.Type == procedure.TaskAnswered || e.Type == procedure.CaseCorrected
	return e.Type == procedure.CaseMigrated || (isEntry && data.Amends != nil)
}

// amountOf returns what a paying task pays by a form. A relief pays what its advance has left.
func (c *Case) amountOf(t cases.TaskView, form Object) int64 {
	fen := func(field string) int64 {
		amount, _ := form[field].(float64)
		return int64(amount)
	}

	switch field := c.money().payments[t.Stage]; {
	case c.Case.Kind == TemplateKind("subsistence"):
		return fen("grant")
	case field == "":
		return fen("amount")
	case c.Case.Kind == TemplateKind("relief") && field == "amount":
		return max(fen("amount")-fen("advanced"), 0)
	default:
		return fen(field)
	}
}

// returnAndPayAgain reports the return of the fen that a task has paid. If that is confirmed, it is paid again, in a
// mixed seed after attempts to correct the amount or the payee.
func (c *Case) returnAndPayAgain(payer *Actor, t cases.TaskView, fen int64, tally []Payment) {
	w := c.W
	rowOfTask := func(state string) Payment {
		return slicex.First(payer.ListPayments(), func(p Payment) bool {
			return strings.Contains(p.ID, t.ID+".") && p.State == state
		})
	}

	w.Advance(w.Now().AddDate(0, 0, 1)) // a correction on the day of a return would count for the next transfer
	report := Object{"day": w.Today(), "why": "户名不符", "slip": payer.Attach()}
	reported := payer.Post("/payments/"+rowOfTask("paid").ID+"/return", report)
	if reported.Status == http.StatusForbidden { // this holder of the post must recuse himself
		return
	}
	reported.Must()
	c.reread()
	if c.SettleCorrection(payer, func() bool { return rowOfTask("returned").ID != "" }) != correctionConfirmed {
		c.checkPayments(payer, tally)
		return
	}

	returnedForm := c.Form()
	for n := 0; w.Model.Mixed && n < maxSchemes && isSameValue(returnedForm, c.Form()); n++ {
		c.gainByCorrection()
	}

	again := c.amountOf(t, c.formOfTransfer(t, true))
	tally = append(tally, Payment{State: "paid", Fen: -fen}, Payment{State: "returned", Fen: fen})
	c.checkPayments(payer, append(slices.Clone(tally), Payment{State: "due", Fen: again}))

	transfer := Object{"day": w.Today(), "voucher": fmt.Sprintf("R-%d", w.Requests), "files": []string{payer.Attach()}}
	repeated := payer.Post("/payments/"+rowOfTask("due").ID+"/transfer", transfer)
	if repeated.Says("payment.own_payee") {
		return
	}
	repeated.Must()
	c.reread()
	w.Coverage.Reach(PaidAgain)
	if !isSameValue(returnedForm, c.Form()) {
		w.Coverage.Reach(PaidAgainCorrected)
	}
	c.checkPayments(payer, append(tally, Payment{State: "paid", Fen: again}))
}

// What is counted of the payments that were returned and made again: all, and those with a correction in between.
const (
	PaidAgain          = "payment/again"
	PaidAgainCorrected = "payment/again/corrected"
)

// checkPayments holds that the list of payments and its export have the sums of a tally. So has the 发放表 of a
// designed procedure, and the yearly table of a small purchase.
func (c *Case) checkPayments(by *Actor, tally []Payment) {
	rows := slicex.Filter(by.ListPayments(), func(p Payment) bool { return p.Case == c.Number })
	want := sumByState(tally)
	if got := sumByState(rows); !maps.Equal(got, want) {
		c.Failf("payments.differ", "the list has %v instead of %v", got, want)
	}

	exports := []*Response{by.Get("/payments.xlsx")}
	if c.Procedure.Defined {
		exports = append(exports, by.Post("/documents/payout-list.xlsx", Object{"cases": []string{c.Number}}))
	} else {
		paid := slicex.Filter(rows, func(p Payment) bool { return p.State == "paid" })
		c.W.CheckYearlyTables("payments.yearly", paid, "办件编号", c.Number)
	}

	due := slicex.First(rows, func(p Payment) bool { return p.State == "due" })
	returned := slicex.First(rows, func(p Payment) bool { return p.State == "returned" })
	isUnchanged := due.Payee == returned.Payee && due.Bank == returned.Bank && due.Account == returned.Account
	isBenefit := c.Case.Kind == TemplateKind("allowance") || c.Case.Kind == TemplateKind("subsistence")
	hasStopped := isBenefit && !c.Open() // other cases have closed before the return, which leaves their payment due
	for i, export := range exports {
		if i > 0 && (due.Account == "（未填写）" || isUnchanged || hasStopped) { // it is not for the bank
			delete(want, "due")
		}

		sheets := export.Sheets()
		for state, sheet := range map[string]string{"paid": "已发放", "due": "待发放", "returned": "已退票"} {
			if fen := sumCells(sheets[sheet], "金额（元）", "办件编号", c.Number); fen != want[state] {
				c.Failf("payments.differ", "%s has %d as %s instead of %d", export.Request, fen, state, want[state])
			}
		}
	}
}
