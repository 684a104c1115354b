package elections

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// recallModel drives 罢免居民委员会成员.
func recallModel() sim.Model {
	return sim.Model{
		Name:         "recall",
		Kinds:        []procedure.Kind{"recall"},
		Weight:       1,
		Rounds:       4,
		MaxCalmSteps: maxElectionSteps,
		File:         fileRecall,
		Drive:        driveRecall,
	}
}

// minSignatures is a tenth of the voters or households, or a third of the representatives (art. 20).
func minSignatures(mode string, all int) int {
	if mode == modeDelegates {
		return (all + 2) / 3
	}
	return (all + 9) / 10
}

func fileRecall(w *sim.World) {
	m := sittingCommittee(w)
	var people []sim.Object
	for _, s := range sim.Shuffled(w, m.members)[:sim.Pick(w, []int{1, 1, 1, 2})] {
		people = append(people, sim.Object{"name": s.Name, "office": s.Office})
	}

	by := sim.Pick(w, []string{m.mode, m.mode, sim.Pick(w, electionModes)})
	all := m.electorate(by)
	form := sim.Object{
		"community": m.code,
		"received":  w.Today().AddDays(-sim.Pick(w, []int{0, 2, 10, 75})),
		"by":        by,
		"people":    people,
		"serving":   len(m.members),
		"reasons":   "分管的账目没有公开。",
		"fresh":     "此后又有新的事实。",
	}

	drawClerks(w, form, m.code)
	if w.Upset(25) { // too few have signed, or the whole is understated
		typed := sim.Pick(w, []int{all, max(all/w.Between(2, 6), 1)})
		form["all"], form["signed"] = typed, minSignatures(by, typed)-w.Between(0, 1)
		if c, _ := w.File(m.filer(w), "recall", form); c != nil {
			if signed, _ := form["signed"].(int); signed < minSignatures(by, max(typed, m.rolls[by])) {
				c.Failf("recall.petition", "%d signatures are enough; the form says %d in all, the last roll %d",
					signed, typed, m.rolls[by])
			}
			return
		}
	}

	form["all"], form["signed"] = all, minSignatures(by, all)+w.Between(0, 3)
	_, r := w.File(m.filer(w), "recall", form)
	r.Must()
	if m.electedHere && w.Chance(15) {
		fileDepartureOf(w, m, sim.Pick(w, m.members).Name, "resignation")
	}
}

type recallForm struct {
	Community, Mode string
	Received, Day   calendar.Date
	Voters          int
	Verified        int
	People          []committeeSeat
}

// recallRun is one recall.
type recallRun struct {
	*sim.Case
	community *electionCommunity
	poll      *paperPoll
	accused   []string

	seen   int
	voters int // by the last roll when the vote was called, or else doubted
	// another number of voters, which was accepted with a warning because the street has verified none
	doubted   int
	announced calendar.Date // the day of the next vote
	recalled  []string
}

func driveRecall(c *sim.Case) sim.Driver {
	r := &recallRun{Case: c}
	r.community = electionCommunityOf(c.W, r.form().Community)
	for _, p := range r.form().People {
		r.accused = append(r.accused, p.Name)
	}
	r.poll = newPaperPoll(c, r.community)
	drawThorough(r.poll.scenario, c, "stuffed box")
	r.poll.recused = func(a *sim.Actor) bool { return r.community.isOneOf(c.W, a.User, r.accused) }
	return sim.Driver{Reviews: map[string]string{"check": ""}, Step: r.poll.stepBoxes, Answer: r.answer, Check: r.check}
}

func (r *recallRun) form() (f recallForm) {
	r.Decode(r.Filing.Form, &f)
	return f
}

