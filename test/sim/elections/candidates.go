package elections

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// electionNominee is a row of the list of nominees, and later of candidates.
type electionNominee struct {
	Name     string `json:"name"`
	No       string `json:"no,omitempty"`
	Office   string `json:"office"`
	Sex      string `json:"sex"`
	By       string `json:"by"`
	Signed   int    `json:"signed,omitempty"`
	Relative string `json:"relative,omitempty"`
	electionParticulars
}

// candidateMargin is how many more candidates than seats may stand (四川 art. 20).
func candidateMargin(office string) int {
	if office == officeMember {
		return 3
	}
	return 1
}

// standing are those on the list who have not withdrawn.
func (f electionForm) standing() []electionNominee {
	return slices.DeleteFunc(slices.Clone(f.People), func(p electionNominee) bool {
		return hasPerson(f.left(), p.Name)
	})
}

func (f electionForm) seats() map[string]int {
	return map[string]int{officeChair: f.Chairs, officeVice: f.Vices, officeMember: f.Members}
}

func nomineesFor(people []electionNominee, office string) []electionNominee {
	return slices.DeleteFunc(slices.Clone(people), func(p electionNominee) bool { return p.Office != office })
}

func nomineeNames(people []electionNominee) (names []string) {
	for _, p := range people {
		names = append(names, p.Name)
	}
	return names
}

func (e *electionRun) stands(p *elector) bool {
	return e.nominees[p.name] == p && hasPerson(nomineeNames(e.form().standing()), p.name)
}

// anyCandidate is somebody who stands, or a resident when the list names nobody whom the model knows.
func (e *electionRun) anyCandidate() *elector {
	for _, p := range sim.Shuffled(e.W, e.form().standing()) {
		if known := e.nominees[plainName(p.Name)]; known != nil {
			return known
		}
	}
	return sim.Pick(e.W, e.voters())
}

// newNominee nominates a voter who has not been named in this election.
func (e *electionRun) newNominee(office string, womanOnly bool) electionNominee {
	w := e.W
	womanOnly = womanOnly || e.onlyWomen()
	sitting := e.form().Sitting

	free := slices.DeleteFunc(e.others(e.voters(), len(e.voters())), func(p *elector) bool {
		return e.poll.writtenIn[p.name] ||
			e.onDuty[p.name] ||
			hasPerson(e.community.deceased, p.name) ||
			seatOf(sitting, p.name) != nil
	})

	i := slices.IndexFunc(free, func(p *elector) bool { return p.woman || !womanOnly })
	if i < 0 { // a small roll of representatives: any resident can stand
		free, i = []*elector{e.community.add(w, w.PersonName()+"新")}, 0
		free[0].woman = true
	}

	p := free[i]
	e.nominees[p.name], e.community.women[p.name] = p, p.woman
	row := electionNominee{Name: p.name, Office: office, Sex: p.sex(), By: "party"}
	row.No, _ = e.named(sim.Object{}, "name", "no", p)["no"].(string)
	if w.Chance(30) {
		row.By, row.Signed = "voters", w.Between(10, 25)
	}
	if isThorough(w) {
		row.electionParticulars = drawParticulars(w)
	}

	return row
}

func (e *electionRun) nominate(t *sim.Turn) {
	w, f := e.W, e.form()
	people := f.People
	switch {
	case len(people) == 0 && e.scenario.Take("first nominee"):
		t.Form["people"], t.Doubtful = e.firstNominees(f)[:1], true // the window may have closed
		t.Done = func(r *sim.Response) { e.incomplete = r.OK() }
		return
	case len(people) == 0, e.incomplete:
		people = e.firstNominees(f)
	case e.lacking(f):
		people = e.toppedUp(f)
	case e.replace:
		i := w.Rand.IntN(len(people))
		gone := people[i]
		// who has passed a vetting stays
		if hasPerson(nomineeNames(e.audit.vetted), gone.Name) || e.audit.foundFit[plainName(gone.Name)] {
			people = append(people, e.newNominee(gone.Office, false))
			break
		}
		people[i] = e.newNominee(gone.Office, gone.Sex == "female")
		for i := range people {
			if samePerson(people[i].Relative, gone.Name) {
				people[i].Relative = ""
			}
		}
	default:
		people = append(people, e.newNominee(sim.Pick(w, people).Office, false))
	}

	if w.Upset(8) {
		t.Doubtful = true
		p := &people[w.Rand.IntN(len(people))]
		switch w.Between(1, 3) {
		case 1:
			p.By, p.Signed = "voters", 9
		case 2:
			p.Name = mistypedName(w, p.Name)
		case 3:
			twice := *p
			twice.Name = mistypedName(w, p.Name)
			people = append(people, twice)
		}
	}

	t.Form["people"] = people
	t.Done = func(r *sim.Response) { e.replace, e.incomplete = e.replace && !r.OK(), e.incomplete && !r.OK() }
}

