package admissions

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// followUrgency starts an emergency matter before its approval (紧急通道): it sends the communities a copy, and starts a clock at
// whose end the case lapses. Called again, it stops that clock if the matter has been published or is not urgent after all, and
// tells the communities that a correction has added or removed.
func (c admissionCase) followUrgency() {
	const title = "紧急事项补办时限"
	if !c.run.regularised {
		c.notifyOfUrgency()
	}
	switch running := c.RunningClock(title); {
	case c.run.regularised || !c.matter.Urgent:
		c.StopClock(running)
	case running == nil:
		c.Deadlines().Lapse(title, procedure.Span{Figure: admission.Regularisation, Unit: calendar.Workday},
			procedure.Basis{Text: "本平台设定：紧急先行的，10 个工作日内补办，逾期失效", Tag: "D"}, "紧急事项逾期未补办手续，已失效")
	}
}

// notifyOfUrgency tells each community that must start before the approval, or no longer must, unless it has been told so.
func (c admissionCase) notifyOfUrgency() {
	told := c.run.startedEarly
	c.run.startedEarly = nil
	if c.matter.Urgent {
		c.run.startedEarly = c.matter.Communities
	}
	for _, unit := range c.run.startedEarly {
		if !slices.Contains(told, unit) {
			c.CopyTo("紧急事项先行进入，正在补办手续", admission.Target(), unit)
		}
	}
	for _, unit := range told {
		if !slices.Contains(c.run.startedEarly, unit) {
			c.CopyTo("申请已经更正，不用按紧急事项先行承担这项工作", admission.Target(), unit)
		}
	}
}
