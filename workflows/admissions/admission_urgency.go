package admissions

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// followUrgency starts an emergency matter before its approval (紧急通道): it orders the communities to start, and starts a clock at
// whose end the case lapses. Called again, it stops that clock if the matter has been published or is not urgent after all, and
// tells the communities that a correction has added or removed.
func (c admissionCase) followUrgency() {
	const title = admission.EmergencyClock
	if c.run.lapsed {
		return
	}
	if !c.run.regularised {
		c.notifyOfUrgency()
	}
	switch {
	case c.run.regularised || !c.matter.Urgent:
		c.Deadlines().LiftLimit()
	case c.RunningClock(title) == nil:
		limit := c.StartClock(title, title, *procedure.Workdays(admission.Regularisation), admission.Emergency)
		c.Deadlines().Watch(limit, func(k caserun.Case) { c.onLane(k).lapseEmergency() })
		c.Deadlines().SetLimit(limit)
	}
}

// followSupplement tells the communities that a supplement (补正) has added to an emergency, or removed from it.
func (c admissionCase) followSupplement() {
	isUnderWay := c.matter.Urgent && !c.run.regularised && !c.run.lapsed
	if isUnderWay && !slices.Equal(c.run.startedEarly, c.matter.Communities) && c.UsesNewPath(gate.SupplementedCommunitiesAreTold) {
		c.notifyOfUrgency()
		c.Flush()
	}
}

// startOrder returns the words that tell a community what to start, and when.
func (c admissionCase) startOrder() string {
	m := c.matter
	work := m.Department + "交办的「" + m.Title + "」"
	if c.isPastLastDay() {
		return work + "已经结束，正在按紧急事项补办手续，不用再做"
	}
	when := "今天就"
	if m.Start.After(c.Today()) {
		when = "从 " + m.Start.Long() + "起"
	}
	order := "请" + when + "开始做" + work
	if !m.End.IsZero() {
		order += "，到 " + m.End.Long() + "为止"
	}
	return order + "，具体内容见办件。紧急事项先行进入，不用等准入和经费"
}

// notifyOfUrgency tells each community that must start before the approval, or no longer must, unless it has been told so.
func (c admissionCase) notifyOfUrgency() {
	told := c.run.startedEarly
	c.run.startedEarly = nil
	if c.matter.Urgent {
		c.run.startedEarly = c.matter.Communities
	}
	tell := c.Order
	if c.isPastLastDay() {
		tell = c.CopyTo
	}
	for _, unit := range c.run.startedEarly {
		if !slices.Contains(told, unit) {
			tell(c.startOrder(), admission.Target(), unit)
		}
	}
	for _, unit := range told {
		if !slices.Contains(c.run.startedEarly, unit) {
			tell("申请已经更正，不用按紧急事项先行承担这项工作", admission.Target(), unit)
		}
	}
}
