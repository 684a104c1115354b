package admissions

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// followUrgency lets urgent work begin before it is approved (紧急通道, the emergency route). It orders the communities
// to start, and sets a deadline at which the case lapses. When called again, it stops that deadline if the work has
// been published or is not urgent after all, and tells the communities that a correction has added or removed.
func (c admissionCase) followUrgency() {
	const title = admission.EmergencyClock
	if c.run.unadmitted != nil {
		return
	}

	if !c.run.regularised {
		c.notifyOfUrgency(false)
	}

	switch {
	case c.run.regularised || !c.facts.Urgent:
		c.Deadlines().LiftLimit()
	case c.RunningClock(title) == nil:
		if !c.facts.Has(admission.LapsesBeforeEntry) {
			c.Deadlines().GrantGrace(admission.EntryDays, c.hasReachedMeeting)
		}

		limit := c.StartClock(title, title, *procedure.Workdays(admission.Regularisation), admission.Emergency)
		c.Deadlines().Watch(limit, func(lane caserun.Case) { c.onLane(lane).lapseEmergency() })
		c.Deadlines().SetLimit(limit)
		c.Deadlines().AnnounceLimit(c.lapseNews())
	}
}

// earlyOrder is what the communities were last told to do before the approval.
type earlyOrder struct {
	communities []string
	start, end  calendar.Date
}

// followScope tells the communities of an emergency what a supplement (补正) or the joint meeting has changed. It
// remembers those that were removed after the work had begun.
func (c admissionCase) followScope() {
	told := c.run.ordered
	isUnderWay := c.facts.Urgent && !c.run.regularised && c.run.unadmitted == nil
	hasNewDays := told.start != c.facts.Start || told.end != c.facts.End
	hasChanged := hasNewDays || !slices.Equal(told.communities, c.facts.Communities)
	if !isUnderWay || !hasChanged || !c.UsesNewPath(gate.EmergencyIsPaid.At(c.Today())) {
		return
	}
	for _, unit := range told.communities {
		if c.isRemoved(unit) && !told.start.After(c.Today()) && !slices.Contains(c.run.removed, unit) {
			c.run.removed = append(c.run.removed, unit)
		}
	}
	c.notifyOfUrgency(hasNewDays)
	c.Flush()
}

// isRemoved reports whether a community that was told to start is no longer one of the matter's.
func (c admissionCase) isRemoved(unit string) bool {
	return !slices.Contains(c.facts.Communities, unit)
}

// orderStop tells the communities of an emergency to stop, unless they have been told so or the work is over.
func (c admissionCase) orderStop(why string) {
	isUnderWay := c.facts.Urgent && !c.run.stopped && !c.isPastLastDay()
	if isUnderWay && c.UsesNewPath(gate.EmergencyIsPaid.At(c.Today())) {
		c.run.stopped = true
		c.Order("请停止该项工作。"+why, admission.CommunityHearing.Seat, "")
	}
}

// startOrder returns the words that tell a community what to start, and when.
func (c admissionCase) startOrder() string {
	m := c.facts
	work := m.Department + "交办的「" + m.Title + "」"
	if c.isPastLastDay() {
		return work + "已结束，正在按紧急事项补办手续，无需再次开展"
	}
	when := "自今日起"
	if m.Start.After(c.Today()) {
		when = "自" + m.Start.Long() + "起"
	}
	order := "请" + when + "开展" + work
	if !m.End.IsZero() {
		order += "，至" + m.End.Long() + "结束"
	}
	return order + "，具体内容见办件。紧急事项先行开展，无需等待准入和经费"
}

// notifyOfUrgency tells each community that must start before the approval, or no longer must, unless it has been told
// so. With hasNewDays it also tells the others.
func (c admissionCase) notifyOfUrgency(hasNewDays bool) {
	told := c.run.ordered.communities
	c.run.ordered = earlyOrder{}
	if c.facts.Urgent {
		c.run.ordered = earlyOrder{communities: c.facts.Communities, start: c.facts.Start, end: c.facts.End}
	}

	tell := c.Order
	if c.isPastLastDay() {
		tell = c.CopyTo
	}

	for _, unit := range c.run.ordered.communities {
		switch {
		case !slices.Contains(told, unit):
			tell(c.startOrder(), admission.Target(), unit)
		case hasNewDays:
			tell("起止日期已变更："+c.startOrder(), admission.Target(), unit)
		}
	}

	for _, unit := range told {
		switch {
		case slices.Contains(c.removedPayees(), unit):
			tell("事项已变更，本社区无需继续开展该项工作；已开展的，申请单位仍须拨付经费", admission.Target(), unit)
		case !slices.Contains(c.run.ordered.communities, unit):
			tell("事项已变更，无需按紧急事项先行承担该项工作", admission.Target(), unit)
		}
	}
	c.notifyStreetsOfOrder(told, hasNewDays)
}
