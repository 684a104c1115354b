package elections

import (
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// ScriptedParty is a Party election of three out of four candidates, whose steps a test takes itself.
type ScriptedParty struct {
	*sim.Case
	Secretary, Street *sim.Actor
}

var PartyCandidates = []string{"丁一", "于二", "王三", "李四"}

// staffParty returns a script without a case: the first community's only secretary, and its street's Party office.
func staffParty(w *sim.World) ScriptedParty {
	community := w.Communities[0]
	return ScriptedParty{
		Secretary: sim.AppointOnly(w, community.Code, procedure.PartySecretary),
		Street:    sim.AppointOnly(w, community.Parent, procedure.StreetParty),
	}
}

// partyRequest is the application of the scripted Party election.
func partyRequest(w *sim.World) sim.Object {
	return sim.Object{"term": 4, "day": w.Today().AddDays(30), "seats": 3}
}

// FileScriptedParty has the secretary file a Party election, which no model drives or audits.
func FileScriptedParty(w *sim.World) ScriptedParty {
	p := staffParty(w)
	c, r := w.FileDriven(p.Secretary, "party", partyRequest(w), func(*sim.Case) sim.Driver { return sim.Driver{} })
	r.Must()
	p.Case = c
	return p
}

// Vetters returns the first n of the departments that can vet candidates.
func Vetters(n int) []string { return sim.DepartmentsWith(procedure.AdmissionMember)[:n] }

// AskVetters has the street agree to the election, and name n departments that vet the candidates.
func (p ScriptedParty) AskVetters(n int) {
	sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: sim.Object{"departments": Vetters(n)}}).Must()
}

// Nominate takes the election to the approval of its candidates.
func (p ScriptedParty) Nominate() {
	p.AskVetters(1)
	sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{Form: sim.Object{"people": PartyCandidates}}).Must()
	sim.SendAnswer(p.Case, "vetting", procedure.Agree, sim.Reply{}).Must()
}

func PartyVotes(votes ...int) (rows []partyVote) {
	for i, n := range votes {
		rows = append(rows, partyVote{PartyCandidates[i], n})
	}
	return rows
}

// programmeForm is the application with which a street deploys both elections of the first community.
func programmeForm(w *sim.World) sim.Object {
	return sim.Object{
		"parts":       "both",
		"communities": []string{w.Communities[0].Code},
		"term":        7,
		"day":         w.Today().AddDays(75),
		"chooser":     "representatives",
		"party_term":  4,
		"party_day":   w.Today().AddDays(30),
		"party_seats": 3,
	}
}

// DeployParty has a street deploy both elections of a community, with some clerks, and returns the Party's.
func DeployParty(w *sim.World, clerks ...string) ScriptedParty {
	p, form := staffParty(w), programmeForm(w)
	if len(clerks) > 0 {
		form["clerks"] = clerks
	}

	programme := sim.MustFile(sim.AppointOnly(w, p.Street.Unit, procedure.StreetOffice), "election-programme", form)
	p.Case = w.Case(sim.EventsOf[procedure.Child](programme, procedure.ChildOpened)[0].Value.Case)
	return p
}

// request has the secretary ask to elect, and name the candidates.
func (p ScriptedParty) request(people ...string) {
	form := sim.Object{
		"term":        4,
		"day":         p.W.Today().AddDays(30),
		"seats":       3,
		"people":      people,
		"particulars": (&partyRun{}).particulars(people),
	}
	sim.SendAnswer(p.Case, "request", procedure.Submit, sim.Reply{Form: form}).Must()
}

// Display takes the election to the display of its candidates, who are vetted on paper.
func (p ScriptedParty) Display(people ...string) {
	p.request(people...)
	sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: sim.Object{}}).Must()
	sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{Attach: true}).Must()
}

// Recheck has the street enter the votes of a meeting of all 50 members a second time.
func (p ScriptedParty) Recheck(votes []partyVote) *sim.Response {
	rows := partyMeeting{Due: 50, Present: 50, Issued: 50, Returned: 50, Votes: votes}.secondEntry()
	return sim.SendAnswer(p.Case, "recheck", procedure.Agree, sim.Reply{Form: sim.Object{"second": rows}})
}
