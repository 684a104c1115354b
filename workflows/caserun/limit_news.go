package caserun

import (
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/workflows/gate"
)

// This file has people told that the limit of a case (see limit.go) is near, or has been extended.

// LimitNews has the functions that tell people of a limit. Each gets the limit's last day, and the holders of the tasks
// for which the case waits.
type LimitNews struct {
	Near     func(c Case, last calendar.Date, awaited []procedure.Holder)
	Extended func(c Case, last calendar.Date, awaited []procedure.Holder)
}

// AnnounceLimit has news.Near called once before each last day that the limit gets, and news.Extended after each
// extension. A case that set its limit under an earlier release is warned only after an extension.
func (c Deadlines) AnnounceLimit(news LimitNews) {
	c.limitNews = news
	if !c.hasRunningLimit() || !c.UsesNewPath(gate.LapseIsAnnounced) {
		return
	}

	limit := c.limit
	limit.reminds.RemindDays = worklist.LapseWarningDays
	request := activities.PlanRequest{Running: new(limit.deadline), RemindDays: worklist.LapseWarningDays}
	if p, ok := c.resolvePlan(request, limit.title+"：提醒"); ok {
		limit.alarms = p.Alarms
		c.startWarnings()
	}
}

// announceExtension tells people of the limit's new last day, and sees to it that they are warned before that day.
func (c Case) announceExtension() {
	if c.limitNews.Extended != nil && !c.IsOver() {
		c.startWarnings()
		c.limitNews.Extended(c, c.limit.deadline.Day, c.awaitedHolders())
	}
}

// startWarnings starts the lane that warns of the limit, unless it has one.
func (c Case) startWarnings() {
	limit := c.limit
	if limit.announced {
		return
	}
	limit.announced = true

	c.ctx, _ = workflow.NewDisconnectedContext(c.ctx) // the lane outlives the handler of a command
	c.Background(func(side Case) {
		var warnedOf calendar.Date
		for !limit.stopped && !side.IsOver() {
			var at *time.Time
			if limit.deadline.Day != warnedOf {
				at = limit.nextWarning(side.Now())
			}

			version := limit.version
			hasChanged := side.WaitUntil(at, limit.title+"：提醒", func() bool { return limit.version != version })
			if !hasChanged && !side.IsOver() && side.Now().Before(limit.deadline.Due) {
				warnedOf = limit.deadline.Day
				side.limitNews.Near(side, warnedOf, side.awaitedHolders())
				side.Flush()
			}
		}
	})
}

// nextWarning returns the time of the clock's first alarm after now and before its deadline, or nil.
func (clock *Clock) nextWarning(now time.Time) *time.Time {
	isAhead := func(a procedure.Alarm) bool { return a.At.After(now) && a.At.Before(clock.deadline.Due) }
	i := slices.IndexFunc(clock.alarms, isAhead)
	if i < 0 || clock.IsPaused() {
		return nil
	}
	return new(clock.alarms[i].At)
}

// awaitedHolders returns the holders of the open tasks that the case waits for, and that somebody can answer.
func (c Case) awaitedHolders() (holders []procedure.Holder) {
	for _, t := range c.liveTasks() {
		if t.state == taskOpen && !t.unmanned && !t.round.stage.MayBeOptional() {
			holders = append(holders, t.holder)
		}
	}
	return holders
}
