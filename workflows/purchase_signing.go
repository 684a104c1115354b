package workflows

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// sign waits until nobody can challenge the result any more, and has the contract signed, published and filed. The purchase is made when the
// service begins: until then an upheld remedy cancels the contract.
func (c purchaseCase) sign(period *clock) bool {
	if purchase.Lawful(c.matter.Channel) {
		c.pass("challenge", "质疑期届满", c.challengeEnds(), purchase.Protests, nil)
	} else {
		c.AwaitDisplay("display", "拟定供应商公示", procedure.Span{Figure: "display", Unit: calendar.Workday}, purchase.Shown)
	}
	answer := c.take(purchase.Signature)
	c.Stop(period)
	if answer != procedure.Submit {
		// A winner whom a remedy has set aside gets the deposit back; one who refuses to sign does not.
		c.depositsDue = c.depositsDue || c.matter.Deposit && answer == procedure.NoAnswer
		return false
	}
	c.abortNotice = nil // a signed contract is not ended by a notice
	return c.performContract()
}

// afterSigning makes a duty that follows the signing due by the day on the paper.
func (c purchaseCase) afterSigning(s procedure.Stage) []Option {
	signed := c.matter.SignedOn
	if signed.IsZero() || !signed.Before(c.day()) || !c.since("duties count from the day on the paper") {
		return nil
	}
	return c.countedFrom(signed, s)
}

// countedFrom counts the period of a stage from an earlier day. It never ends before today.
func (c purchaseCase) countedFrom(day calendar.Date, s procedure.Stage) []Option {
	if day.IsZero() || !day.Before(c.day()) {
		return nil
	}
	period, err := s.Within.Period(c.filing.Figures)
	c.fail(err)
	return []Option{DueOn(c.latest(c.daysFrom(day.Start(), s.Title, period).Day))}
}

// challengeEnds is the end of the last day on which a supplier can challenge the result: it is counted from the end of the notice.
func (c purchaseCase) challengeEnds() time.Time {
	if c.over() {
		return time.Time{}
	}
	days := func(figure string) calendar.Period { return calendar.Workdays(int(c.filing.Figures[figure])) }
	notice := c.daysFrom(c.now(c.ctx), "结果公告", days("result_notice"))
	if c.over() {
		return time.Time{}
	}
	return c.daysFrom(notice.Day.Start(), "对采购结果的质疑", days("challenge")).Due
}

// take asks for a step. While a remedy holds the purchase nobody takes it, and one that asks for something else ends the asking.
func (c purchaseCase) take(s procedure.Stage, opts ...Option) procedure.Answer {
	for c.released() {
		if a := c.Decide(s, append(opts[:len(opts):len(opts)], Until(c.troubled))...); a != procedure.NoAnswer {
			return a
		}
	}
	return procedure.NoAnswer
}

// pass waits for a moment, unless a remedy asks for something else before, or there is another one.
func (c purchaseCase) pass(what, title string, moment time.Time, basis procedure.Basis, moved func() bool) {
	other := func() bool { return moved != nil && moved() }
	for c.released() && !other() && moment.After(c.now(c.ctx)) {
		c.Await(procedure.Waiting{What: what, For: title, Court: procedure.Time, Outside: true, Until: &moment, Basis: basis, Segment: c.segment()},
			func() bool { return c.troubled() || other() })
	}
}

// segment of the stage bar in which the purchase waits.
func (c purchaseCase) segment() string {
	switch {
	case c.serving:
		return purchase.Payment.Segment
	case c.signing:
		return purchase.Signature.Segment
	}
	return purchase.Opening.Segment
}

func (c purchaseCase) troubled() bool { return c.held() != nil || c.asked() != nil }

// held is the remedy for which the purchase is on hold. A 质疑 holds the signing and what follows, a 投诉 everything.
func (c purchaseCase) held() *procedure.Child {
	for _, child := range c.children {
		if child.Holds && child.Outcome == nil && (c.signing || child.Kind == purchase.Complaint) {
			return child
		}
	}
	return nil
}

// released waits until no remedy holds the purchase, and tells whether it goes on as it was. The days that are left for signing stay left.
func (c purchaseCase) released() bool {
	held := c.held()
	if held == nil || c.over() {
		return !c.over() && c.asked() == nil
	}
	who := c.matter.Host
	if held.Kind == purchase.Complaint {
		who = "财政部门"
	}
	c.Pause(purchase.SigningClock, procedure.WaitRemedy, who)
	c.Await(procedure.Waiting{What: procedure.WaitRemedy, For: held.Title() + "处理完毕", Court: procedure.Time, Outside: true, Basis: purchase.Held, Segment: c.segment()},
		func() bool { return c.held() == nil })
	c.Resume(purchase.SigningClock)
	return !c.over() && c.asked() == nil
}

// asked is a remedy whose result asks for something that has not happened yet. Once the service has begun nothing is undone: whoever was
// wronged is paid.
func (c purchaseCase) asked() *procedure.Child {
	for _, child := range c.children {
		if !c.serving && child.Outcome != nil && child.Outcome.Asks != procedure.NoAnswer && !c.heard[child.Case] {
			return child
		}
	}
	return nil
}

// follow tells what the remedies have asked for, and takes it for done: that all starts anew outweighs that the next supplier follows.
func (c purchaseCase) follow() (asks procedure.Answer) {
	for child := c.asked(); child != nil; child = c.asked() {
		c.heard[child.Case] = true
		if asks != purchase.Anew {
			asks = child.Outcome.Asks
		}
	}
	return asks
}