func (r *recallRun) answer(t *sim.Turn) {
	w, m := r.W, r.community
	r.poll.decideBoxes(t)
	switch t.Task.Stage {
	case "check":
		if w.Chance(8) {
			t.Answer = procedure.Refuse
		}
	case "defence":
		t.Form["defence"] = sim.Pick(w, []string{"", "账目已经补公开。"})
		if isThorough(w) {
			t.Form["verified"], t.Form["roll_note"] = m.electorate(m.mode), "已对照户籍资料核实。"
			t.Form["defence"] = "账目已经补公开。"
		}
	case "call":
		day, voters := w.Today().AddDays(w.Between(10, 20)), m.electorate(m.mode)
		if last := r.form().Received.AddMonths(3); day.After(last) && w.Today().DaysUntil(last) >= 10 {
			day = last
		}
		t.Form["mode"] = m.mode
		t.Form["day"] = day
		t.Form["hours"] = "8:00 至 17:00"
		t.Form["stations"] = pollingStations(w, m.mode, voters)
		t.Form["voters"] = voters
		if m.mode == modeDelegates {
			t.Form["representatives"] = m.listNames(m.residents[:voters])
		}
		switch {
		case w.Upset(15):
			t.Form["voters"], t.Doubtful = mistypedCount(w, voters), true
			r.noteDoubt(t)
		case w.Upset(5) && m.electedHere:
			t.Form["mode"], t.Doubtful = sim.Pick(w, electionModes), true
		}
	case "count":
		r.poll.enterCount(t)
	case "witness":
		r.poll.witness(t)
	case "again":
		t.Form["next"] = w.Today().AddDays(w.Between(1, 10))
	}
}

// noteDoubt remembers the turn's number of voters if the page warns of it, and the answer is accepted.
func (r *recallRun) noteDoubt(t *sim.Turn) {
	isWarned := slices.ContainsFunc(t.Precheck().Findings, func(f procedure.Finding) bool {
		return f.Code == "recall.voters"
	})
	t.Done = func(response *sim.Response) {
		if response.OK() && isWarned && r.form().Verified == 0 {
			r.doubted = t.Form["voters"].(int)
		}
	}
}

func (r *recallRun) check() {
	m := r.community
	r.poll.checkBoxes()
	for ; r.seen < len(r.Events); r.seen++ {
		e := r.Events[r.seen].Event
		m.checkRecusal(r.Case, e, r.accused)
		switch e.Type {
		case procedure.NoticePosted:
			r.posted(e)
		case procedure.BallotCounted:
			r.counted(e)
		case procedure.CaseClosed:
			state := r.Case.Case.State
			if (state == procedure.Completed && len(r.recalled) == 0) ||
				(state == procedure.Rejected && len(r.recalled) > 0) {
				r.Failf("recall.result", "%v are recalled, and the case says: %s", r.recalled, r.Case.Case.Result)
			}
			m.checkByElection(r.Case)
		}
	}
}

func (r *recallRun) posted(e procedure.Event) {
	var notice procedure.Posted
	r.Decode(e.Data, &notice)
	m, f := r.community, r.form()
	switch notice.What {
	case "vote":
		r.voters = cmp.Or(r.doubted, m.rolls[m.mode], f.Voters)
		if f.Mode != m.mode || f.Voters != r.voters {
			r.Failf("recall.electorate",
				"%d of %s are called to vote; the committee was elected by %s, and the last roll has %d",
				f.Voters, f.Mode, m.mode, r.voters)
		}
		r.announced = sim.DatesInNotice(notice.Text)[0]
	case "again":
		r.announced = sim.DatesInNotice(notice.Text)[0]
	case "change":
		m.checkVacancy(r.Case, e, r.recalled)
	}
}

// counted: a member is recalled by more than half of the ballots of a valid vote, and by nothing else (art. 20).
func (r *recallRun) counted(e procedure.Event) {
	b, result := r.poll.counted(e)
	tally := r.poll.tally(b)
	if b.Day != r.announced || calendar.DateOf(e.At).Before(b.Day) {
		r.Failf("recall.day", "the vote is held on %s and counted on %s; announced was %s",
			b.Day, calendar.DateOf(e.At), r.announced)
	}

	valid := tally.state(r.community.mode, r.voters) == "valid"
	want := slices.DeleteFunc(slices.Clone(r.accused), func(name string) bool {
		return !valid || 2*tally.votes[officeRecalled][plainName(name)] <= tally.returned
	})
	r.recalled = nil
	for _, o := range result.Offices {
		r.recalled = append(r.recalled, o.Elected...)
	}

	if len(want) != len(r.recalled) ||
		slices.ContainsFunc(want, func(name string) bool { return !hasPerson(r.recalled, name) }) {
		r.Failf("recall.count", "%v are recalled, and should be %v: %+v of %d voters",
			r.recalled, want, tally, r.voters)
	}

	for _, name := range r.recalled {
		r.community.leave(name)
	}
}