func (e *electionRun) firstNominees(f electionForm) (people []electionNominee) {
	w := e.W
	clear(e.nominees) // the nominees of a list that was refused
	for _, office := range committeeOffices {
		seats := f.seats()[office]
		if seats == 0 {
			continue
		}
		n := seats + w.Between(1, candidateMargin(office))
		if w.Chance(8) || e.scenario.Take("crowded") {
			n = seats + candidateMargin(office) + 1
			if isThorough(w) { // one may fail the vetting
				n++
			}
		}
		for range n {
			people = append(people, e.newNominee(office, false))
		}
	}

	pair := w.Rand.Perm(len(people))
	if w.Chance(15) {
		people[pair[0]].Relative = people[pair[1]].Name
	}
	return people
}

func (e *electionRun) vet(t *sim.Turn) {
	if e.W.Upset(10) {
		t.Answer = "replace"
	}
	if e.W.Chance(70) || len(e.form().Unfit) > 0 {
		e.decideOnEach(t)
	}
	t.Done = func(r *sim.Response) { e.replace = r.OK() && t.Answer == "replace" && t.Task.Stage == "vetting" }
}

// waiveVettingLimit has the street's head allow a late vetting, in every fourth world.
func (e *electionRun) waiveVettingLimit() {
	const stage = "late_vetting"
	if e.W.Seed%4 != 3 || !e.At("vetting") || e.leaveTried[stage] {
		return
	}
	e.leaveTried[stage] = true
	e.scenario[stage+"/abandon"] = e.W.Seed%8 == 7
	e.Act(e.W.Actor(e.W.StreetOf(e.community.code), procedure.StreetHead),
		sim.Object{"action": "amend", "stage": stage})
}

// publishFinal enters the candidates, the polling places and the proxies.
func (e *electionRun) publishFinal(t *sim.Turn) {
	e.shortlist(t)
	e.dropNominee(t)
	e.checkSettledRoll()

	e.addAnswerOf(e.place, t)
	if e.form().Mode != modeDelegates {
		e.addAnswerOf(e.proxies, t)
	}
}

// addAnswerOf lets fill write the fields of another stage into a turn, and check the response too.
func (e *electionRun) addAnswerOf(fill func(*sim.Turn), t *sim.Turn) {
	part := *t
	part.Done = nil
	fill(&part)
	t.Doubtful = t.Doubtful || part.Doubtful
	if part.Done != nil && t.Answer == procedure.Submit {
		own := t.Done
		t.Done = func(r *sim.Response) {
			if own != nil {
				own(r)
			}
			part.Done(r)
		}
	}
}

// shortlist keeps as many nominees as may stand.
func (e *electionRun) shortlist(t *sim.Turn) {
	w, f := e.W, e.form()
	var people []electionNominee
	for _, office := range committeeOffices {
		of := sim.Shuffled(w, nomineesFor(f.standing(), office))
		people = append(people, of[:min(len(of), f.seats()[office]+candidateMargin(office))]...)
	}

	if w.Upset(10) {
		t.Doubtful = true
		p := &people[w.Rand.IntN(len(people))]
		switch w.Between(1, 3) {
		case 1:
			*p = e.newNominee(p.Office, false)
		case 2:
			p.Name = mistypedName(w, p.Name)
		case 3:
			other := &people[w.Rand.IntN(len(people))]
			p.Office, other.Office = other.Office, p.Office
		}
	}

	t.Form["people"] = people
	e.offerRenomination(t, 5)
}

