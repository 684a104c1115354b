package admissions

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Emergency work lapses unless it is published within a period, which the office or an operator can extend. This file
// tells people of the last day of that period.

// lapseNews returns what is said before the lapse, and after an extension.
func (c admissionCase) lapseNews() caserun.LimitNews {
	return caserun.LimitNews{
		Near: func(lane caserun.Case, last calendar.Date, awaited []procedure.Holder) {
			c.onLane(lane).warnOfLapse(last, awaited)
		},
		Extended: func(lane caserun.Case, last calendar.Date, awaited []procedure.Holder) {
			c.onLane(lane).notifyOfExtension(last, awaited)
		},
	}
}

// hasReachedMeeting reports whether the hearings have ended once, so that the meeting may have decided the case.
func (c admissionCase) hasReachedMeeting() bool {
	return c.Rounds(admission.JointReview) > 0 || c.Rounds(admission.Decision) > 0
}

// describeGrace returns a sentence about the days that the period gets by itself, or "" if it gets none.
func (c admissionCase) describeGrace() string {
	if !c.Deadlines().HasGraceLeft(c.RunningClock(admission.EmergencyClock)) {
		return ""
	}
	return fmt.Sprintf("。届时已进入会审的，系统另留 %d 个工作日登记和公布会议结果", admission.EntryDays)
}

// warnOfLapse tells the applicant, the office, the operators and those for whom the case waits that it lapses soon.
func (c admissionCase) warnOfLapse(last calendar.Date, awaited []procedure.Holder) {
	warning := "该紧急事项即将失效：最迟须于" + last.Long() + "审定并公布，逾期即失效"
	if !c.facts.End.Before(last) || c.facts.End.IsZero() {
		warning += "，社区须停止该项工作"
	}
	warning += c.byMoney("；已开展工作的，申请单位仍须拨付经费", "")
	warning += c.describeGrace()
	warning += "。确需延期的，由准入办或运行监控人员写明理由后延长补办时限"

	operators := procedure.Seat{Role: procedure.Operator, Where: procedure.AtDistrict}
	c.copyToEach(warning, awaited, admission.Supplement.Seat, admission.Office(), operators)
}

// notifyOfExtension tells the office, the communities and those for whom the case waits of the new last day. The
// applicant hears of every extension of his case.
func (c admissionCase) notifyOfExtension(last calendar.Date, awaited []procedure.Holder) {
	news := "该紧急事项的补办时限已延至" + last.Long() + "，届时仍未审定并公布的，事项失效" + c.describeGrace()
	c.copyToEach(news, awaited, admission.Office(), admission.CommunityHearing.Seat)
}

// copyToEach sends one copy to each of holders, and of the holders of seats.
func (c admissionCase) copyToEach(why string, holders []procedure.Holder, seats ...procedure.Seat) {
	var told []procedure.Holder
	tell := func(recipients []procedure.Holder) {
		for _, holder := range recipients {
			if !c.IsOver() && !holder.IsMissing() && !slices.ContainsFunc(told, holder.IsSame) {
				told = append(told, holder)
				c.CopyToHolder(holder, why)
			}
		}
	}

	for _, seat := range seats {
		tell(c.Seats().Recipients(seat, ""))
	}
	tell(holders)
}
