package ops

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/wording"
)

// ClockTolerance is how far a stored time may lie ahead without being a fault, since the clocks of machines differ.
const ClockTolerance = 5 * time.Minute

const (
	// timerLateAfter is how late a timer may be. Thousands of them are due at midnight.
	timerLateAfter = 5 * time.Minute
	// catchUpTime is how long an engine that was stopped may take to fire what has become due meanwhile.
	catchUpTime = 2 * time.Minute
	// timersChecked is how many cases one sweep looks up in the engine.
	timersChecked = 20
)

// The causes of Timing.
const (
	causeFuture = "future"
	causeTimers = "timers"
)

// timingHandbook refers to the handbook's remedy for both causes.
const timingHandbook = "请按手册「备份、恢复和密钥」页的「机器的时间错了」一节更换为空引擎，再执行 recover。已办理的内容不会丢失。"

// timingRemedy is what those who are told of either cause should do.
const timingRemedy = "通知运维人员按手册的「机器的时间错了」处理"

// DescribeFutureTime returns the fault of an engine that has run at latest, a time that has not come yet, with its
// remedy.
func DescribeFutureTime(latest time.Time) string {
	return "流程引擎中存在晚于当前时间的记录 " + latest.In(calendar.Zone).Format("2006-01-02 15:04") +
		"：服务器时间曾被调快，或当前时间偏慢。在该时刻前，期限届满时不会触发提醒或截止。" +
		"请先校准服务器时间；如校准后本提示仍未消除，" + timingHandbook
}

// PassedDeadlines reads what TimingDetector needs of the record.
type PassedDeadlines interface {
	Titles
	// CasesPastDeadline returns up to limit open cases in which a deadline has passed at by without effect, those with
	// the latest deadlines first.
	CasesPastDeadline(ctx context.Context, by time.Time, limit int) ([]string, error)
}

// Timers reads what TimingDetector needs of the engine. Its times are engine time.
type Timers interface {
	// LatestStartAfter returns the latest start of a workflow in a namespace, or the zero time if none lies after t.
	LatestStartAfter(ctx context.Context, namespace string, t time.Time) (time.Time, error)
	// NextTimer returns when a case should next act on a timer, or the zero time.
	NextTimer(ctx context.Context, number string) (time.Time, error)
}

// TimingDetector finds that deadlines no longer take effect (时钟或定时有误). It judges by engine time, which a
// demonstration does not move.
type TimingDetector struct {
	Record PassedDeadlines
	Timers Timers
	// Namespace is that of the scheduled workflows, of which one begins every minute and at each start.
	Namespace string
	Engine    func() time.Time // real time
	// LateSince holds since when this process has found late timers in each sweep, in seconds since 1970, or 0.
	LateSince *atomic.Int64
}

// Kind returns Timing.
func (TimingDetector) Kind() Kind { return Timing }

// Detect returns one finding if the engine holds a time in the future, and otherwise one if timers are late.
func (d TimingDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	latest, err := d.Timers.LatestStartAfter(ctx, d.Namespace, d.Engine().Add(ClockTolerance))
	if err != nil {
		return nil, err
	}
	if latest.IsZero() {
		return d.findLateTimers(ctx, now)
	}

	future := Finding{
		Cause:       causeFuture,
		Responsible: technicians,
		Sentence:    plainSentence(DescribeFutureTime(latest), wording.ToneRed),
		Facts:       map[string]string{FactRemedy: timingRemedy},
	}
	return []Finding{future, {Cause: causeTimers, Unchecked: true}}, nil
}

// findLateTimers returns one finding for the cases whose timers are late, once there have been such cases for
// catchUpTime.
func (d TimingDetector) findLateTimers(ctx context.Context, now time.Time) ([]Finding, error) {
	late, err := d.listLateCases(ctx, now)
	if err != nil {
		return nil, err
	}
	if len(late) == 0 {
		d.LateSince.Store(0)
		return nil, nil
	}

	d.LateSince.CompareAndSwap(0, d.Engine().Unix())
	if d.Engine().Sub(time.Unix(d.LateSince.Load(), 0)) < catchUpTime {
		return []Finding{{Cause: causeTimers, Unchecked: true}}, nil
	}

	cases, err := loadAffected(ctx, d.Record, late)
	if err != nil {
		return nil, err
	}

	text := fmt.Sprintf("至少有 %d 件办件的期限已过，但流程引擎未触发提醒或截止。", len(cases)) +
		"请先排除「系统健康」中的其他故障，再重启程序和流程引擎；如仍未恢复，" + timingHandbook
	return []Finding{{
		Cause:       causeTimers,
		Responsible: technicians,
		Cases:       cases,
		Sentence:    plainSentence(text, wording.ToneRed),
		Facts:       map[string]string{FactRemedy: timingRemedy},
	}}, nil
}

// listLateCases returns some cases whose timers are late. The record alone does not show that, because a case may
// postpone what a deadline causes, as it does after a suspension.
func (d TimingDetector) listLateCases(ctx context.Context, now time.Time) (late []string, _ error) {
	suspects, err := d.Record.CasesPastDeadline(ctx, now.Add(-timerLateAfter), timersChecked)
	if err != nil {
		return nil, err
	}

	for _, number := range suspects {
		due, err := d.Timers.NextTimer(ctx, number)
		if err != nil {
			return nil, err
		}
		if !due.IsZero() && d.Engine().Sub(due) > timerLateAfter {
			late = append(late, number)
		}
	}

	return late, nil
}
