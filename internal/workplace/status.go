package workplace

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
)

// This file tracks which functions of the messenger (WeCom or DingTalk) are failing, and how much of the monthly call
// quota is used, so that operators can be warned.

// Part is a use of the app that can fail by itself.
type Part string

// The parts.
const (
	SignIn   Part = "signin"
	Messages Part = "messages"
	Outcomes Part = "outcomes"
	Todos    Part = "todos"
	Calls    Part = "calls" // the monthly quota
)

var consequences = map[Part]string{
	SignIn:   "无法从应用内登录",
	Messages: "消息无法发送",
	Outcomes: "无法查询消息送达结果",
	Calls:    "消息和待办均无法发送",
}

// Fault is the last failure of a part. It is reported until the part works again, or at most until Until.
type Fault struct {
	Part   Part
	Reason string
	Until  time.Time
}

// Status is what the store knows of the app's condition.
type Status struct {
	Calls       int // the number of charged calls in this month
	Faults      []Fault
	StuckTodos  int    // the number of to-dos whose last call has failed
	StuckReason string // the error of one of those to-dos
}

// Trouble is something that the operator should know.
type Trouble struct {
	Part Part
	Text string
}

const (
	// faultLife is how long a failure is reported if nothing is tried again.
	faultLife = 24 * time.Hour
	// quotaWarning is the share of the monthly quota, in percent, from which its use is reported.
	quotaWarning = 80
)

func formatYearMonth(t time.Time) string { return t.In(calendar.Zone).Format("2006-01") }

// recordPartStatus updates the operator's faults after a call for p that ended with err. Down and Setup errors store a
// fault of p, except for Todos; a rate limit or an unknown code changes nothing; all else clears it. Exhausted stores
// the quota's fault, and a successful charged call clears it.
func (l *Link) recordPartStatus(ctx context.Context, p Part, err error) {
	if ctx.Err() != nil { // the caller has given up, which says nothing about the vendor
		return
	}

	now := l.Now()
	faults := []Fault{{Part: p}}
	switch class := ClassOf(err); {
	case err == nil && p != SignIn: // sign-in is not charged
		faults = append(faults, Fault{Part: Calls})
	case err == nil:
	case class == Busy || class == Refused:
		return
	case class == Exhausted:
		year, month, _ := now.In(calendar.Zone).Date()
		faults = append(faults, Fault{
			Part:   Calls,
			Reason: err.Error(),
			Until:  time.Date(year, month+1, 1, 0, 0, 0, 0, calendar.Zone),
		})
	case p != Todos && (class == Down || class == Setup): // each to-do keeps its own failure
		faults[0] = Fault{Part: p, Reason: err.Error(), Until: now.Add(faultLife)}
	}

	for _, f := range faults {
		l.logError(ctx, l.Store.NoteWorkplaceFault(ctx, f))
	}
}

// Troubles returns the operator's warnings (faults, stuck to-dos, a nearly used quota), and the calls
// counted in this month.
func (l *Link) Troubles(ctx context.Context) (list []Trouble, calls int, err error) {
	now, name := l.Now(), l.Vendor().Title()
	s, err := l.Store.WorkplaceStatus(ctx, formatYearMonth(now), now)
	exhausted := false
	for _, f := range s.Faults {
		list = append(list, Trouble{f.Part, f.Reason + "。当前" + consequences[f.Part]})
		exhausted = exhausted || f.Part == Calls
	}

	if s.StuckTodos > 0 {
		list = append(list, Trouble{
			Todos,
			fmt.Sprintf("%d 条%s待办尚未创建或关闭，将自动重试：%s", s.StuckTodos, name, s.StuckReason),
		})
	}

	if !exhausted && l.Quota > 0 && s.Calls*100 >= l.Quota*quotaWarning {
		list = append(list, Trouble{
			Calls,
			fmt.Sprintf("%s每月可调用 %d 次，本系统本月已调用 %d 次（不含本单位的其他应用）。额度用尽后，消息和待办均无法发送",
				name, l.Quota, s.Calls),
		})
	}

	return list, s.Calls, err
}
