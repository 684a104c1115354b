package demo

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
)

// carryOut plays the steps that follow a passed residents' poll: the residents' meeting, the works, and the residents'
// appraisal of them.
func (v *vote) carryOut() error {
	return runSteps(
		// The meeting is called ten days in advance (art. 26 of the law on residents' committees, 居委会组织法).
		func() error { return v.advanceToEvening(11) },
		func() error {
			return v.answerAndAttach(v.organiser, "meeting", procedure.Agree, "", "会议记录.pdf")
		},
		func() error { return v.waitForState(procedure.Executing) },
		func() error {
			return v.answerAndAttach(v.organiser, "permit", procedure.Submit, "", "施工许可.pdf")
		},
		func() error { return v.advanceToEvening(20) },
		func() error {
			return v.answerInPublic("works", consent.Disclose, "已更换 20 栋，支出 12 万元。", "付款明细.pdf")
		},
		func() error { return v.advanceToEvening(10) },
		func() error { return v.answer(v.organiser, "works", procedure.Submit, "") },
		func() error {
			return v.answerInPublic("accounts", procedure.Submit, "", "验收单和决算.pdf")
		},
		func() error { return v.advanceToEvening(7) },
		func() error {
			return v.answerAndAttach(v.witness, "appraisal", procedure.Satisfied, "", "评议表.pdf")
		},
		func() error { return v.waitForState(procedure.Completed) },
	)
}

// advanceToEvening moves the demo's clock to 19:00 on the day that is the given number of days from today.
func (v *vote) advanceToEvening(days int) error {
	now, err := v.now()
	if err != nil {
		return err
	}
	return v.advanceIfBefore(calendar.DateOf(now).AddDays(days).Start().Add(19 * time.Hour))
}
