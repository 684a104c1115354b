package admissions

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// A department applies for work (the "matter") that may have a last day. This file ends the case if that day passes
// before any community has started the work.

func (c admissionCase) isPastLastDay() bool {
	return !c.facts.End.IsZero() && c.Today().After(c.facts.End)
}

// hasExpired reports whether the matter's last day has passed and UsesNewPath(change) is true. An
// emergency does not expire.
func (c admissionCase) hasExpired(change gate.ID) bool {
	return c.isPastLastDay() && !c.isPaidAfterwards() && c.UsesNewPath(change)
}

// watchLastDay starts a lane that ends the case as lapsed if the matter's last day passes before a community confirms
// its money. It replaces the lane that an earlier call has started.
func (c admissionCase) watchLastDay() {
	c.run.lastDayWatch++
	watch := c.run.lastDayWatch
	unneeded := func() bool { return c.run.started || c.run.lastDayWatch != watch }

	c.Background(func(lane caserun.Case) {
		side := c.onLane(lane)
		if !side.awaitSeparateStarts(unneeded) {
			return
		}
		if side.isPastLastDay() {
			side.endUnexecuted()
			return
		}

		c.Units().WakeAwaiting(&c.run.lanes)
		if c.facts.End.IsZero() {
			return
		}
		if !side.WaitUntil(new(c.facts.End.End()), "事项到期", func() bool { return c.run.accepted || unneeded() }) {
			side.endUnexecuted()
		}
	})
}

// endUnexecuted ends the case as lapsed because no community has carried out the matter by its last day. The result
// says how far the case came. An emergency has been carried out, and goes on.
func (c admissionCase) endUnexecuted() {
	if c.isPaidAfterwards() {
		return
	}

	result := "截至结束日期仍未公布，未列入清单，无社区执行"
	switch {
	case c.run.accepted:
		result = "截至结束日期仍未进入执行，无社区报送进展"
	case c.run.funded:
		result = "截至结束日期尚无社区" + c.byMoney("确认经费到位", "接收任务") + "，事项未执行"
	case c.run.listed:
		result = "截至结束日期仍" + c.byMoney("未拨付经费，", "") + "未交由社区执行"
	}

	if !c.IsOver() {
		c.End(procedure.Outcome{State: procedure.Lapsed, Result: result}, procedure.SystemSchedule)
	}
}

// lapseWarningDays is how many days an applicant has for a supplement after being warned that the
// application will lapse.
const lapseWarningDays = 7

// watchSupplement starts a lane that ends the case as lapsed if a supplement (补正) is still awaited after the matter's
// last day, wherever a correction moves that. The lane ends with followScope.
func (c admissionCase) watchSupplement(lane caserun.Case, hasEnded func() bool) {
	if !lane.UsesNewPath(gate.AbandonedSupplementLapses) {
		return
	}
	lane.Background(func(side caserun.Case) {
		for !hasEnded() && !side.IsOver() {
			moved := caserun.ChangeOf(side, func() calendar.Date { return c.facts.End })
			c.onLane(side).lapseUnless(func() bool { return hasEnded() || moved() })
		}
		c.onLane(side).followScope()
	})
}

// lapseUnless warns the applicant and then ends the case as lapsed, unless isMoot becomes true first. The warning comes
// tomorrow at the earliest, so a supplement that is requested near or after the last day still gets all its days. An
// emergency that has begun lapses only at the end of its own period.
func (c admissionCase) lapseUnless(isMoot func() bool) {
	if c.facts.End.IsZero() {
		c.WaitUntil(nil, "等待补正", isMoot)
		return
	}

	warned := calendar.Later(c.Today().AddDays(1), c.facts.End.AddDays(-lapseWarningDays))
	last := warned.AddDays(lapseWarningDays)
	if c.WaitUntil(new(warned.Start().Add(9*time.Hour)), "提醒补正", isMoot) {
		return
	}
	if c.isPaidAfterwards() {
		c.WaitUntil(nil, "等待补正", isMoot)
		return
	}

	c.CopyTo("申请尚待补正；超过"+last.Long()+"仍未提交的，申请失效", admission.Supplement.Seat, "")
	if c.WaitUntil(new(last.End()), "补正到期", isMoot) || c.IsOver() || c.isPaidAfterwards() {
		return
	}
	const why = "超过事项结束日期仍未补正"

	c.End(procedure.Outcome{
		State:  procedure.Lapsed,
		Result: why + "；仍需开展的，请重新申请",
		Brief:  why,
	}, procedure.SystemSchedule)
}
