package elections

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/test/sim"
)

// partyModel drives 社区党组织换届选举.
func partyModel() sim.Model {
	return sim.Model{
		Name:   "party",
		Kinds:  []procedure.Kind{"party"},
		Weight: 2,
		Rounds: 4,
		File:   fileParty,
		Drive:  driveParty,
	}
}

// fileParty has a secretary file an election. Sometimes the street deploys one, which it can only do in a programme.
func fileParty(w *sim.World) {
	if w.Chance(4) && !slices.Contains(w.Without, catalog.Elections) {
		fileProgramme(w)
		return
	}
	filePartyIn(w, sim.Pick(w, w.Communities).Code)
}

func filePartyIn(w *sim.World, community string) *sim.Case {
	form := sim.Object{
		"term":  w.Between(2, 9),
		"day":   w.Today().AddDays(w.Between(20, 60)),
		"seats": sim.Pick(w, []int{3, 5, 5, 7}),
	}
	if w.Tape != nil { // slips need the optional fields too
		form["community"], form["organisation"] = community, "中共示例社区支部委员会"
	}
	c, r := w.File(w.Actor(community, procedure.PartySecretary), "party", form)
	r.Must()
	return c
}

type partyVote struct {
	Name string `json:"name"`
	For  int    `json:"for"`
}

// partyMeeting is the part of the form that a members' meeting fills in.
type partyMeeting struct {
	Held                           calendar.Date
	Due, Present, Issued, Returned int
	Votes, Again, More             []partyVote
	Fewer                          int
}

type partyForm struct {
	Refill      []partyVote // on the seats that the street's ruling has left open
	RefillAgain []partyVote `json:"refill_again"`
	RefillFewer int         `json:"refill_fewer"`
	Community   string
	Seats       int
	People      []string
	partyMeeting
	Unfit, Withdrawn, Deceased, Unseated []string
	RunoffPresent                        int `json:"runoff_present"`
	Secretary                            string
	Deputies                             []string
}

// partyRun is one election of a Party committee.
type partyRun struct {
	*sim.Case
	officials map[string]string // the account of a candidate who holds a post in the community, by his name
	audit     partyAudit
	scenario  sim.Scenario
}

func driveParty(c *sim.Case) sim.Driver {
	p := &partyRun{Case: c, officials: map[string]string{}}
	p.audit.run, p.scenario = p, sim.DrawScenario(c.W, 6, "reply/object", "vetting/object", "approve/object",
		"approval/object", "recheck/object", "reply/amend")
	if p.spoilsLeavers() {
		p.scenario.Draw(c.W, 50, "disqualify", "unseat")
	}

	return sim.Driver{
		Step:   p.step,
		Answer: p.answer,
		Check:  p.audit.check,
		Reviews: map[string]string{
			"reply":    "request",
			"vetting":  "recommend",
			"approve":  "recommend",
			"recheck":  "meeting",
			"base":     "meeting",
			"approval": "session",
		},
	}
}

func (p *partyRun) form() (f partyForm) {
	p.Decode(p.Filing.Form, &f)
	return f
}

// step lets the street move the day of the meeting, and take candidates or elected members off their lists.
func (p *partyRun) step() {
	w := p.W
	for _, a := range []struct{ during, stage string }{
		{"recommend", "move_day"},
		{"meeting", "disqualify"},
		{"approval", "unseat"},
	} {
		if p.At(a.during) && !p.At(a.stage) && (p.scenario.Take(a.stage) || w.Upset(15)) {
			p.Act(w.Actor(w.StreetOf(p.Community()), procedure.StreetOffice),
				sim.Object{"action": "amend", "stage": a.stage})
		}
	}
}

