package sim

import (
	"maps"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// earlierDayTaken counts the answers that were recorded with an earlier day.
const earlierDayTaken = "answer/earlier-day"

// answerOnEarlierDay sends an answer with a day on which its step happened, and reports whether it was accepted. Only a
// day from that of the previous step on may be. The task is then done on that day: at once if that gains no time, and
// otherwise when the superior agrees.
func (c *Case) answerOnEarlierDay(t *Turn, offer cases.ActionView, body Object) bool {
	w := c.W
	earliest := offer.Needs.EarliestDay
	today := c.W.Today()
	day := today.AddDays(Pick(w, []int{-1, 1}))
	if !earliest.IsZero() {
		day = earliest.AddDays(w.Between(-1, earliest.DaysUntil(today)-1))
	}

	body = maps.Clone(body)
	body["happened"] = Object{"day": day.String(), "reason": "当天已经办了，没有及时登记"}
	r := t.By.Post("/tasks/"+t.Task.ID+"/actions", body)
	if !r.OK() {
		return false
	}

	if earliest.IsZero() || day.Before(earliest) {
		c.Failf("happened.day", "%s is accepted for %s; its earliest day is %s", t.Task.Stage, day, earliest)
	}
	w.HasCorrections = true // the models reckon their periods from the time of typing
	var page cases.TaskDetail

	isTaken := func() bool {
		w.Auditor.Get("/tasks/" + t.Task.ID).Into(&page)
		return page.Task.HappenedOn == day
	}
	if isTaken() {
		if due := page.Task.Due; due != nil && !t.Task.Unmanned && !w.Now().Before(*due) && !page.Task.Late {
			c.Failf("happened.unconfirmed", "%s was due at %s, and has become timely without a confirmation",
				t.Task.Stage, due)
		}
	} else {
		w.Observe()
		// a hearing that has ended waits for no confirmation
		if c.TaskByID(t.Task.ID).DropCause != procedure.DropSilent {
			c.SettleCorrection(t.By, isTaken)
		}
	}

	if isTaken() {
		w.Coverage.Reach(earlierDayTaken)
		if t.Done != nil {
			t.Done(r)
		}
		w.Observe()
		w.mayLoseEngineSoon()
	}

	return true
}
