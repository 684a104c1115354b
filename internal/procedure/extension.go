package procedure

import (
	"cmp"
	"slices"
)

// This file has the rules by which an operator extends a period (延期). An extension of the case, which names no
// task, extends its EmergencyClock.

// GroundSuspension is the ground of a deadline that has moved because its case was suspended.
const GroundSuspension = "suspension"

// AfterSuspension says what the end of a suspension does to deadlines.
const AfterSuspension = "系统默认的期限和听取意见等环节保留挂起时的剩余时间；" +
	"法定期限等不顺延的期限在挂起期间已到的，不计为办理人超期，一般可办理至下一个工作日。"

// GroundHold is the ground of a deadline that has moved because a pending correction held its case.
const GroundHold = "hold"

// GroundGrace is the ground of a deadline that has moved to leave time for entering the result of a meeting.
const GroundGrace = "grace"

// emergencyClock returns the case's EmergencyClock, or nil if it has none or that has stopped.
func (d Snapshot) emergencyClock() *ClockSnapshot {
	i := slices.IndexFunc(d.Clocks, func(k ClockSnapshot) bool { return k.Name == EmergencyClock && !k.Stopped })
	if i < 0 {
		return nil
	}
	return &d.Clocks[i]
}

// checkCaseExtension refuses to extend a case unless it has an EmergencyClock that can be extended.
func (d Snapshot) checkCaseExtension() *Error {
	k := d.emergencyClock()
	if k == nil {
		return NoPeriodToExtend()
	}
	return k.checkExtendable()
}

// NoPeriodToExtend returns the refusal to extend a case that has no running EmergencyClock.
func NoPeriodToExtend() *Error {
	return Errorf(Conflict, "extend.none", "本办件没有正在计算的%s。", EmergencyClock)
}

// checkExtendable refuses to extend a paused period, and a legal one for a second time. The operator's reason must say
// whether the law allows the first extension. A default period can be extended any number of times.
func (k ClockSnapshot) checkExtendable() *Error {
	switch {
	case k.Stands:
		return Errorf(Conflict, "extend.paused", "已暂停计时，恢复后方可延期。")
	case k.Extended && !k.IsDefault:
		return Errorf(Conflict, "extend.once", "「%s」已延长一次，不得再次延长。", k.Title)
	}
	return nil
}

// checkExtensionDays refuses a number of days by which the period cannot be extended at once.
func (k ClockSnapshot) checkExtensionDays(days int) *Error {
	if days < 1 || days > k.LongestExtension() {
		return Errorf(Invalid, "extend.days", "延长天数须在 1 至 %d 之间。", k.LongestExtension())
	}
	return nil
}

// EmergencyClock is the name and the title of the period within which the admission of emergency work must be
// published. It stops when the work is listed, and when the communities are told to stop.
const EmergencyClock = "紧急事项补办时限"

// groundTitles are the grounds on which a clock may be paused (中止计时的事由).
var groundTitles = map[string]string{
	"supplement":   "补正材料",
	"review":       "专家评审",
	"inspection":   "勘验检查",
	"hearing":      "听证",
	"mediation":    "调解",
	GroundOther:    "其他事由",
	GroundDeferred: "会议决定暂缓",
	"remedy":       "处理质疑、投诉",
}

// GroundTitle returns the Chinese title of a ground for a pause, or the ground itself if it has none.
func GroundTitle(ground string) string { return cmp.Or(groundTitles[ground], ground) }

// PauseGrounds returns the grounds that a person may give, in display order.
func PauseGrounds() []string {
	return []string{"review", "inspection", "hearing", "mediation", GroundOther}
}

// GroundOther is the ground of a pause for any reason that its opinion states. It pauses only default periods.
const GroundOther = "other"
