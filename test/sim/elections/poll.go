package elections

import (
	"net/http"
	"reflect"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// officeRecalled stands on the sheet of a recall in the place of an office.
const officeRecalled = "recalled"

// pollBallot is a ballot as the page of an election shows it.
type pollBallot struct {
	N        int
	Title    string
	Day      calendar.Date
	Voters   int
	Contests []pollContest
	Sheets   []pollStation
	Result   *struct{ Doubts []struct{ Station string } }
	Closes   time.Time
}

type pollStation struct {
	Station string
	Mobile  int
	Struck  int
	Agreed  bool
}

type pollContest struct {
	Office     string
	Seats      int
	Candidates []string
}

// pollSheet is a count sheet (计票单).
type pollSheet struct {
	Issued   int          `json:"issued"`
	Returned int          `json:"returned"`
	Offices  []pollOffice `json:"offices"`
}

type pollOffice struct {
	Office string      `json:"office"`
	Void   int         `json:"void"`
	Blank  int         `json:"blank"`
	Votes  []pollVotes `json:"votes"`
}

type pollVotes struct {
	Name    string `json:"name"`
	For     int    `json:"for"`
	Against int    `json:"against"`
}

// paperPoll casts and counts the ballots of an election, a by-election or a recall.
type paperPoll struct {
	*sim.Case
	community *electionCommunity
	scenario  sim.Scenario
	apathy    int                          // how often in 100 a ballot has a thin turnout
	boxes     map[int][]pollSheet          // what is in the boxes, by ballot and station
	entered   map[int]map[string]pollSheet // what two people have agreed on
	begun     map[int]bool                 // ballots of which a sheet has been typed
	allVoted  map[int]bool                 // ballots whose polls have closed early
	writtenIn map[string]bool
	log       boxLog
	opened    string // the amendment that is being answered as soon as it is opened

	tied       bool                    // the ballot is among people with equal votes
	ineligible func(name string) bool  // voters know that somebody cannot be elected
	recused    func(a *sim.Actor) bool // may not enter sheets
}

func newPaperPoll(c *sim.Case, community *electionCommunity) *paperPoll {
	rare := sim.DrawScenario(c.W, 15, "thin turnout", "stuffed box", "witness/object", "write-in",
		StageAddStation, StageSuspend, StageVoidBox, StageRepoll, StageRevokeBox)
	drawThorough(rare, c, StageAddStation, StageSuspend, StageVoidBox, StageRepoll, "early close")
	if rare[StageRevokeBox] { // it needs a decision to revoke
		rare[StageRepoll] = true
	}

	return &paperPoll{
		Case:      c,
		community: community,
		scenario:  rare,
		log:       boxLog{inForce: map[int]map[string][]string{}},
		apathy:    sim.Pick(c.W, []int{5, 10, 10, 50}),
		boxes:     map[int][]pollSheet{},
		entered:   map[int]map[string]pollSheet{},
		begun:     map[int]bool{},
		allVoted:  map[int]bool{},
		writtenIn: map[string]bool{},
	}
}

func (p *paperPoll) ballots() []pollBallot {
	var board struct{ Ballots []pollBallot }
	p.W.Auditor.Get("/elections/" + p.Number).Into(&board)
	return board.Ballots
}

// enterCount enters the sheets. The last one that is agreed ends the task, which then needs no answer.
func (p *paperPoll) enterCount(t *sim.Turn) {
	p.enterSheets()

	p.W.Observe()
	t.Skip = t.Skip || !slices.ContainsFunc(p.OpenTasks(), func(o cases.TaskView) bool { return o.ID == t.Task.ID })
}

// enterSheets has two people enter the sheet of every station that has none.
func (p *paperPoll) enterSheets() {
	ballots := p.ballots()
	b := ballots[len(ballots)-1]
	if b.Result != nil {
		return
	}

	p.awaitClose(b)
	p.checkBoxes()
	if len(p.boxes[b.N]) != len(b.Sheets) { // a station is added only before any sheet is entered
		p.boxes[b.N], p.entered[b.N] = p.cast(b), map[string]pollSheet{}
	}

	for i, s := range b.Sheets {
		counted := p.boxes[b.N][i]
		if s.Agreed || !p.awaitStation(b, s.Station, counted) {
			continue
		}
		if p.W.Upset(10) && p.enter(b.N, s.Station, p.miswritten(b, counted)) == nil {
			continue
		}
		if r := p.enter(b.N, s.Station, counted); r != nil {
			p.Failf("refused.sheet", "a sheet that was counted right is refused: %s", r)
		}
	}
}

// enter has a paper typed in by two people, the first of whom may have to correct a slip. It returns the
// refusal, if there is one.
func (p *paperPoll) enter(ballotNumber int, station string, paper pollSheet) *sim.Response {
	w := p.W
	var women []string
	for _, o := range paper.Offices {
		for _, v := range o.Votes {
			if p.writtenIn[plainName(v.Name)] && p.community.women[plainName(v.Name)] && !p.tied &&
				!slices.Contains(women, v.Name) {
				women = append(women, v.Name)
			}
		}
	}

	attempted := !p.begun[ballotNumber] && reflect.DeepEqual(paper, p.boxes[ballotNumber][0]) && w.Schemes(25)
	if attempted {
		p.enterAlone(ballotNumber, sim.Object{
			"station":     station,
			"count":       paper,
			"women":       women,
			"explanation": SheetExplanation,
		})
	}

	p.begun[ballotNumber] = true
	send := func(by *sim.Actor, sheet pollSheet) *sim.Response {
		return p.post(by, ballotNumber, station, sheet, women)
	}
	street := w.StreetOf(p.community.code)

	people := slices.Concat(
		activeClerks(p.Case, p.community.code),
		w.Holders(p.community.code, procedure.ElectionCommittee),
		w.Holders(p.community.code, procedure.Witness),
		w.Holders(street, procedure.StreetOffice),
	)

	var typists []*sim.Actor
	for i := 0; len(typists) < 2; i++ {
		if i == len(people) {
			people = append(people, w.Appoint(street, procedure.StreetOffice))
		}
		by := people[i]
		if len(typists) > 0 && typists[0].User == by.User {
			continue
		}

		if len(typists) == 1 && w.Upset(8) {
			slip := paper
			slip.Issued = paper.Issued + w.Between(1, 9)
			send(by, slip)
		}

		r := send(by, paper)
		if (r.Status == http.StatusForbidden || r.Status == http.StatusNotFound) && i < 12 {
			continue
		}

		// The first typist has agreed with the administrator's entry. The last such sheet ends the count.
		if attempted && (r.Says("count.settled") || r.Says("count.ballot")) {
			break
		}
		if !r.OK() {
			return r
		}

		typists = append(typists, by)
		if p.recused(by) {
			p.Failf("recusal.sheet", "%s has a stake in the vote and enters its count", by.Name)
		}
	}

	p.entered[ballotNumber][station] = paper
	return nil
}

// miswritten is a sheet with a mistake of whoever wrote the paper: both typists copy it.
func (p *paperPoll) miswritten(b pollBallot, s pollSheet) pollSheet {
	w := p.W
	s.Offices = slices.Clone(s.Offices)
	o := &s.Offices[w.Rand.IntN(len(s.Offices))]
	o.Votes = slices.Clone(o.Votes)
	if len(o.Votes) == 0 {
		return s
	}

	v := &o.Votes[w.Rand.IntN(len(o.Votes))]
	switch w.Between(1, 6) {
	case 1:
		s.Issued = mistypedCount(w, s.Issued)
	case 2: // the wrong row: the ballots that were printed
		s.Issued = b.Voters
	case 3:
		s.Returned = mistypedCount(w, s.Returned)
	case 4:
		v.For = mistypedCount(w, v.For)
	case 5:
		v.Name = mistypedName(w, v.Name)
	case 6: // those who wrote his name by hand have a row of their own
		byHand := v.For / 3
		v.For -= byHand
		o.Votes = append(o.Votes, pollVotes{Name: mistypedName(w, v.Name), For: byHand})
	}

	return s
}

// cast lets the voters come and fill in their ballots.
func (p *paperPoll) cast(b pollBallot) []pollSheet {
	w := p.W
	came := b.Voters * w.Between(75, 100) / 100
	switch {
	case p.allVoted[b.N]:
		came = b.Voters
	case p.scenario.Take("thin turnout"):
		came = b.Voters * w.Between(30, 50) / 100
	case w.Upset(p.apathy + 15*min(b.N-1, 2)): // fewer come each time
		came = b.Voters * w.Between(30, 55) / 100
	case w.Upset(10): // at the threshold
		came = sim.Pick(w, []int{b.Voters / 2, b.Voters * 2 / 3}) + w.Between(0, 1)
	}

	sheets, stuffed := make([]pollSheet, len(b.Sheets)), p.scenario.Take("stuffed box")
	for i := len(sheets) - 1; i >= 0; i-- {
		n := came / (i + 1)
		if mobile := b.Sheets[i].Mobile; mobile > 0 {
			n = min(n, mobile-b.Sheets[i].Struck)
			if w.Upset(15) {
				n = min(n+1, came)
			}
		}
		came -= n
		sheets[i] = pollSheet{Issued: n, Returned: n}
		switch {
		case !stuffed && w.Upset(15):
			sheets[i].Returned = max(n-w.Between(1, 2), 0)
		case stuffed && i == 0, w.Upset(4): // somebody has stuffed the box
			sheets[i].Returned += w.Between(1, 3)
		}
	}

	var favourites []string
	for _, c := range b.Contests {
		names, weights := p.popularity(c, &favourites)
		for i := range sheets {
			sheets[i].Offices = append(sheets[i].Offices, p.mark(c, names, weights, sheets[i].Returned))
		}
		if c.Office != officeRecalled && len(names) > c.Seats && w.Upset(15) {
			levelRace(sheets, c.Seats)
		}
	}

	return sheets
}

// popularity says whom voters think of for an office, and how well. A calm community agrees on as many
// as there are seats.
func (p *paperPoll) popularity(c pollContest, favourites *[]string) (names []string, weights []int) {
	w := p.W
	if c.Office == officeRecalled {
		for range c.Candidates {
			weights = append(weights, sim.Pick(w, []int{30, 50, 70, 85, 85}))
		}
		return c.Candidates, weights
	}

	names = slices.Clone(c.Candidates)
	electable := func(name string) bool { return p.tied || (!p.ineligible(name) && !hasPerson(*favourites, name)) }
	fit := slices.DeleteFunc(sim.Shuffled(w, names), func(name string) bool { return !electable(name) })
	for _, r := range sim.Shuffled(w, p.community.residents) {
		if p.tied || (len(fit) >= c.Seats && !p.scenario.Take("write-in") && !w.Upset(15)) {
			break
		}
		woman, named := p.community.women[r.name]
		if (named && woman != r.woman) || hasPerson(names, r.name) || !electable(r.name) ||
			(c.Office == officeWoman && !r.woman) {
			continue
		}
		p.writtenIn[r.name], p.community.women[r.name] = true, r.woman
		names, fit = append(names, r.name), slices.Insert(fit, w.Between(0, len(fit)), r.name)
	}

	fit = fit[:min(c.Seats, len(fit))]
	*favourites = append(*favourites, fit...)
	divided := w.Upset(35)
	for _, name := range names {
		switch {
		case divided:
			weights = append(weights, w.Between(3, 10))
		case slices.Contains(fit, name):
			weights = append(weights, 100)
		default:
			weights = append(weights, w.Between(1, 8))
		}
	}

	return names, weights
}

// mark fills in one office on the ballots of a box. At a recall a weight is the share of those in favour.
func (p *paperPoll) mark(c pollContest, names []string, weights []int, ballots int) pollOffice {
	w, o := p.W, pollOffice{Office: c.Office, Votes: []pollVotes{}}
	for _, name := range names {
		o.Votes = append(o.Votes, pollVotes{Name: name})
	}

	for range ballots {
		switch {
		case w.Chance(2):
			o.Void++
		case w.Chance(3) || len(names) == 0:
			o.Blank++
		case c.Office == officeRecalled:
			for i, share := range weights {
				if w.Chance(share) {
					o.Votes[i].For++
				} else {
					o.Votes[i].Against++
				}
			}
		default:
			left := slices.Clone(weights)
			for range min(c.Seats, len(names)) {
				i := drawByWeight(w, left)
				o.Votes[i].For, left[i] = o.Votes[i].For+1, 0
			}
		}
	}

	return o
}

func drawByWeight(w *sim.World, weights []int) int {
	sum := 0
	for _, weight := range weights {
		sum += weight
	}
	i := 0
	for n := w.Rand.IntN(sum); n >= weights[i]; i++ {
		n -= weights[i]
	}
	return i
}

// levelRace makes the race for the last seat of the last office a tie, which small numbers alone seldom do.
func levelRace(sheets []pollSheet, seats int) {
	last := len(sheets[0].Offices) - 1
	totals, order := make([]int, len(sheets[0].Offices[last].Votes)), []int{}
	for i := range totals {
		for _, s := range sheets {
			totals[i] += s.Offices[last].Votes[i].For
		}
		order = append(order, i)
	}
	slices.SortStableFunc(order, func(a, b int) int { return totals[b] - totals[a] })
	for _, s := range sheets {
		a, b := &s.Offices[last].Votes[order[seats-1]], &s.Offices[last].Votes[order[seats]]
		a.For, b.For = (a.For+b.For)/2, (a.For+b.For)/2
	}
}

func (p *paperPoll) witness(t *sim.Turn) {
	if p.W.Upset(8) {
		t.Answer = procedure.Object
	}
	p.scenario.Steer(t)
	p.judgeSheets(t)
}

// pollTally is a ballot added up by the model: votes by office and plain name.
type pollTally struct {
	issued, returned int
	votes            map[string]map[string]int
}

// tally adds up what was entered. A mobile box with more ballots than announced voters does not count,
// nor does a void box.
func (p *paperPoll) tally(b pollBallot) pollTally {
	t := pollTally{votes: map[string]map[string]int{}}
	for _, station := range b.Sheets {
		s := p.entered[b.N][station.Station]
		if (station.Mobile > 0 && s.Returned > station.Mobile-station.Struck) || p.isVoid(b.N, station.Station) {
			continue
		}
		t.issued, t.returned = t.issued+s.Issued, t.returned+s.Returned
		for _, o := range s.Offices {
			if t.votes[o.Office] == nil {
				t.votes[o.Office] = map[string]int{}
			}
			for _, v := range o.Votes {
				t.votes[o.Office][plainName(v.Name)] += v.For
			}
		}
	}
	return t
}

// state says whether a ballot counts: no more ballots came back than were issued, and more than half took part, or more
// than two thirds of the representatives (城市居民委员会组织法 arts. 19, 20).
func (t pollTally) state(mode string, voters int) string {
	switch {
	case t.returned > t.issued:
		return "void"
	case 2*t.returned <= voters, mode == modeDelegates && 3*t.returned <= 2*voters:
		return "too_few"
	}
	return "valid"
}

// pollResult is what the product has recorded of a ballot.
type pollResult struct {
	State   string
	Revote  *struct{}
	Seated  []committeeSeat
	Offices []struct {
		Office  string
		Elected []string
	}
}

// counted reads a recorded count, with its ballot.
func (p *paperPoll) counted(e procedure.Event) (pollBallot, pollResult) {
	var data struct{ Ballot int }
	var fields struct{ Result pollResult }
	p.Decode(e.Data, &data)
	p.Decode(e.Fields, &fields)
	return p.ballots()[data.Ballot-1], fields.Result
}
