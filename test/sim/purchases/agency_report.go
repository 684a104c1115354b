package purchases

import (
	"fmt"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/test/sim"
)

// agencyTender is a tender that an agency holds on paper, and that the clerk enters from its report.
type agencyTender struct {
	invited, opened calendar.Date
}

// tryReport has the clerk turn to the agency's report, once in a case. He mostly waits for the tender to end and enters
// the report, and sometimes goes on step by step.
func (p *purchaseRun) tryReport(t *sim.Turn) {
	isReport := func(e sim.Payload[procedure.Entered]) bool { return e.Value.Stage == purchase.AgencyReport.Name }
	switch {
	case t.Task.Stage == purchase.AgencyReport.Name:
		p.answerReport(t)
	case !t.Allows(purchase.ByReport):
	case slices.ContainsFunc(sim.EventsOf[procedure.Entered](p.Case, procedure.StageEntered), isReport):
		t.Answer, p.report = procedure.Publish, nil
	default:
		t.Answer, t.Doubtful = purchase.ByReport, false
		if p.W.Chance(75) {
			invited := sim.AddWorkingDays(p.W.Today(), 1)
			p.report = &agencyTender{invited: invited, opened: sim.AddWorkingDays(invited.AddDays(21), 1)}
		}
	}
}

func (p *purchaseRun) answerReport(t *sim.Turn) {
	switch {
	case p.report != nil && !p.W.Today().After(p.report.opened):
		t.Skip = true
	case p.report != nil && p.drawPaperBids():
		p.enterReport(t)
	default:
		t.Answer, p.report = purchase.Unfinished, nil
	}
}

// drawPaperBids decides who has bid at the agency, each with another price and other points. It reports whether there
// are enough suppliers who may bid.
func (p *purchaseRun) drawPaperBids() bool {
	w := p.W
	admitted := slices.DeleteFunc(sim.Shuffled(w, w.Suppliers()), func(s *sim.Supplier) bool {
		return slices.Contains(p.refusers, s) || (p.form.smallOnly() && s.Social())
	})
	n := w.Between(3, 4)
	if p.form.Channel == "sole_source" {
		n = 1
	}
	if len(admitted) < n {
		return false
	}

	p.expected, p.bids = nil, nil
	p.finals = finalRun{}
	for i, s := range admitted[:n] {
		price := p.form.limit() / 1000 * int64(800+40*i+w.Between(0, 39))
		p.bids = append(p.bids, &bid{
			Supplier:  s,
			submitted: price,
			price:     price,
			typed:     price,
			qualified: true,
			valid:     true,
			points:    int64(w.Between(40, 68)),
		})
	}
	return true
}

// enterReport types the days, the offers and their totals. The clerk may leave the result to its own task.
func (p *purchaseRun) enterReport(t *sim.Turn) {
	w := p.W
	t.Answer = procedure.Submit
	postponeTerm(p.Case, t, w.Today().AddDays(30))
	for _, field := range purchase.AgencyReport.Asks {
		delete(t.Form, field)
	}

	maps.Copy(t.Form, demandedFields("start"))
	t.Form["start"] = p.report.invited.String()
	t.Form["open"] = p.report.opened.String()
	t.Form["open_at"] = "09:30"
	if p.form.Channel == "sole_source" {
		maps.Copy(t.Form, soleSourceFields(p.bids[0].Supplier))
	}

	var offers []sim.Object
	for _, b := range p.bids {
		offers = append(offers, p.offerRow(t, b))
		b.submitted, b.price = b.typed, b.typed // the report is the only record of the price
	}
	for i, b := range p.bids {
		if p.form.scored() {
			offers[i]["total"] = fmt.Sprintf("%.2f", float64(p.score(b, p.bids))/10_000)
		}
	}
	t.Form["offers"] = offers
	p.committee(t)

	isTie := func(f procedure.Finding) bool { return f.Code == "purchase.tie" }
	t.Doubtful = t.Doubtful || slices.ContainsFunc(t.Precheck().Findings, isTie) // the next try draws other bids
	if w.Chance(60) {
		t.Form["result_on"] = w.Today().String()
		maps.Copy(t.Form, demandedFields("result"))
	}
}
