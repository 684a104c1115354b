package sim

import (
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// earlierDayTaken counts the answers that were recorded with an earlier day.
const earlierDayTaken = "answer/earlier-day"

// answerOnEarlierDay sends an answer with a day on which its step happened, and reports whether it was accepted. Only a
// day from the offered one on may be. The task is then done on that day. If that gains time, the answer counts as
// backfilled. It waits for the superior only if it would be refused today.
func (c *Case) answerOnEarlierDay(t *Turn, offer cases.ActionView, body Object) bool {
	w := c.W
	earliest := offer.Needs.EarliestDay
	if before := offer.Needs.BeforeTask; before != nil {
		earliest = before.EarliestDay
	}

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
		due := page.Task.Due
		gainsTime := due != nil && !t.Task.Unmanned && !w.Now().Before(*due) && !page.Task.Late
		if gainsTime && !page.Task.Backfilled {
			c.Failf("happened.unconfirmed", "%s was due at %s, and is timely without a mark", t.Task.Stage, due)
		}
	} else {
		if !offer.Needs.EarlierOnly && !offer.Needs.Form {
			c.Failf("happened.waits", "%s lifts no refusal, and waits for a confirmation", t.Task.Stage)
		}
		w.Observe()
		// a hearing that has ended waits for no confirmation
		if c.TaskByID(t.Task.ID).DropCause != procedure.DropSilent {
			c.SettleCorrection(t.By, isTaken)
		}
	}

	if isTaken() {
		w.Coverage.Reach(earlierDayTaken)
		if page.Task.Backfilled {
			c.checkBackfillShown(page.Task)
		}
		if t.Done != nil {
			t.Done(r)
		}
		w.Observe()
		w.mayLoseEngineSoon()
	}

	return true
}

// checkBackfillShown holds that the auditor can list the case of a backfilled task, and that the report counts one.
func (c *Case) checkBackfillShown(t cases.TaskView) {
	var page struct{ Items []struct{ Number string } }
	c.W.Auditor.Get("/cases?altered=backfilled&text=" + c.Number).Into(&page)
	if !slices.Contains(page.Items, struct{ Number string }{c.Number}) {
		c.Failf("happened.unlisted", "%s is backfilled, and the auditor's filter lacks the case", t.Title)
	}

	today := c.W.Today()
	from := calendar.Later(t.HappenedOn, today.AddDays(-365))
	var report struct{ Figures struct{ Backfilled int } }
	c.W.Auditor.Get("/reports/performance?from=" + from.String() + "&to=" + today.String()).Into(&report)
	if report.Figures.Backfilled == 0 && from == t.HappenedOn {
		c.Failf("happened.unreported", "%s is backfilled, and the report counts no such task", t.Title)
	}
}

// isBackfill reports whether e is an answer, or the correction of its day, that only an earlier day makes timely.
func (c *Case) isBackfill(e cases.EventView) bool {
	var p struct{ Happened, Day struct{ Backfilled bool } }
	if e.Type == procedure.TaskAnswered || e.Type == procedure.OpinionCorrected {
		c.Decode(e.Data, &p)
	}
	return p.Happened.Backfilled || p.Day.Backfilled
}