func (p *partyRun) answer(t *sim.Turn) {
	w := p.W
	p.scenario.Steer(t)
	switch t.Task.Stage {
	case "request":
		t.Form["day"], t.Form["seats"] = w.Today().AddDays(w.Between(20, 40)), sim.Pick(w, []int{3, 5, 7})
		if w.Chance(50) {
			p.recommend(t, t.Form["seats"].(int))
		}
	case "disqualify", "unseat":
		p.dropOut(t)
	case "recheck", "runoff_recheck":
		p.enterAgain(t)
	case "move_day":
		t.Form["day"], t.Doubtful = w.Today().AddDays(w.Between(-2, 60)), true
	case "reply":
		t.Form["departments"] = sim.Shuffled(w, sim.DepartmentsWith(procedure.AdmissionMember))[:w.Between(1, 2)]
		if w.Tape == nil && w.Chance(30) { // they vet on paper
			delete(t.Form, "departments")
		}
		if w.Tape == nil && w.Chance(50) {
			t.Form["clerks"] = []string{w.Appoint(p.Community(), procedure.Assistant).User}
		}
	case "vetting", "approve", "approval":
		if w.Upset(8) {
			t.Answer = procedure.Object
		}
	case "recommend":
		p.recommend(t, p.form().Seats)
	case "meeting":
		p.meet(t)
	case "base":
		t.Answer = sim.Pick(w, []procedure.Answer{procedure.Agree, procedure.Agree, procedure.Object})
	case "runoff":
		f := p.form()
		t.Form["again"] = p.runoff(f.count(true).tied, f.count(true).free, f.Present)
		t.Form["runoff_held"] = w.Today()
		t.Form["runoff_present"] = f.Present
		t.Form["runoff_issued"] = f.Present
		t.Form["runoff_returned"] = f.Present
	case "refill":
		p.refill(t)
	case "session":
		p.session(t)
	}
}

// recommend names a fifth more people than seats. The outgoing secretary usually stands again.
func (p *partyRun) recommend(t *sim.Turn, seats int) {
	w, left := p.W, p.form().leavers()
	var names []string
	if t.By.Role == procedure.PartySecretary && !hasPerson(left, t.By.Name) && w.Chance(60) {
		names, p.officials[t.By.Name] = []string{t.By.Name}, t.By.User
	}

	for n := seats + (seats+4)/5 + w.Between(0, 1); len(names) < n; {
		if name := w.PersonName(); !slices.Contains(names, name) && !hasPerson(left, name) {
			names = append(names, name)
		}
	}

	switch {
	case w.Upset(5):
		names, t.Doubtful = names[:seats], true
	case w.Upset(5):
		names[1], t.Doubtful = mistypedName(w, names[0]), true
	}

	t.Form["people"] = names
	t.Form["particulars"] = p.particulars(names)
}

// meet holds a members' meeting: the first vote, and whatever votes it makes necessary.
func (p *partyRun) meet(turn *sim.Turn) {
	world, form := p.W, p.form()
	if end := p.audit.displayEnd; !world.Today().After(end) { // the names are on display again
		world.Advance(end.End().Add(9 * time.Hour))
	}
	form.partyMeeting = partyMeeting{Held: world.Today(), Due: world.Between(15, 60)}
	quorum := (4*form.Due + 4) / 5
	form.Present = world.Between(quorum, sim.Pick(world, []int{quorum, form.Due}))
	if world.Upset(10) {
		form.Present = quorum - 1
	}

	if form.Present < quorum && world.Chance(50) {
		turn.Answer = "no_quorum"
		for _, field := range p.Stage("meeting").Asks {
			delete(turn.Form, field)
		}
		turn.Form["held"] = form.Held
		turn.Form["due"] = form.Due
		turn.Form["present"] = form.Present
		return
	}

	turn.Doubtful = turn.Doubtful || turn.Answer == "no_quorum" // drawn by mistake, it is refused if enough have come
	form.Issued, form.Returned = form.Present, form.Present
	if world.Upset(10) {
		form.Returned += sim.Pick(world, []int{-1, 1})
	}
	names := form.standing()
	if name := world.PersonName(); world.Upset(10) && !hasPerson(names, name) && !hasPerson(form.leavers(), name) {
		names = append(names, name)
	}

	form.Votes = p.vote(form, names, form.Seats)
	if world.Tape != nil && world.Chance(65) { // slips need the further votes too
		form.Due = 50
		form.Present = 40
		form.Issued = 40
		form.Returned = 40
		form.Votes = contestLastSeats(names, form.Seats, world.Between(1, 2), sim.Pick(world, []int{10, 22, 22, 26}))
	}

	if c := form.count(true); form.valid() && len(c.tied) == 0 && c.free > 0 {
		rest := slices.DeleteFunc(names, func(name string) bool { return hasPerson(c.members, name) })
		if world.Chance(70) || world.Tape != nil {
			form.More = p.vote(form, rest, c.free)
		}
		form.Fewer = world.Between((form.Present+1)/2, form.Present)
	}

	// A tie that matters only if the street counts those present may be left for later.
	if c := form.count(true); form.valid() && len(c.tied) > 0 && (len(form.count(false).tied) > 0 || world.Chance(40)) {
		form.Again = p.runoff(c.tied, c.free, form.Present)
	}

	if world.Upset(20) {
		turn.Doubtful = true
		v := &form.Votes[world.Rand.IntN(len(form.Votes))]
		switch world.Between(1, 5) {
		case 1:
			v.For = mistypedCount(world, v.For)
		case 2:
			v.Name = mistypedName(world, v.Name)
		case 3:
			v.Name = sim.Pick(world, []string{world.PersonName(), mistypedName(world, form.Votes[0].Name)})
		case 4:
			form.Held = form.Held.AddDays(-world.Between(1, 40))
		case 5:
			form.Again = nil
			form.More = nil
			form.Fewer = 0
		}
	}

	turn.Form["held"] = form.Held
	turn.Form["due"] = form.Due
	turn.Form["present"] = form.Present
	turn.Form["issued"] = form.Issued
	turn.Form["returned"] = form.Returned
	turn.Form["explanation"] = SheetExplanation
	turn.Form["votes"] = form.Votes
	turn.Form["again"] = append([]partyVote{}, form.Again...)
	turn.Form["more"] = append([]partyVote{}, form.More...)
	turn.Form["fewer"] = form.Fewer
	delete(turn.Form, "secretary")
	delete(turn.Form, "deputies")
	if members := form.count(false).members; len(members) > 1 && world.Chance(60) {
		turn.Form["secretary"], turn.Form["deputies"] = members[0], members[1:2]
	}
}

