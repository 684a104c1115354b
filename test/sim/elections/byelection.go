package elections

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// byElectionModel drives 补选. From its scheme on it is an election: see electionRun.
func byElectionModel() sim.Model {
	return sim.Model{
		Name:         "by-election",
		Kinds:        []procedure.Kind{"by-election"},
		Weight:       1,
		MaxCalmSteps: maxElectionSteps,
		File:         fileByElection,
		Drive:        driveElection,
	}
}

// fileByElection fills a vacancy. Where there is none, a member leaves first.
func fileByElection(w *sim.World) {
	m := sittingCommittee(w)
	if m.vacancies() == 0 {
		fileDepartureOf(w, m, sim.Pick(w, m.members).Name, "death")
		if len(m.members) == minCommittee { // the by-election opens by itself
			return
		}
		w.PlayOut()
		if m.vacancies() == 0 { // the street has found the death unproven
			return
		}
	}

	filer := m.filer(w)
	form := sim.Object{"community": m.code, "since": w.Today().AddDays(-w.Between(0, 20))}
	drawClerks(w, form, m.code)
	_, r := w.File(filer, "by-election", form)
	r.Must()
}

// sittingCommittee is a community with a committee: elected in this world, or before the product was used there.
func sittingCommittee(w *sim.World) *electionCommunity {
	const key = "election sitting"
	if m, ok := w.Memory[key].(*electionCommunity); ok && len(m.members) >= minCommittee &&
		w.Successor(m.code) == m.code {
		return m
	}

	m := electionCommunityOf(w, sim.Pick(w, w.Communities).Code)
	w.Memory[key] = m
	if m.members != nil || w.Chance(50) {
		fileElection(w, m.code)
		w.PlayOut()
		return m
	}

	m.mode, m.seats = sim.Pick(w, electionModes), map[string]int{
		officeChair:  1,
		officeVice:   1,
		officeMember: sim.Pick(w, []int{3, 3, 4, 5}),
	}

	for _, p := range sim.Shuffled(w, m.residents) {
		i := slices.IndexFunc(committeeOffices, func(office string) bool { return m.vacant(office) > 0 })
		if i >= 0 && !m.sits(p.name) && (p.woman || len(m.members) > 0) {
			m.members, m.women[p.name] =
				append(m.members, committeeSeat{Name: p.name, Office: committeeOffices[i]}), p.woman
		}
	}

	return m
}

func (m *electionCommunity) vacancies() int {
	return m.vacant(officeChair) + m.vacant(officeVice) + m.vacant(officeMember)
}

// filer is who files a case between two elections: the street or the community.
func (m *electionCommunity) filer(w *sim.World) *sim.Actor {
	if w.Chance(50) {
		return w.Actor(m.code, procedure.CommunityDirector)
	}
	return w.Actor(w.StreetOf(m.code), procedure.StreetOffice)
}

// scheme says who stays, which seats are filled, by whom and when.
func (e *electionRun) scheme(t *sim.Turn) {
	w, m := e.W, e.community
	var sitting []sim.Object
	for _, s := range m.members {
		sitting = append(sitting, sim.Object{
			"name":   s.Name,
			"office": s.Office,
			"sex":    (&elector{woman: m.women[plainName(s.Name)]}).sex(),
		})
	}

	for _, office := range committeeOffices {
		t.Form[seatFields[office]] = m.vacant(office)
	}
	day := w.Today().AddDays(w.Between(40, 55))
	if last := e.form().Since.AddMonths(3); day.After(last) && w.Today().DaysUntil(last) >= 35 { // 四川 art. 43
		day, t.Doubtful = last, true
	}

	switch {
	case w.Upset(6):
		t.Form["members"], t.Doubtful = m.vacant(officeMember)+1, true
	case w.Upset(6) && m.electedHere:
		sitting, t.Doubtful = sitting[1:], true
	case w.Upset(6):
		sitting[0]["name"], t.Doubtful = mistypedName(w, m.members[0].Name), true
	}

	t.Form["mode"] = sim.Pick(w, electionModes)
	t.Form["size"] = len(m.members) + m.vacancies()
	t.Form["sitting"] = sitting
	t.Form["day"] = day
	if t.Form["mode"] == modeDelegates { // they have no roll that would give their number
		t.Form["representatives"] = m.listNames(m.eligible(modeDelegates))
	}

	t.Done = func(r *sim.Response) {
		if !r.OK() {
			return
		}
		for _, office := range committeeOffices {
			if asked, _ := t.Form[seatFields[office]].(int); asked > m.vacant(office) {
				e.Failf("by-election.seats", "%d seats of %s are to be filled, and %d are vacant",
					asked, office, m.vacant(office))
			}
		}
	}
}

// onlyWomen: no woman stays, and the one seat to be filled is a member's (art. 8).
func (e *electionRun) onlyWomen() bool {
	var f struct {
		Chairs, Vices, Members int
		Sitting                []electionNominee
	}
	e.Decode(e.Filing.Form, &f)
	return e.audit.partial &&
		f.Chairs+f.Vices == 0 &&
		f.Members == 1 &&
		!slices.ContainsFunc(f.Sitting, func(p electionNominee) bool { return p.Sex == "female" })
}
