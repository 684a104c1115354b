package purchases

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/test/sim"
)

// The tiers of the embedded pack begin at these totals, in fen.
const (
	secondTier int64 = 5000_00
	thirdTier  int64 = 30_000_00
)

// colleagueReview is the key in World.Memory that says that the district has adopted the rules of adoptColleagueReview.
const colleagueReview = "colleague review"

// smallAudit is what the invariants have read of a small purchase's record.
type smallAudit struct {
	colleague bool
	seen      int // events
	form      smallForm
	total     int64    // the sum that is up for approval, which the tier follows
	done      []string // the approvals and the display since it was entered
	approved  int64    // the sum that may be paid
	accepted  bool
}

// required lists what must precede the purchase, or the payment of an overrun, in the tier of a.total.
func (a smallAudit) required() []string {
	switch {
	case a.total < secondTier && a.colleague:
		return []string{"review"}
	case a.total < thirdTier:
		return []string{"approval"}
	case a.colleague:
		return []string{"review", "approval", "meeting", "display"}
	}
	return []string{"approval", "meeting", "display"}
}

// check: nothing is bought or paid without what its tier requires, the year's total stays below the purchase limit, and
// a voucher is used once.
func (p *smallRun) check() {
	for ; p.seen < len(p.Events); p.seen++ {
		e := p.Events[p.seen]
		var d struct{ Stage, Answer, Until string }
		switch e.Type {
		case procedure.CaseStarted:
			p.form = p.current()
			p.checkApplication()
		case procedure.TaskAnswered:
			p.Decode(e.Data, &d)
			if len(e.Fields) > 0 && slices.Contains([]string{"revision", "signing", "acceptance", "payment"}, d.Stage) {
				p.form = smallForm{}
				p.Decode(e.Fields, &p.form)
			}
		case procedure.NoticePosted:
			p.done = append(p.done, "display")
		case procedure.StageLeft:
			p.Decode(e.Data, &d)
			p.checkLeft(d.Stage, d.Answer)
		case procedure.StageEntered:
			p.Decode(e.Data, &d)
			p.checkEntered(d.Stage, calendar.DateOf(e.At))
		}
	}
}

// yearTotal adds to a sum the street's other purchases of the item in the year, as far as they were paid or may be.
func (p *smallRun) yearTotal(fen int64) int64 {
	w := p.W
	counts := func(street, item string, year int) bool {
		return w.Successor(street) == w.Successor(p.Case.Case.Unit) && year == p.form.From.Year &&
			strings.ReplaceAll(item, " ", "") == strings.ReplaceAll(p.form.Item, " ", "")
	}

	contracts, _ := w.Memory["bought"].([]bought)
	for _, b := range contracts {
		if counts(b.street, b.item, b.year) {
			fen += b.budget
		}
	}

	for _, c := range w.Cases {
		var f smallForm
		c.Decode(c.Filing.Form, &f)
		if c == p.Case || !counts(c.Case.Unit, f.Item, f.From.Year) {
			continue
		}
		if c.Open() {
			fen += f.Amount
		} else if c.Case.State == procedure.Completed {
			if l, ok := w.Memory["small book "+c.Number].(*ledger); ok && f.Final == 0 {
				f.Final = max(l.worth(), 1)
			}
			fen += cmp.Or(f.Final, f.Amount)
		}
	}

	return fen
}

// checkLimit holds a sum, with the year's other purchases, below the limit.
func (p *smallRun) checkLimit(fen int64) {
	if total := p.yearTotal(fen); total >= sim.PurchaseLimit {
		p.Failf("small.limit", "%s of %s is bought as a small purchase", yuan(total), p.form.Item)
	}
}

func (p *smallRun) checkApplication() {
	f := p.form
	p.checkLimit(f.Amount)
	p.total = f.Amount
	p.done = nil
	p.approved = 0
	p.accepted = false
	explained := func(reason string) bool { return len([]rune(reason)) > 1 }
	switch {
	case p.yearTotal(f.Amount) >= sim.PurchaseLimit: // it has no tier
	case p.total >= secondTier && len(f.Quotes) < 2 && !explained(f.WhyFew):
		p.Failf("small.quotes", "%s is applied for with %d other quotes and no reason", yuan(p.total), len(f.Quotes))
	case slices.ContainsFunc(f.Quotes, func(q struct{ Price int64 }) bool { return q.Price < f.Amount }) &&
		!explained(f.WhyChosen):
		p.Failf("small.quotes", "a lower quote is passed over without a reason")
	}
}

func (p *smallRun) checkLeft(stage, answer string) {
	f := p.form
	switch {
	case answer == "agree":
		p.done = append(p.done, strings.TrimPrefix(stage, "overrun_"))
	case stage == "revision" && answer == "submit":
		p.checkApplication()
	case stage == "signing" && answer == "submit" && f.From.Before(f.SignedOn):
		if !hasDoubt(p.Case, purchases.CodeBegunUnsigned) {
			p.Failf("small.early", "signed on %s for a service from %s, without a doubt", f.SignedOn, f.From)
		}
	case stage == "acceptance":
		if p.accepted = answer == "submit"; p.accepted && f.Final > p.approved {
			p.checkLimit(f.Final)
			p.total, p.done = f.Final, nil
		}
	case stage == "payment" && answer == "paid":
		(&ledger{
			w:      p.W,
			unit:   p.Case.Case.Unit,
			number: p.Number,
		}).checkVoucher(voucher{strings.ToUpper(f.Voucher), f.PaidOn.Year})
	case stage != "performance" || (answer != "paid" && answer != "ended"):
	case p.Contract == nil || p.Contract.ID == "" || (p.book != nil && p.book.terminated != (answer == "ended")):
		p.Failf("small.unsettled", "the case ends with %s, unlike the book of its contract", answer)
	case p.book != nil: // a script keeps its own
		p.book.checkClosed()
	}
}

func (p *smallRun) checkEntered(stage string, day calendar.Date) {
	f := p.form
	begins := p.approved == 0 && (stage == "signing" || stage == "acceptance")
	if begins || (stage == "payment" && f.Final > p.approved) {
		for _, step := range p.required() {
			if !slices.Contains(p.done, step) {
				p.Failf("small.unapproved", "%s begins for a total of %s without %s", stage, yuan(p.total), step)
			}
		}
	}

	if begins {
		p.approved = f.Amount
		if stage == "acceptance" && p.total >= thirdTier {
			p.Failf("small.no-contract", "a total of %s is bought without a contract", yuan(p.total))
		}
	}

	if stage == "payment" && (!p.accepted || f.AcceptedOn.After(day)) {
		p.Failf("small.unaccepted", "payment is asked for on %s; accepted: %t, on %s, of a purchase from %s",
			day, p.accepted, f.AcceptedOn, f.From)
	}
}

// hasDoubt reports whether the record of a case keeps a doubt with a code.
func hasDoubt(c *sim.Case, code string) bool {
	return slices.ContainsFunc(c.Warnings, func(d cases.AnswerDoubt) bool { return d.Code == code })
}