// openStandDown opens the amendment that records a withdrawal before the polling day.
func (e *electionRun) openStandDown() {
	isPossible := e.At("candidates_meeting") ||
		e.At("place") ||
		e.Waiting("polling") != nil ||
		e.Waiting("next_ballot") != nil
	if !isPossible || e.At("stand_down") {
		return
	}
	if e.scenario["withdrawal"] ||
		(e.scenario["reinstatement"] && len(e.form().Withdrawn) > 0 && e.audit.ballots == 0) || e.W.Upset(8) {
		e.Act(e.W.Actor(e.community.code, procedure.ElectionCommittee),
			sim.Object{"action": "amend", "stage": "stand_down"})
	}
}

// standDown lets a candidate withdraw. Somebody who lost the pre-selection steps in where there is one.
func (e *electionRun) standDown(t *sim.Turn) {
	w, f := e.W, e.form()
	if e.reinstate(t) {
		return
	}
	if len(f.standing()) == 0 || (t.Skip && !e.scenario.Take("withdrawal")) {
		t.Skip, t.Answer = false, procedure.Abandon
		return
	}
	t.Skip = false

	gone := sim.Pick(w, f.standing())
	e.furtherNominationFollows(t.Task.Stage)
	t.Form["withdrawn"] = append(f.Withdrawn, gone.Name)
	t.Doubtful = true // it may leave too few, or a successor may hold a proxy
	if w.Tape != nil {
		t.Done = func(r *sim.Response) { e.scenario["withdrawal"] = !r.OK() } // the property needs one
	}

	for _, next := range nomineesFor(e.audit.vetted, gone.Office) {
		if !hasPerson(nomineeNames(f.People), next.Name) {
			t.Form["people"] = append(f.People, next)
			return
		}
	}

	if w.Upset(15) {
		t.Form["people"] = append(f.People, e.newNominee(gone.Office, false))
	}
}

// isShortOfDisqualified reports whether a disqualification has left some office with too few candidates.
func (f electionForm) isShortOfDisqualified() bool {
	return len(f.Disqualified) > 0 && slices.ContainsFunc(committeeOffices, func(office string) bool {
		return f.seats()[office] > 0 && len(nomineesFor(f.standing(), office)) <= f.seats()[office]
	})
}

// offerRenomination asks for a further nomination where the stage offers one: now and then, and if the
// final list needs it.
func (e *electionRun) offerRenomination(t *sim.Turn, percent int) {
	offered := slices.ContainsFunc(t.Offers, func(o cases.ActionView) bool { return o.Answer == "nominate" })
	if offered && (e.W.Upset(percent) || (t.Task.Stage == "final" && e.form().isShortOfDisqualified())) {
		t.Answer = "nominate"
	}
	e.nominating, e.added = t.Task.Stage, nil
}

// renominate adds people where too few stand, in the place of those to whom the street has objected.
func (e *electionRun) renominate(t *sim.Turn) {
	w, f := e.W, e.form()
	f.People = slices.DeleteFunc(f.People, func(p electionNominee) bool {
		return slices.Contains(e.added, p.Name) && !hasPerson(nomineeNames(e.audit.vetted), p.Name)
	})

	var added []electionNominee
	isForOpenSeats := e.nominating == "arrange" || len(e.audit.elected()) > 0
	for _, office := range committeeOffices {
		seats, missing := f.seats()[office], 0
		switch {
		case seats == 0:
		case isForOpenSeats: // whether enough stand for them already is for the product to say
			if seatsTaken(e.audit.elected(), office) < seats && w.Chance(60) {
				missing, t.Doubtful = 1, true
			}
		case e.nominating == "final" && w.Chance(40):
			missing = 1
		default:
			missing = seats + 1 - len(nomineesFor(f.standing(), office))
		}
		for range missing {
			added = append(added, e.newNominee(office, isForOpenSeats))
		}
	}

	t.Form["people"] = append(f.People, added...)
	t.Done = func(r *sim.Response) {
		if r.OK() {
			e.added = nomineeNames(added)
		}
	}
}
