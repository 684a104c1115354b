package elections

import (
	"slices"
	"strings"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// When something goes wrong at a polling station, a decision about it is entered as an amendment, which is a change to
// the running election. This file publishes such decisions and applies them to the current round of voting (the
// ballot).

// boxState is the state of the polling stations in the current ballot. It adds no command or event to the history until
// there is a decision about a station.
type boxState struct {
	decided func() *election.Decided // returns the decision in the current facts
	// ballot is the one in progress, with only its number, its incidents and the stations that they name.
	// Zero: there is none.
	ballot  count.Ballot
	ended   map[int]count.Ballot // the earlier ballots by number, whose decisions apply to a recount
	made    int                  // how many decisions the case has had
	pending int                  // how many of them are not yet applied to the ballot
}

// watchStations returns a new boxState, and registers its applyDecision for each amendment about a polling station.
func watchStations(c caserun.Case, decided func() *election.Decided) *boxState {
	boxes := &boxState{decided: decided, ended: map[int]count.Ballot{}}
	for _, stage := range election.IncidentStages() {
		if stage.Amends != nil {
			c.OnAmendment(stage, boxes.applyDecision)
		}
	}
	return boxes
}

// applyDecision publishes the latest decision about a station, and applies it to the current ballot.
func (b *boxState) applyDecision(c caserun.Case) {
	d := b.decided()
	if d == nil {
		return
	}

	b.made++
	b.pending++
	defer func() { b.pending-- }()
	c.Post(d.Notice)
	if b.ballot.N == 0 {
		return
	}

	b.ballot.Incidents = append(b.ballot.Incidents, elections.Incident{Decision: d.Decision})
	for _, name := range d.Stations {
		if station := (elections.Station{Name: name}); !slices.Contains(b.ballot.Stations, station) {
			b.ballot.Stations = append(b.ballot.Stations, station)
		}
	}

	c.Write("执行对投票站的决定", countActivities.DecideStations, nil, electionactivities.Deciding{
		Number:   c.Filing().Case,
		N:        b.ballot.N,
		Decision: d.Decision,
		Figures:  c.Filing().Figures,
		AsOf:     c.Corrections().AsOf(),
	})
}

// beginBallot makes ballot n the current one, keeping its station decisions if it is a recount, and returns the
// function that ends it.
func (b *boxState) beginBallot(n int, day calendar.Date) (end func()) {
	b.ballot = count.Ballot{N: n, Day: day, Incidents: b.ended[n].Incidents, Stations: b.ended[n].Stations}
	return func() { b.ended[n], b.ballot = b.ballot, count.Ballot{} }
}

// watchDecisions returns a condition that becomes true with the next decision about a station.
func (b *boxState) watchDecisions() func() bool {
	before := b.made
	return func() bool { return b.made != before }
}

// awaitStations has suspended polling stations ruled on, and waits until the last day of voting at any station has
// come. It returns that day.
func (c paperVote) awaitStations() calendar.Date {
	b := c.boxes
	for !c.IsOver() {
		c.WaitUntil(nil, "投票站的决定", func() bool { return b.pending == 0 })
		switch last := b.ballot.LastDay(); {
		case len(b.ballot.SuspendedStations()) > 0:
			c.ruleOnSuspension()
		case last.After(b.ballot.Day) && c.Today().Before(last):
			c.awaitMomentOr(election.WaitStationPoll, "投票站重新投票或者继续投票的日期", last.Start(),
				election.Repoll.Basis, b.watchDecisions())
		default:
			return last
		}
	}
	return b.ballot.Day
}

// lastVotingDay returns the last day on which a station has voted in the last ballot; zero if none was opened.
func (c paperVote) lastVotingDay() calendar.Date {
	n := len(c.ballots.opened)
	if n == 0 {
		return calendar.Date{}
	}
	ballot := c.boxes.ended[c.ballots.number(n)]
	ballot.Day = c.ballots.opened[n-1].day
	return ballot.LastDay()
}

// ruleOnSuspension asks the post that decides on ballot boxes to rule on the suspended stations.
func (c paperVote) ruleOnSuspension() {
	decider := caserun.AtSeat(election.VoidBox.Decider(c.Filing().Figures))
	about := strings.Join(c.boxes.ballot.SuspendedStations(), "、") + "已中止投票，原因和封存情况见公告"
	how := []caserun.Option{decider, caserun.About(about), caserun.Until(c.boxes.watchDecisions())}
	if c.UsesNewPath(gate.PollRulingIsDated.At(c.Today())) { // voters are waiting
		how = append(how, caserun.DueOn(c.Today()))
	}
	if c.Decide(election.PollRuling, how...) == procedure.Submit {
		c.boxes.applyDecision(c.Case)
	}
}