// vote gives out the marks of one vote. The last seats are often close to one of the two thresholds.
func (p *partyRun) vote(f partyForm, names []string, seats int) []partyVote {
	w := p.W
	votes, marks := make([]partyVote, len(names)), seats*f.Returned
	contested := 0
	if !w.Calm {
		contested = min(sim.Pick(w, []int{0, 1, 1, 2, seats}), seats)
	}

	for rank, i := range w.Rand.Perm(len(names)) {
		n := w.Between(0, f.Present/3)
		switch {
		case rank < seats-contested:
			n = w.Between(f.Due/2+1, f.Returned*9/10)
		case contested > 0 && rank <= seats:
			n = sim.Pick(w, []int{f.Present / 2, f.Present/2 + 1, f.Present/2 + 1, f.Due / 2, f.Due/2 + 1})
		}
		n = min(n, marks)
		votes[i], marks = partyVote{names[i], n}, marks-n
	}

	return votes
}

// contestLastSeats gives 28 votes to one candidate for each seat that is not contested. For the others, one more
// candidate than there are seats gets an equal number.
func contestLastSeats(names []string, seats, contested, equal int) (votes []partyVote) {
	counts := slices.Concat(
		slices.Repeat([]int{28}, seats-contested),
		slices.Repeat([]int{equal}, contested+1),
		make([]int, len(names)),
	)
	for i, name := range names {
		votes = append(votes, partyVote{name, counts[i]})
	}
	return votes
}

// runoff is a vote among equals that decides.
func (p *partyRun) runoff(tied []string, seats, voters int) (votes []partyVote) {
	for rank, name := range sim.Shuffled(p.W, tied) {
		n := 0
		if rank < seats {
			n = p.W.Between(voters/2+1, voters)
		}
		votes = append(votes, partyVote{name, n})
	}
	return votes
}

// session names secretary and deputy. Somebody who was not elected may hope that nobody notices.
func (p *partyRun) session(t *sim.Turn) {
	w, f := p.W, p.form()
	members := sim.Shuffled(w, f.members(p.audit.byPresent))
	if len(members) == 0 {
		w.Fatalf("party.no-committee", p.Number, "a secretary is to be elected by a committee without members")
	}
	leaders := members[:min(len(members), w.Between(1, 2))]
	switch {
	case w.Upset(25):
		leaders[w.Rand.IntN(len(leaders))], t.Doubtful = sim.Pick(w, f.People), true
	case w.Upset(8):
		leaders[0], t.Doubtful = mistypedName(w, leaders[0]), true
	}
	t.Form["secretary"], t.Form["deputies"] = leaders[0], leaders[1:]
}
