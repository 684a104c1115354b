package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// maxElectionSteps is more than twice the answers that an election with a few rare events takes.
const maxElectionSteps = 120

// electionModel drives 居民委员会换届选举.
func electionModel() sim.Model {
	return sim.Model{
		Name:         "election",
		Kinds:        []procedure.Kind{"election"},
		Weight:       4,
		MaxCalmSteps: maxElectionSteps,
		Drive:        driveElection,
		File:         func(w *sim.World) { fileElection(w, sim.Pick(w, w.Communities).Code) },
	}
}

func fileElection(w *sim.World, community string) {
	form := sim.Object{
		"community": community,
		"term":      w.Between(2, 12),
		"day":       w.Today().AddDays(w.Between(55, 75)),
		"chooser":   sim.Pick(w, []string{"assembly", "representatives"}),
	}

	drawClerks(w, form, community)
	street := w.Actor(w.StreetOf(community), procedure.StreetOffice)

	_, r := w.File(street, "election", form)
	if r.Says("election.passed") { // a long holiday lies in the way: the refusal asks for a later day
		form["day"] = w.Today().AddDays(75)
		_, r = w.File(street, "election", form)
	}

	r.Must()
}

// electionForm is what the model reads of the form of an election or a by-election.
type electionForm struct {
	Community                string
	Day, Since               calendar.Date
	Mode                     string
	Chairs, Vices, Members   int
	Voters                   int
	People                   []electionNominee
	Sitting                  []committeeSeat
	Withdrawn, Barred        []string
	Deceased, Retired, Unfit []string
	Stations                 []electionStation
	Checks                   []struct{ Name, Result string }
	Disqualified, Organisers []string
	Representatives          []string
	StruckVoters             []struct{ Name string } `json:"struck_voters"`
	AddedVoters              []string                `json:"added_voters"`
}

type electionStation struct {
	Name, Place    string
	Groups, Voters []string
	Mobile         int
}

// electionRun is one election or by-election.
type electionRun struct {
	*sim.Case
	community *electionCommunity
	poll      *paperPoll
	audit     electionAudit
	scenario  sim.Scenario

	roll       []*elector          // nil: none was imported
	numbers    map[*elector]string // on the roll
	objections []string            // that have no answer yet
	nominees   map[string]*elector // by plain name
	onDuty     map[string]bool     // names of staff and agents
	nominating string              // the stage that a further nomination follows
	added      []string            // by that nomination
	leaveTried map[string]bool     // tasks and stages in which a withdrawal was reported
	replace    bool                // the street has objected to a nominee
	incomplete bool                // only the first nominee is registered
	late       bool                // a step was refused because its day has passed
	badDays    int                 // new election days that were refused in a row
	movedFrom  calendar.Date       // the election day before a move that the street is about to take back

	struck       []struckVoter // off the imported roll, since its publication
	understaffed bool          // the final list was refused, because the election committee has too few members

	additions       map[string]int // how often each addition was opened
	mobileAdditions int            // how often the amendment that adds voters to a mobile box was tried
}

// driveElection plays an election, but ends a repeated one at once: scripts play those.
func driveElection(c *sim.Case) sim.Driver {
	if c.Form()["repeats"] != nil {
		return sim.Driver{Step: func() { sim.Terminate(c, "另行组织。").Must() }}
	}

	e := &electionRun{
		Case:       c,
		nominees:   map[string]*elector{},
		onDuty:     map[string]bool{},
		leaveTried: map[string]bool{},
		additions:  map[string]int{},
	}

	e.community = electionCommunityOf(c.W, e.form().Community)
	e.poll = newPaperPoll(c, e.community)
	e.audit = newElectionAudit(e)
	e.scenario = sim.DrawScenario(c.W, 12, "vetting/replace", "final/nominate", "decision/publish", "crowded",
		"first nominee", "no proxies", "withdrawal")
	e.scenario.Draw(c.W, 30, "review/object", "move_day")
	e.scenario.Draw(c.W, 40, "bar/abandon", "revetting/replace", "arrange/nominate", "move_next")
	e.scenario.Draw(c.W, 30, "unfit", "declines", "early_leave", "early_leave, abandoned", "late_leave",
		"late_leave, abandoned")
	e.scenario.Draw(c.W, 35, "disqualify", "correct_roll", "change_organisers", "restore voter", "dropped nominee")
	drawThorough(e.scenario, c, "correct_roll", "crowded", "withdrawal", "reinstatement", "unfit", "review/object",
		"declines", "late_leave", "reopened sheets")
	if c.W.Tape != nil {
		delete(e.scenario, "bar/abandon") // the property needs the fields of a further ballot
	}

	return sim.Driver{
		Step:    e.step,
		Answer:  e.answer,
		Check:   e.audit.check,
		Reviews: map[string]string{"vetting": "nomination", "revetting": "renomination", "review": "count"},
	}
}

