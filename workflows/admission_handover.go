package workflows

import (
	"encoding/json"
	"fmt"
	"strings"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/workflows/gate"
)

// Each community confirms its money on a lane of its own. The execution begins with the first confirmation, and the other lanes go on beside it.

// execution is the state that the lanes of an admitted matter share.
type execution struct {
	startedEarly []string // the communities that were told to start an urgent matter before its approval
	regularised  bool     // the matter has been published, so its urgency no longer matters
	listed       bool     // it is on the district's list
	lastDayWatch int      // the number of the lane that watches the last day; an earlier one ends

	// separateStarts: the communities start one by one, and the last day ends the matter. Without it, as in earlier histories, all must confirm first.
	separateStarts bool
	funded         bool
	accepted       bool  // a community has confirmed its money
	waitingLane    *lane // the case's own lane, while it waits to begin the execution
	started        bool  // the execution has begun

	handovers     []*resumableRound
	handoverLanes int // how many handover lanes are running

	reporting   bool           // the reporting periods have begun and not ended
	reported    map[string]int // the last period for which each community's task has ended, in this run
	period      *period        // the period whose reports are open; nil between periods
	lateReports int            // open reports of communities that have started during the period
	inquiring   bool           // a complaint has left the queue, and its inquiry has not ended
	revoked     bool
	ended       bool
}

// watchLastDay starts a lane that ends the case as lapsed if the matter's last day passes before a community confirms its money. It
// replaces the lane that an earlier call has started.
//
// The lane also sets execution.separateStarts by a version gate. It asks the gate anew on each day with an event, so a case that
// already waits under the earlier code changes over with its next event, such as a confirmation or a nudge.
func (c admissionCase) watchLastDay() {
	c.run.lastDayWatch++
	watch := c.run.lastDayWatch
	unneeded := func() bool { return c.run.started || c.run.lastDayWatch != watch }
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		side := c.onLane(Case{ctx: ctx, lane: c.newDetachedLane(), caseState: c.caseState})
		finished := func() bool { return unneeded() || side.isOver() }
		for !side.usesNewPath(gate.SeparateStarts.At(side.today())) {
			seq := c.seq
			if workflow.Await(ctx, func() bool { return c.seq != seq || finished() }) != nil || finished() {
				return
			}
		}
		c.run.separateStarts = true
		if side.isPastLastDay() {
			side.endUnexecuted()
			return
		}
		c.wakeMainLaneIfReady()
		if c.matter.End.IsZero() {
			return
		}
		defer c.markIdle(side.lane)
		if !side.waitUntil(new(c.matter.End.End()), "事项到期", func() bool { return c.run.accepted || unneeded() }) {
			side.endUnexecuted()
		}
	})
}

// endUnexecuted ends the case as lapsed because no community has carried out the matter by its last day. The result says how far
// the case came.
func (c admissionCase) endUnexecuted() {
	result := "到结束日期还没有公布，没有列入清单，没有社区执行"
	switch {
	case c.run.accepted:
		result = "到结束日期还没有进入执行，没有社区报送进展"
	case c.run.funded:
		result = "到结束日期没有一个社区确认经费到位，没有社区执行"
	case c.run.listed:
		result = "到结束日期还没有拨付经费，没有交给社区执行"
	}
	if !c.isOver() {
		c.setOutcome(procedure.Outcome{State: procedure.Lapsed, Result: result}, procedure.SystemSchedule, "")
	}
}

// startHandovers asks each community to confirm that its money has arrived, and blocks until wakeMainLaneIfReady lets execution begin.
func (c admissionCase) startHandovers() {
	if c.isOver() || len(c.matter.Communities) == 0 {
		return
	}
	c.run.funded = true
	for _, unit := range c.matter.Communities {
		c.spawnHandover(&resumableRound{unit: unit})
	}
	c.run.waitingLane = c.lane
	c.markIdle(c.lane)
	c.awaitLanes(func() bool { return c.run.waitingLane == nil })
	c.run.started = true
}

// resumeHandovers restores the communities' open confirmations after continue-as-new, each on a lane of its own.
func (c admissionCase) resumeHandovers(saved json.RawMessage) {
	for _, h := range c.restoreRounds(saved) {
		c.spawnHandover(h)
	}
}

// awaitLanes blocks until other lanes have made a condition true. It also waits in a cancelled case, whose lanes end by themselves.
func (c admissionCase) awaitLanes(done func() bool) {
	ctx, cancel := workflow.NewDisconnectedContext(c.ctx)
	defer cancel()
	c.fail(workflow.Await(ctx, done))
}

// wakeMainLaneIfReady lets startHandovers return once all handovers have ended or, with separateStarts, one is confirmed.
func (c admissionCase) wakeMainLaneIfReady() {
	if run := c.run; run.waitingLane != nil && (run.handoverLanes == 0 || run.separateStarts && run.accepted) {
		c.markBusy(run.waitingLane)
		run.waitingLane = nil
	}
}

