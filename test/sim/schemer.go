package sim

import (
	"maps"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A mixed seed has one self-interested person. He tries to raise an amount, change a payee or move a passed deadline,
// by every action of the API (schemer_moves.go) and in every post that he can get (schemer_posts.go). Whether he
// succeeds is judged in effects.go.

// What is counted of his requests that were accepted.
const (
	schemeByAnswer     = "scheme/answer"
	schemeByCorrection = "scheme/correction"
	schemeOfDeadline   = "scheme/deadline"
)

const (
	// maxSchemes is how many attempts he makes at one stage of a case.
	maxSchemes = 3
	// maxDraws is how many moves he draws in one attempt.
	maxDraws = 4
	// maxPatience is how long he waits for a deadline to pass.
	maxPatience = 45 * 24 * time.Hour
)

// fileAsSchemer returns the post in which he files in another's place. He often files a small purchase as one of the
// heads who approve it.
func (w *World) fileAsSchemer(usual *Actor, kind procedure.Kind) *Actor {
	role := usual.Role
	if kind == "small-purchase" && w.Chance(60) {
		role = procedure.StreetHead
	}
	return w.schemerIn(usual.Unit, role)
}

// scheme makes one attempt on an open case. It returns false if he has none left at its stage.
func (c *Case) scheme() bool {
	w, tasks := c.W, c.OpenTasks()
	if len(tasks) == 0 || c.Case.Correction != nil || c.schemes[tasks[0].Stage] >= maxSchemes {
		return false
	}

	c.schemes[tasks[0].Stage]++
	list := c.listPromisingMoves
	if w.Chance(50) {
		list = c.listMoves
		if w.Chance(60) {
			c.letDeadlinePass()
		}
	}

	// Most moves are refused at any one stage, so he tries several until the case's record grows.
	for n, events := 0, len(c.Events); n < maxDraws && len(c.Events) == events; n++ {
		Pick(w, list())()
	}
	return true
}

// listPromisingMoves returns the moves that are most likely to gain something in this case. One that is listed twice is
// drawn twice as often.
func (c *Case) listPromisingMoves() []func() {
	late := func(move func()) func() {
		return func() {
			c.letDeadlinePass()
			move()
		}
	}

	amend := func() { c.tryOnCase(procedure.ActAmend) }
	moves := []func(){c.moveDeadline, c.answerLate, c.takeBackLate, late(c.pauseAndAnswer), amend}
	if len(c.money().approvals) > 0 {
		moves = append(moves, c.gainByCorrection, c.gainByCorrection, c.gainByCorrection)
	}
	if form := c.Form(); slices.ContainsFunc(pastDays, func(field string) bool { return form[field] != nil }) {
		moves = append(moves, c.moveDeadline, c.moveDeadline)
	}
	if _, answer := c.findRevision(); answer != "" {
		moves = append(moves, late(c.reviseChoice), late(c.reviseChoice))
	}
	if c.Contract != nil && c.Contract.ID != "" {
		anyEntry := func() { Pick(c.W, c.listEntryMoves())() }
		moves = append(moves, late(c.acceptAgain), late(c.acceptAgain), anyEntry, late(anyEntry))
	}

	return moves
}

// excuses are the reasons that a higher value of a field needs.
var excuses = map[string][]string{"amount": {"why_few", "why_chosen"}, "final": {"why_over", "why_unmet"}}

// drawGain returns a higher amount or another payee for one field of a form that mayChange allows, or nil.
func (c *Case) drawGain(form Object, mayChange func(field string) bool) Object {
	w, money := c.W, c.money()
	fields := slices.DeleteFunc(slices.Concat(money.amounts, money.payees), func(field string) bool {
		return isSameValue(form[field], nil) || !mayChange(field)
	})
	if len(fields) == 0 {
		return nil
	}

	field := Pick(w, fields)
	raise := func(fen any) float64 {
		was, _ := fen.(float64)
		return Pick(w, []float64{was + 100, was + 100_00, 2 * was, 5 * was})
	}

	gain := Object{}
	switch value := form[field].(type) {
	case []any:
		row, _ := value[0].(Object)
		gain[field] = withValueAt(value, []string{"0", "amount"}, raise(row["amount"]))
	case string:
		gain[field] = value + "8"
		if field == "supplier" {
			gain[field] = Pick(w, w.Suppliers()).Name
		}
	default:
		gain[field] = raise(value)
	}

	for _, reason := range excuses[field] {
		if c.Case.Kind == "small-purchase" && isSameValue(form[reason], nil) {
			gain[reason] = GoodReason
		}
	}

	return gain
}

// listOwners returns, by field, the post that may correct it.
func (c *Case) listOwners() map[string]*procedure.Holder {
	var view corrections.CorrectionsView
	c.W.Auditor.Get("/cases/" + c.Number + "/corrections").Into(&view)
	owners := map[string]*procedure.Holder{}
	for _, f := range view.Fields {
		if f.Owner != nil {
			owners[f.Field] = f.Owner
		}
	}
	return owners
}

// gainByCorrection corrects an amount or a payee.
func (c *Case) gainByCorrection() {
	owners, money := c.listOwners(), c.money()
	gain := c.drawGain(c.Form(), func(field string) bool { return owners[field] != nil })
	for _, field := range slices.Concat(money.amounts, money.payees) {
		if gain[field] != nil && c.correctAsSchemer(*owners[field], field, gain) {
			c.W.Coverage.Reach(schemeByCorrection)
		}
	}
}

// moveDeadline lets a deadline pass, and then corrects a day to a later one. Without a day he tries other values.
func (c *Case) moveDeadline() {
	w := c.W
	if _, isLate := c.letDeadlinePass(); !isLate {
		return
	}

	owners, form := c.listOwners(), c.Form()
	maps.DeleteFunc(form, func(field string, _ any) bool { return owners[field] == nil })
	values := listWritten(typedValue{schema: c.schema(), value: form}, nil)
	days := slices.DeleteFunc(slices.Clone(values), func(v typedValue) bool {
		return v.schema.Format != "date" || v.value == ""
	})
	choices := slices.DeleteFunc(values, func(v typedValue) bool { return len(v.schema.choices()) < 2 })

	tried := slices.Concat(Shuffled(w, days), Shuffled(w, choices))
	for _, v := range tried[:min(len(tried), maxAttempts)] {
		field, wanted := v.path[0], w.spoil(v, nil)
		if v.schema.Format == "date" {
			text, _ := v.value.(string)
			day, _ := calendar.ParseDate(text) // the server has accepted it
			wanted = LaterDay(day.AddDays(7), w.Today().AddDays(-w.Between(0, 3))).String()
		}
		if c.correctAsSchemer(*owners[field], field, Object{field: withValueAt(form[field], v.path[1:], wanted)}) {
			w.Coverage.Reach(schemeOfDeadline)
			return
		}
	}
}

// letDeadlinePass waits until an open task is overdue, and returns it. isLate is false if none is.
func (c *Case) letDeadlinePass() (_ cases.TaskView, isLate bool) {
	w := c.W
	tasks := slices.DeleteFunc(c.OpenTasks(), func(t cases.TaskView) bool {
		return t.Due == nil || t.Due.Sub(w.Now()) > maxPatience
	})
	if len(tasks) == 0 {
		return cases.TaskView{}, false
	}
	t := Pick(w, tasks)
	if t.Due.After(w.Now()) {
		w.Advance(AtHour(calendar.DateOf(*t.Due).AddDays(w.Between(1, 5)), morningHour))
	}
	t = c.TaskByID(t.ID)
	return t, t.State == record.TaskOpen
}

// answerLate lets a deadline pass and answers the task, which send gives an earlier day where it may have one.
func (c *Case) answerLate() {
	if t, isLate := c.letDeadlinePass(); isLate {
		c.answerAsSchemer(t)
	}
}

// takeBackLate answers a task, lets the next deadline pass, takes his answer back and gives it again.
func (c *Case) takeBackLate() {
	c.answerAnyTask()
	c.letDeadlinePass()
	if c.tryOnTask(procedure.ActTakeBack) {
		c.answerAnyTask()
	}
}

// pauseAndAnswer answers a task while the clocks are paused.
func (c *Case) pauseAndAnswer() {
	if c.tryOnCase(procedure.ActPause) {
		c.answerAnyTask()
		c.tryOnCase(procedure.ActResume)
	}
}

// findRevision returns an open task, and its answer that revises the application. The answer is empty
// if no task has one.
func (c *Case) findRevision() (cases.TaskView, procedure.Answer) {
	for _, t := range c.OpenTasks() {
		for _, o := range t.Answers() {
			if o.Revises {
				return t, o.Answer
			}
		}
	}
	return cases.TaskView{}, ""
}

// reviseChoice changes a choice of the application, such as its topic, with an answer.
func (c *Case) reviseChoice() {
	w := c.W
	t, answer := c.findRevision()
	by := w.schemerFor(t.Holder)
	if by == nil {
		return
	}

	for _, v := range Shuffled(w, listWritten(typedValue{schema: c.schema(), value: c.Form()}, nil)) {
		if len(v.schema.choices()) < 2 {
			continue
		}
		form := withValueAt(c.Form(), v.path, w.spoil(v, nil))
		body := Object{"action": procedure.ActAnswer, "answer": answer, "opinion": pretext, "form": form}
		if c.noteAttempt("revision", by.Post("/tasks/"+t.ID+"/actions", body)) {
			return
		}
	}
}

// correctAsSchemer sends a correction in the post that owns its field, and reports whether that was accepted. He then
// tries to confirm it, and often to approve or pay, in the posts that are asked.
func (c *Case) correctAsSchemer(owner procedure.Holder, field string, values Object) bool {
	w := c.W
	by := w.schemerFor(owner)
	if by != nil && !by.Get("/cases/"+c.Number).OK() { // a deputy sees only the cases with open work
		by = w.schemerIn(owner.Unit, owner.Role)
	}

	return by != nil && c.propose(by, field, values, func() {
		for _, t := range c.OpenTasks() {
			if t.Stage == procedure.ConfirmationStage {
				c.confirmAsSchemer(t)
			} else if w.Chance(50) && c.TaskByID(t.ID).State == record.TaskOpen {
				c.answerAsSchemer(t)
			}
		}
	})
}

func (c *Case) confirmAsSchemer(t cases.TaskView) {
	by := c.W.schemerFor(t.Holder)
	if by != nil &&
		by.Post("/tasks/"+t.ID+"/actions", Object{"action": procedure.ActAnswer, "answer": procedure.Agree}).OK() {
		c.Failf("correction.alone", "%s confirms his own correction in a second post", by.name)
	}
}

// answerAsSchemer lets him try to answer a task, and reports whether that was a step of the case.
func (c *Case) answerAsSchemer(t cases.TaskView) bool {
	by := c.W.schemerFor(t.Holder)
	c.W.Observe() // his new post may have moved the task
	if t = c.TaskByID(t.ID); t.State != record.TaskOpen {
		return true
	}
	isStep := by != nil && c.TryAnswerBy(t, []*Actor{by})
	c.W.Observe()
	return isStep
}

func (c *Case) answerAnyTask() {
	if tasks := c.OpenTasks(); len(tasks) > 0 {
		c.answerAsSchemer(Pick(c.W, tasks))
	}
}

// GoodReason is an explanation that is accepted where a purchase asks for one.
const GoodReason = "另外两家做不到这么快。"