func (e *electionRun) form() (f electionForm) {
	e.Decode(e.Filing.Form, &f)
	return f
}

// street is a clerk of the street who has no stake in the election.
func (e *electionRun) street() *sim.Actor {
	w, street := e.W, e.W.StreetOf(e.community.code)
	clerks := slices.DeleteFunc(w.Holders(street, procedure.StreetOffice), func(a *sim.Actor) bool {
		return slices.Contains(w.TwoLevels, a.User)
	})
	if len(clerks) == 0 {
		return w.Appoint(street, procedure.StreetOffice)
	}
	return sim.Pick(w, clerks)
}

// step lets residents object to the roll, and the street move the election day.
func (e *electionRun) step() {
	e.poll.stepBoxes()
	e.openLeave()
	e.openRemoval()
	e.openStandDown()
	e.openMobileAddition()
	e.openAdditions()
	e.openLateMeeting()
	e.waiveVettingLimit()
	if e.W.Model.Mixed && e.At("review") && e.scenario.Take("reopened sheets") {
		e.poll.reopenSheets()
	}
	if e.roll != nil && e.Waiting("objections") != nil && e.W.Upset(12) {
		e.objectToRoll()
	}

	drawn := e.At("vetting") && e.scenario.Take("move_day")
	if !e.At("move_day") && e.movedFrom.IsZero() && (e.late || drawn || (e.audit.ballots == 0 && e.W.Upset(1))) {
		e.Act(e.street(), sim.Object{"action": "amend", "stage": "move_day"})
	}
	if !e.movedFrom.IsZero() && !e.At("move_day") &&
		!e.Act(e.street(), sim.Object{"action": "amend", "stage": "move_day"}).OK() {
		e.movedFrom = calendar.Date{}
	}
	if e.Waiting("next_ballot") != nil && !e.At("move_next") && (e.scenario.Take("move_next") || e.W.Upset(5)) {
		e.Act(e.organiser(), sim.Object{"action": "amend", "stage": "move_next"})
	}
}

func (e *electionRun) answer(turn *sim.Turn) {
	world := e.W
	fill := map[string]func(*sim.Turn){
		"scheme":             e.scheme,
		"committee":          e.committee,
		"method":             e.method,
		"roll":               e.publishRoll,
		"decision":           e.answerObjections,
		"nomination":         e.nominate,
		"renomination":       e.renominate,
		"vetting":            e.vet,
		"revetting":          e.vet,
		"preselection":       e.preselect,
		"final":              e.publishFinal,
		"stand_down":         e.standDown,
		"place":              e.place,
		"proxies":            e.proxies,
		"count":              e.poll.enterCount,
		"witness":            e.poll.witness,
		"arrange":            e.arrange,
		"move_next":          e.arrange,
		"new_day":            e.newDay,
		"move_day":           e.newDay,
		"review":             e.review,
		"bar":                e.bar,
		"leaders":            e.leaders,
		"write_in_vetting":   e.decideOnEach,
		"early_leave":        e.leave,
		"late_leave":         e.leave,
		"disqualify":         e.disqualify,
		"correct_roll":       e.correctPaperRoll,
		"change_organisers":  e.changeOrganisers,
		"more_nominees":      e.adding(e.addNominee),
		"change_place":       e.adding(e.place),
		"more_proxies":       e.adding(e.proxies),
		"candidates_meeting": e.leaveMeetingOpen,
		"late_meeting":       e.adding(e.dateLateMeeting),
		stageAddMobile:       e.addMobileVoter,
	}[turn.Task.Stage]

	if !strings.HasSuffix(turn.Task.Stage, "_leave") && (e.At("early_leave") || e.At("late_leave")) {
		turn.Skip = true
		return
	}
	e.scenario.Steer(turn)
	if fill != nil {
		fill(turn)
	}

	if isThorough(world) {
		e.fillOptional(turn)
	}

	if e.poll.decideBoxes(turn) || turn.Skip {
		return
	}

	if e.Stage(turn.Task.Stage).EditsForm && e.audit.seats != nil && world.Upset(3) {
		e.overtype(turn)
	}

	done := turn.Done
	turn.Done = func(r *sim.Response) {
		if done != nil {
			done(r)
		}
		if turn.Task.Stage == "final" && !r.OK() && r.Says("election.organiser") {
			e.understaffed, turn.Doubtful = true, true
		}
		moves := slices.Contains([]string{"scheme", "new_day", "move_day"}, turn.Task.Stage)
		if !moves && (r.Says("election.passed") || r.Says("election.late") || r.Says("election.order")) {
			e.late, turn.Doubtful = true, true
		}
	}
}