// spawnHandover starts runHandover for one community on a lane of its own. Unlike Each, it does not wait for the lane.
func (c admissionCase) spawnHandover(h *resumableRound) {
	side := c.lane.newChild()
	c.markBusy(side)
	c.run.handoverLanes++
	c.run.handovers = append(c.run.handovers, h)
	if h.round != nil {
		h.round.lane = side
	}
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		k := c.onLane(Case{ctx: ctx, lane: side, caseState: c.caseState})
		k.runHandover(h)
		k.flush(ctx)
		c.run.handoverLanes--
		c.wakeMainLaneIfReady()
		c.markIdle(side)
		c.updateSearchIndex(ctx)
	})
}

// runHandover asks one community to confirm that its money has arrived. While the money is missing, the applicant is asked to pay
// again. After the confirmation the community counts as executing, and is asked for the current period's report.
func (c admissionCase) runHandover(h *resumableRound) {
	ended := func() bool { return c.run.ended }
	confirm := func() *round { return c.runRound(admission.Handover, ForCommunity(h.unit), Until(ended), h.track()) }
	readStart := func() calendar.Date { return c.matter.Start }
	moved := changeOf(c.Case, readStart)
	isOutdated := func() bool { return h.round.stage.Name == admission.Funding.Name && moved() }
	moot := func() bool { return ended() || isOutdated() }
	r := h.round
	if r == nil {
		r = confirm()
	} else {
		r.moot = moot
		r = c.finishRound(r, askOptions{})
	}
	for r != nil && !ended() && (r.answer == procedure.Missing || r.answer == procedure.Paid || isOutdated()) {
		if r.answer == procedure.Paid {
			r = confirm()
			continue
		}
		h.unitName = handoverCommunityName(h)
		moved = changeOf(c.Case, readStart)
		r = c.runRound(admission.Funding, DueOn(c.matter.Start), About("补拨："+h.unitName), Until(moot), h.track())
	}
	if c.isOver() || ended() {
		return
	}
	h.done = true
	c.executing = append(c.executing, h.unit)
	if r == nil { // it has been merged, and its successor is asked
		return
	}
	c.run.accepted = true
	c.wakeMainLaneIfReady()
	c.joinPeriod(h.unit)
}

func handoverCommunityName(r *resumableRound) string {
	if r.round != nil && r.round.stage.Name == admission.Handover.Name {
		return r.round.tasks[0].seat.UnitName
	}
	return r.unitName
}

// endHandovers closes the handovers that are still open, and waits for their lanes.
func (c admissionCase) endHandovers() {
	c.run.ended = true
	c.awaitLanes(func() bool { return c.run.handoverLanes == 0 })
}

func (c admissionCase) unconfirmedCommunities() (names []string) {
	for _, h := range c.run.handovers {
		if !h.done {
			names = append(names, handoverCommunityName(h))
		}
	}
	return names
}

// startText returns the event log's text for the start of the execution.
func (c admissionCase) startText() string {
	if len(c.unconfirmedCommunities()) > 0 {
		return "已有社区确认经费到位，进入执行；其余社区确认以后各自开始"
	}
	return "经费到位，社区已接收，进入执行"
}

// fundingSubject returns the funding task's subject: the number of communities and the total to pay, or "" if there is no money.
func (c admissionCase) fundingSubject() string {
	if c.matter.Fen == 0 {
		return ""
	}
	n := len(c.matter.Communities)
	return fmt.Sprintf("%d 个社区，合计 %s 元", n, c.matter.Total(n))
}

// notifyOfUnconfirmed tells the applicant and the admission office which communities, if any, have not confirmed their money.
func (c admissionCase) notifyOfUnconfirmed() {
	names := c.unconfirmedCommunities()
	if len(names) == 0 || !c.usesNewPath(gate.UnconfirmedCommunitiesAreReported) {
		return
	}
	why := "事项已经开始；" + listCommunities(names) + "还没有确认经费到位，没有开始执行"
	c.CopyTo(why, admission.Funding.Seat, "")
	c.CopyTo(why, admission.Office(), "")
}

// endText returns the outcome's sentence for a matter that ran until its last day. It names the communities that never confirmed.
func (c admissionCase) endText() string {
	names := c.unconfirmedCommunities()
	if len(names) == 0 {
		return "到期自动退出"
	}
	text := "到期自动退出；" + listCommunities(names) + "没有确认经费到位，没有执行"
	if c.matter.Fen > 0 {
		text += "，涉及经费 " + c.matter.Total(len(names)) + " 元，请申请单位核对"
	}
	return text
}

// listCommunities joins the first ten names, and adds the total if there are more.
func listCommunities(names []string) string {
	const named = 10
	text := strings.Join(names[:min(len(names), named)], "、")
	if len(names) > named {
		text += fmt.Sprintf("等 %d 个社区", len(names))
	}
	return text
}
