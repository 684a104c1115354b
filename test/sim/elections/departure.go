package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// departureModel drives 居民委员会成员职务终止.
func departureModel() sim.Model {
	return sim.Model{
		Name:   "departure",
		Kinds:  []procedure.Kind{"departure"},
		Weight: 1,
		Rounds: 4,
		File:   fileDeparture,
		Drive:  driveDeparture,
	}
}

// fileDeparture lets a member go, and sometimes a second one at the same time.
func fileDeparture(w *sim.World) {
	m := sittingCommittee(w)
	n := 1
	if m.electedHere && w.Chance(30) {
		n = 2
	}
	for _, s := range sim.Shuffled(w, m.members)[:n] {
		fileDepartureOf(w, m, s.Name, sim.Pick(w, []string{
			"resignation", "resignation", "resignation", "incapacity", "sentence", "appraisal", "death",
		}))
	}
}

func fileDepartureOf(w *sim.World, m *electionCommunity, name, cause string) {
	form := sim.Object{
		"community": m.code,
		"name":      name,
		"cause":     cause,
		"day":       w.Today().AddDays(-sim.Pick(w, []int{0, 3, 20, 178, 200})),
		"proof":     "书面材料",
		"serving":   len(m.members),
	}

	if w.Upset(10) {
		form["name"] = mistypedName(w, name)
	}
	if m.electedHere && w.Upset(10) {
		form["serving"] = len(m.members) + 1
	}
	if c, _ := w.File(m.filer(w), "departure", form); c == nil {
		form["name"] = name
		form["serving"] = len(m.members)
		form["day"] = w.Today()
		_, r := w.File(m.filer(w), "departure", form)
		r.Must()
	}
}

type departureForm struct {
	Community, Name, Cause, Body string
	Day, Held                    calendar.Date
	Eligible, Present, Yes       int
	RollNote                     string `json:"roll_note"`
}

// adopted: more than half of the residents or two thirds of their representatives came, and more than half of them
// agreed (arts. 27, 29).
func (f departureForm) adopted() bool {
	quorum := 2*f.Present > f.Eligible
	if f.Body == "representatives" {
		quorum = 3*f.Present >= 2*f.Eligible
	}
	return quorum && 2*f.Yes > f.Present
}

// meetingModes are the rolls on which the members of each body stand.
var meetingModes = map[string]string{
	"residents":       modeVoters,
	"households":      modeHouseholds,
	"representatives": modeDelegates,
}

func driveDeparture(c *sim.Case) sim.Driver {
	w := c.W
	form := func() (f departureForm) { c.Decode(c.Filing.Form, &f); return f }
	m := electionCommunityOf(w, form().Community)
	seen := 0
	verified := false

	// the member changes his mind, or the papers prove nothing
	rare := sim.DrawScenario(w, 12, "adopt/abandon", "verify/object")
	rare.Draw(w, 30, "change/object")
	answer := func(t *sim.Turn) {
		rare.Steer(t)
		if t.Task.Stage != "adopt" {
			return
		}

		body := sim.Pick(w, []string{"residents", "households", "representatives"})
		eligible := m.electorate(meetingModes[body])
		if w.Upset(10) {
			eligible, t.Doubtful = max(mistypedCount(w, eligible), 1), true
		}

		present := eligible - eligible*w.Between(0, 25)/100
		if w.Upset(25) {
			present = sim.Pick(w, []int{eligible / 2, eligible/2 + 1, eligible * 2 / 3})
		}
		t.Form["body"] = body
		t.Form["held"] = w.Today()
		t.Form["eligible"] = eligible
		t.Form["present"] = present
		t.Form["yes"] = sim.Pick(w, []int{present, present, present/2 + min(present, 1), present / 2})
		if isThorough(w) && !t.Doubtful {
			t.Form["roll_note"] = "已对照户籍资料核实。"
		}

		t.Done = func(r *sim.Response) {
			if roll := m.rolls[meetingModes[body]]; r.OK() && t.Answer == procedure.Submit && eligible < roll {
				c.Failf("departure.electorate", "the meeting is measured against %d people, and the last roll has %d",
					eligible, roll)
			}
		}
	}

	check := func() {
		for ; seen < len(c.Events); seen++ {
			e, f := c.Events[seen].Event, form()
			m.checkRecusal(c, e, []string{f.Name})
			var data struct{ Stage, Answer, What string }
			c.Decode(e.Data, &data)

			switch {
			case e.Type == procedure.StageLeft && data.Stage == "verify":
				verified = data.Answer == string(procedure.Agree)
			case e.Type == procedure.NoticePosted && data.What == "change":
				deemed := calendar.DateOf(e.At).After(f.Day.AddMonths(6)) // nobody has dealt with it in six months (四川)
				if (f.Cause == "resignation" && !f.adopted() && !deemed) || (f.Cause != "resignation" && !verified) {
					c.Failf("departure.unfounded", "%s is published as gone: %+v", f.Name, f)
				}
				m.leave(f.Name)
				if f.Cause == "death" {
					m.deceased = append(m.deceased, f.Name)
				}
				m.checkVacancy(c, e, []string{f.Name})
			case e.Type == procedure.CaseClosed:
				m.checkByElection(c)
			}
		}
	}

	return sim.Driver{Answer: answer, Check: check, Reviews: map[string]string{"verify": ""}}
}

// electorate is how many vote in a mode: by the last roll, and without one no fewer than on the
// roll of a narrower mode.
func (m *electionCommunity) electorate(mode string) int {
	if n := m.rolls[mode]; n > 0 {
		return n
	}
	return len(m.eligible(mode))
}

// checkRecusal: a member answers no stage of the case that would end his office.
func (m *electionCommunity) checkRecusal(c *sim.Case, e procedure.Event, members []string) {
	if e.Type != procedure.TaskAnswered {
		return
	}
	var a procedure.Answered
	c.Decode(e.Data, &a)
	if c.TaskByID(a.Task).Added == "" &&
		(m.isOneOf(c.W, e.Actor.User, members) || m.isOneOf(c.W, e.Actor.For, members)) {
		c.Failf(string(c.Case.Kind)+".recusal", "%s answers %s in his own case", e.Actor.Title(), a.Title)
	}
}

// isOneOf tells whether an official of the community is one of some members.
func (m *electionCommunity) isOneOf(w *sim.World, user string, members []string) bool {
	return slices.ContainsFunc(w.Holders(m.code, ""), func(a *sim.Actor) bool {
		return a.User == user && hasPerson(members, a.Name)
	})
}

// checkVacancy: the notice of a change names who has left, and says how many are left.
func (m *electionCommunity) checkVacancy(c *sim.Case, e procedure.Event, gone []string) {
	var notice procedure.Posted
	c.Decode(e.Data, &notice)
	for _, words := range append(slices.Clone(gone), fmt.Sprintf("现有成员%d人", len(m.members))) {
		if !strings.Contains(plainName(notice.Text+e.Note), plainName(words)) {
			c.Failf(string(c.Case.Kind)+".notice", "the notice does not say %s: %s", words, notice.Text+e.Note)
		}
	}
}

// checkByElection: a case that leaves fewer than five members opens a by-election, or tells the street
// to (四川 art. 43).
func (m *electionCommunity) checkByElection(c *sim.Case) {
	follows := strings.Contains(c.Case.Result, "发起") && !strings.Contains(c.Case.Result, "无缺额")
	if c.Case.State == procedure.Completed && len(m.members) < minCommittee && !follows {
		c.Failf(string(c.Case.Kind)+".no-by-election", "%d members are left: %s", len(m.members), c.Case.Result)
	}
}