// overtype changes what an earlier stage has established.
func (e *electionRun) overtype(t *sim.Turn) {
	w, f := e.W, e.form()
	t.Doubtful = true
	switch w.Between(1, 3) {
	case 1:
		t.Form["day"] = f.Day.AddDays(sim.Pick(w, []int{-7, -1, 1, 7, 63}))
	case 2:
		t.Form["members"] = f.Members + 1
	case 3:
		if e.roll != nil {
			t.Form["voters"] = mistypedCount(w, f.Voters)
		}
	}
}

// others are residents with different names who neither stand nor sit.
func (e *electionRun) others(from []*elector, n int) (out []*elector) {
	var names []string
	for _, p := range sim.Shuffled(e.W, from) {
		if len(out) < n && e.nominees[p.name] == nil && !slices.Contains(names, p.name) &&
			!(e.audit.partial && e.community.sits(p.name)) {
			out, names = append(out, p), append(names, p.name)
		}
	}
	return out
}

func electorNames(people []*elector) (names []string) {
	for _, p := range people {
		names = append(names, p.name)
	}
	return names
}

func (e *electionRun) committee(t *sim.Turn) {
	names := electorNames(e.others(e.community.residents, 10))
	if chair := e.W.Actor(e.community.code, procedure.ElectionCommittee).Name; !slices.Contains(names, chair) {
		names[0] = chair
	}
	n := sim.Pick(e.W, []int{3, 5, 5, 7})
	t.Form["organisers"], t.Form["reserves"] = names[:n], names[n:n+e.W.Between(0, 3)]
}

func (e *electionRun) method(t *sim.Turn) {
	w := e.W
	size, vices := sim.Pick(w, []int{5, 5, 5, 6, 7, 9}), w.Between(0, 2)
	if w.Upset(5) {
		size, t.Doubtful = sim.Pick(w, []int{4, 10}), true
	}
	t.Form["mode"] = sim.Pick(w, electionModes)
	t.Form["chairs"] = 1
	t.Form["vices"] = vices
	t.Form["members"] = size - 1 - vices
}

func (e *electionRun) arrange(t *sim.Turn) {
	w := e.W
	t.Form["next"] = w.Today().AddDays(w.Between(0, 7))
	if w.Upset(5) {
		t.Form["next"], t.Doubtful = w.Today().AddDays(-w.Between(1, 30)), true
	}
	// an amendment must change something
	t.Doubtful = t.Doubtful || (t.Task.Stage == "move_next" && fmt.Sprint(t.Form["next"]) == e.Form()["next"])
	if t.Task.Stage == "arrange" {
		e.decline(t)
	}
	e.offerRenomination(t, 60)
}

