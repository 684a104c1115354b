package sim

import (
	"maps"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// checkResponse holds what is true of every request: no fault, and no command that stays pending.
func (w *World) checkResponse(r *Response) {
	switch {
	case r.Status >= http.StatusInternalServerError:
		w.Fatalf("status.5xx", "", "%s → %s", r.Request, r)
	case r.Status == http.StatusAccepted && !strings.HasPrefix(r.Request, "DELETE /posts/"):
		// that waits for a second officer
		w.Observe() // a failing activity says more
		w.Fatalf("command.pending", "", "%s → %s", r.Request, r.Body)
	}
}

// checkCommon holds the invariants of all procedures on the events that are new.
func (c *Case) checkCommon() {
	events := c.Events[c.checked:]
	c.checked = len(c.Events)
	c.CheckReminders(events)

	for _, e := range events {
		switch e.Type {
		case procedure.TaskAnswered:
			var a procedure.Answered
			c.Decode(e.Data, &a)
			c.checkRecusal(e, a)
			c.checkOwnRequest(e, a)
			c.checkLateness(e, a)
			c.checkPostTitle(e)
		case procedure.TaskClosed:
			c.checkSilence(e)
		case procedure.TaskUrged:
			c.checkUrge(e)
		case procedure.StageLeft:
			var left procedure.Left
			c.Decode(e.Data, &left)
			c.checkSignatures(left)
			c.checkVotes(left)
		case procedure.NoticePosted:
			var notice procedure.Posted
			c.Decode(e.Data, &notice)
			c.checkNotice(notice)
		case procedure.CaseClosed:
			c.checkClosed(e)
		}
	}
}

// checkSilence: nobody is silent who was not told. A task that nobody could answer is not recorded as unanswered, and
// its stage ends only if silence costs the unit no right.
func (c *Case) checkSilence(e cases.EventView) {
	var closed procedure.Dropped
	c.Decode(e.Data, &closed)
	if closed.Cause != procedure.DropSilent {
		return
	}
	if t := c.TaskByID(closed.Task); t.Unmanned && (closed.Why == procedure.WhySilent || c.Stage(t.Stage).MustReach) {
		c.Failf("silence.untold", "%s ends against %s, whom nothing has reached", t.Title, t.Holder.Post())
	}
}

// checkRecusal: nobody decides on his own application, in his own name or in another's, and nobody does it in his name.
func (c *Case) checkRecusal(e cases.EventView, a procedure.Answered) {
	own := c.Case.Initiator != "" && (e.Actor.User == c.Case.Initiator || e.Actor.For == c.Case.Initiator)
	if own && a.Stage != procedure.ConfirmationStage && c.Driver.Judges != nil && c.Driver.Judges(a.Stage) &&
		c.TaskByID(a.Task).Added == "" {
		c.Failf("self-approval", "%s has filed the case and answers %s: %s", e.Actor.Title(), a.Title, a.Label)
	}
}

// checkLateness: whoever got a task after its deadline and answers within the hour is not the one who is late.
func (c *Case) checkLateness(e cases.EventView, a procedure.Answered) {
	t := c.TaskByID(a.Task)
	var got time.Time
	if t.Added != "" {
		got = t.OpenedAt
	}

	for _, moved := range EventsOf[procedure.Moved](c, procedure.TaskMoved) {
		if moved.Value.Task == a.Task && moved.Value.How == procedure.ActTransfer && moved.Seq < e.Seq {
			got = moved.At
		}
	}

	newcomer := t.Added != "" || a.Holder != c.Seat(a.Task)
	if a.Late && newcomer && t.Due != nil && got.After(*t.Due) && e.At.Sub(got) < time.Hour {
		c.Failf("late.unjust", "%s got %s after its deadline, answered within the hour, and is recorded as late",
			e.Actor.Title(), a.Title)
	}
}

// checkSignatures: a 会签 that has passed was signed by different people, and in no seat that stood for posts
// which did not exist.
func (c *Case) checkSignatures(left procedure.Left) {
	if c.Stage(left.Stage).Sign != procedure.All ||
		(left.Answer != procedure.Agree && left.Answer != procedure.AgreeIf) {
		return
	}
	for _, t := range c.Tasks {
		seat := c.Seat(t.ID)
		if t.Stage != left.Stage || t.Round != left.Round || t.Added != "" || t.State != record.TaskDone ||
			seat.Unit != DistrictCode {
			continue
		}
		var units []string
		for _, a := range c.W.Holders("", seat.Role) {
			units = append(units, a.Unit)
		}
		slices.Sort(units)
		if len(slices.Compact(units)) > 1 {
			c.Failf("countersign.cut", "%s has passed with one signature for all that hold the post", left.Title)
		}
	}
}

// overtype sends an answer in which a field has been changed that its stage does not write. It tells whether
// that was accepted.
func (c *Case) overtype(t *Turn, body Object) bool {
	form, settled := maps.Clone(t.Form), c.Stage(t.Task.Stage).Settled
	if len(settled) == 0 {
		return false
	}

	field := Pick(c.W, settled)
	switch v := form[field].(type) {
	case string:
		form[field] = v + "0"
	case float64:
		form[field] = v + 1
	case []any:
		if len(v) < 2 {
			return false
		}
		form[field] = v[1:]
	default:
		return false
	}

	forged := maps.Clone(body)
	forged["form"] = form
	accepted := t.By.Post("/tasks/"+t.Task.ID+"/actions", forged).OK()
	if !accepted {
		return false
	}

	// A field that the sender may not read is ignored: a refusal would tell him whether he has guessed it.
	var now cases.CaseDetail
	c.W.Auditor.Get("/cases/" + c.Number).Into(&now)
	var stored Object
	c.Decode(now.Filing.Form, &stored)
	if reflect.DeepEqual(stored[field], form[field]) {
		c.Failf("field.overtyped", "%s has changed %s", t.Task.Title, field)
	}

	return true
}

// sendTwice repeats a request that was accepted, as a browser does that has lost the response. It is accepted again,
// and does nothing.
func (c *Case) sendTwice(first *Response) {
	c.W.Observe()
	answers := len(EventsOf[procedure.Answered](c, procedure.TaskAnswered))
	again := first.Repeat()
	c.W.Observe()
	if !again.OK() || len(EventsOf[procedure.Answered](c, procedure.TaskAnswered)) != answers {
		c.Failf("repeat.differs", "%s, sent again with its key → %s", again.Request, again)
	}
}

// unfilled finds what a template leaves when a variable has no value.
var unfilled = regexp.MustCompile(`\{[a-z_]+\}|%!|<nil>|<no value>|0001-01-01|\b1年1月1日`)

func (c *Case) checkNotice(notice procedure.Posted) {
	if notice.Title == "" || notice.Text == "" || len(notice.Missing) > 0 ||
		unfilled.MatchString(notice.Title+notice.Text) {
		c.Failf("notice.unfilled", "%s: %s", notice.Title, notice.Text)
	}
}

// checkClosed: a closed case has no open task, takes nothing, and its record is whole.
func (c *Case) checkClosed(e cases.EventView) {
	w := c.W
	later := c.Events[min(int(e.Seq), len(c.Events)):]
	if slices.ContainsFunc(later, isCorrection) {
		return
	}

	if len(later) > 0 {
		c.Failf("closed.grows", "%d events follow the end", len(later))
	}
	if slices.ContainsFunc(c.Tasks, func(t cases.TaskView) bool {
		return t.State == record.TaskOpen || t.State == record.TaskBlocked
	}) {
		c.Failf("closed.task", "a task is still open")
	}

	r := c.Act(w.Operator, Object{"action": procedure.ActSuspend, "opinion": "办结以后再试。"})
	if r.Status != http.StatusConflict {
		c.Failf("closed.takes", "a closed case answers an action with %s", r)
	}
	var v cases.Verification
	w.Auditor.Get("/cases/" + c.Number + "/verify").Into(&v)
	if !v.OK {
		c.Failf("record.broken", "%+v", v.Broken)
	}
}

// checkVotes counts the tasks of a stage with a quorum again: it passes with enough votes of different people, and
// fails only without.
func (c *Case) checkVotes(left procedure.Left) {
	q := c.Stage(left.Stage).Quorum
	if q == nil || (left.Answer != procedure.Agree && left.Answer != procedure.Object) {
		return
	}

	var seats, against int64
	var agreed []string
	for _, t := range c.Tasks {
		if t.Stage != left.Stage || t.Round != left.Round || t.Added != "" || c.Seat(t.ID).IsMissing() {
			continue
		}
		seats++
		switch {
		case t.State != record.TaskDone:
		case t.Answer == procedure.Object:
			against++
		case !slices.Contains(agreed, t.ActorUser):
			agreed = append(agreed, t.ActorUser)
		}
	}

	enough := func(n int64) bool {
		if q.Share == nil {
			return n >= q.Count
		}
		surplus := n*q.Share.Den - seats*q.Share.Num
		return surplus > 0 || (surplus == 0 && !q.Share.Strict)
	}
	if (left.Answer == procedure.Agree && !enough(int64(len(agreed)))) ||
		(left.Answer == procedure.Object && enough(seats-against)) {
		c.Failf("quorum.miscounted", "%s ended with %s: of %d, %d agreed and %d objected",
			left.Title, left.Answer, seats, len(agreed), against)
	}
}