// newDay chooses another election day. Whether it leaves enough time is for the product to say; after a refusal a
// later one is tried.
func (e *electionRun) newDay(t *sim.Turn) {
	if t.Task.Stage == "move_day" && !e.movedFrom.IsZero() {
		e.moveDayBack(t)
		return
	}

	w, old := e.W, e.form().Day
	day := sim.LaterDay(old, w.Today()).AddDays(sim.Pick(w, []int{3, 7, 7, 14, 14, 21, 35}) + 10*e.badDays)
	if w.Upset(10) {
		day = old.AddDays(-w.Between(1, 14))
	}

	t.Form["day"] = day
	t.Skip = false
	t.Doubtful = e.badDays < 8
	if t.Task.Stage == "move_day" && (e.late || w.Calm) {
		t.Answer = procedure.Submit
	}

	t.Done = func(r *sim.Response) {
		e.badDays++
		if !r.OK() {
			return
		}
		if t.Task.Stage == "move_day" && t.Answer == procedure.Submit && !e.late && w.Chance(35) {
			e.movedFrom = old
		}
		e.late, e.badDays = false, 0
	}
}

// moveDayBack takes a move of the election day back. That is refused if a period would be too short by now.
func (e *electionRun) moveDayBack(t *sim.Turn) {
	day := e.movedFrom
	t.Form["day"] = day
	t.Answer = procedure.Submit
	t.Skip = false
	t.Doubtful = true
	e.movedFrom = calendar.Date{}
	t.Done = func(r *sim.Response) {
		e.W.Observe()
		if r.OK() && e.form().Day != day {
			e.Failf("election.day.back", "the day is moved back to %s, and the form has %s", day, e.form().Day)
		}
	}
}

func (e *electionRun) review(t *sim.Turn) {
	e.checkReviewShowsRemovals(t)
	if len(e.audit.elected()) > 0 && e.W.Upset(30) {
		t.Answer = procedure.Object
	}
}

// bar names somebody whose election is void.
func (e *electionRun) bar(t *sim.Turn) {
	w, elected := e.W, e.audit.elected()
	if len(elected) == 0 || t.Answer == procedure.Abandon {
		t.Answer = procedure.Abandon
		return
	}
	name := sim.Pick(w, elected).Name
	switch {
	case w.Upset(10):
		name, t.Doubtful = mistypedName(w, name), true
	case w.Upset(8):
		name, t.Doubtful = sim.Pick(w, e.form().People).Name, true
	}
	t.Form["barred"] = append(e.form().Barred, name)
}

func (e *electionRun) leaders(t *sim.Turn) {
	free := slices.DeleteFunc(electorNames(e.others(e.community.residents, 12)), e.community.sits)
	// before the review
	free = slices.DeleteFunc(free, func(name string) bool { return seatOf(e.audit.elected(), name) != nil })
	if elected := e.audit.elected(); len(elected) > 0 && e.W.Upset(20) {
		free[0], t.Doubtful = sim.Pick(e.W, elected).Name, true
	}
	t.Form["supervisors"] = free[:3]
	if isThorough(e.W) && len(free) > 3 {
		t.Form["group_leaders"] = []sim.Object{{"name": free[3], "group": "1组"}}
	}
	t.Done = func(r *sim.Response) {
		if r.OK() && seatOf(e.audit.elected(), free[0]) != nil {
			e.Failf("election.supervisor", "%s is elected, and is published as a supervisor", free[0])
		}
	}
}

// pollingStations are one to three stations, the last of which may be a mobile box.
func pollingStations(w *sim.World, mode string, voters int) []sim.Object {
	n := w.Between(1, 3)
	if mode == modeDelegates {
		n = 1
	}
	stations := make([]sim.Object, n)
	for i := range stations {
		stations[i] = sim.Object{"name": fmt.Sprintf("第 %d 投票站", i+1), "place": "党群服务中心"}
	}

	if n > 1 && w.Chance(35) {
		stations[n-1] = sim.Object{"name": "流动票箱", "place": "各楼栋", "mobile": min(w.Between(2, 8), voters)}
	}
	if !slices.ContainsFunc(stations, func(s sim.Object) bool { return s["mobile"] != nil }) {
		for i := range n - 1 { // the last station gets the other groups
			stations[i]["groups"] = []string{fmt.Sprintf("%d组", i+1)}
		}
	}

	return stations
}
