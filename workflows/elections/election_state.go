package elections

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// electionCase is the state of a running election or by-election. Each parallel branch (lane) has a copy, and all
// copies share what the pointers point to.
type electionCase struct {
	paperVote
	facts        *election.Facts
	roll         *rollState
	candidates   *candidatesState
	arrangements *arrangementsState
	ballot       *ballotState
	doubts       *resultDoubts
	handover     *handoverState
	// announced has the answer with which the notices of each stage were last published.
	announced map[string]procedure.Answer
}

// rollState is the state of the voters' roll.
type rollState struct {
	published time.Time
	madeFor   calendar.Date // the election day at its publication; zero: there is none
	outdated  bool          // it must be published again
	hearing   bool          // objections to it are awaited or being answered
	unheard   bool          // the objections to its last publication are not answered
	renewing  bool
}

// candidatesState is the state of the list of candidates.
type candidatesState struct {
	published    bool // the final list is published
	renominating bool // a withdrawal has left too few, and others are being nominated
	// datedStage is the open stage of that nomination, if it has a due day.
	datedStage string
	// An open task notices a change by comparing one of these counters with its earlier value.
	crowdings   int // corrections and disqualifications that may have changed whether a pre-selection is needed
	completions int // corrections that have shown that enough people are nominated after all
}

// arrangementsState is how far the election day is prepared.
type arrangementsState struct {
	published      bool // the places and proxies are published
	inFinalList    bool // the final list has just published them
	keepsPlaces    bool // only the proxies are asked again, because a correction has changed whether there are any
	modeChanges    int  // how many such corrections there were
	pendingChanges int  // how many further nominations and changes of the day the poll waits for
}

// resultDoubts is what the street must look into when it vets the winners and reviews the result.
type resultDoubts struct {
	noMeeting         bool   // no candidates' meeting is recorded; set only in versions with NoLateMeeting
	unlistedWinners   int    // how many of the elected are not on the voters' roll
	organisersWarning string // says that members of the election committee are elected; empty: none is
	closedTooEarly    []int  // the ballots whose polls were closed while people could still vote
}

// noteCount replaces the doubts about a ballot, and about those after it, with what its count has found.
func (d *resultDoubts) noteCount(j count.Judged) {
	d.unlistedWinners = j.Unlisted
	d.organisersWarning = j.OrganisersWarning()
	d.closedTooEarly = slices.DeleteFunc(d.closedTooEarly, func(n int) bool { return n >= j.Ballot })
	if j.ClosedTooEarly {
		d.closedTooEarly = append(d.closedTooEarly, j.Ballot)
	}
}

// handoverState is what the new committee has done.
type handoverState struct {
	recorded     bool
	leadersNamed bool // the group leaders and supervisors are published, and no result since
}

// newElectionCase returns the state of an election, and registers what follows from its amendments and
// from its annulment.
func newElectionCase(base caserun.Case, facts *election.Facts) electionCase {
	c := electionCase{
		paperVote:    newPaperVote(base, election.Count, election.Witnessing),
		facts:        facts,
		roll:         &rollState{},
		candidates:   &candidatesState{},
		arrangements: &arrangementsState{},
		ballot:       &ballotState{},
		doubts:       &resultDoubts{},
		handover:     &handoverState{},
		announced:    map[string]procedure.Answer{},
	}

	c.boxes = watchStations(base, func() *election.Decided { return facts.Decided })
	c.postResult = func(j count.Judged, day calendar.Date) {
		c.handover.leadersNamed = false // a supervisor, or a relative of one, may be among the new winners (art. 36)
		c.ballot.unvetted = j.Unvetted
		c.doubts.noteCount(j)
		c.postNoticesWithResult(election.Witnessing.Name, procedure.Agree, j.Counted, day)
	}

	c.heading = func() election.Heading { return facts.Heading() }
	c.endWhenVoid()
	announceEarlyEnd(c.Case, func() (string, string) { return facts.Title, facts.Street })
	c.cancelled = func() bool { return c.ballot.cancelled }
	c.watchCandidates()
	c.watchRemovals()
	c.watchArrangements()
	c.OnCorrection(func(lane caserun.Case, made procedure.Correction) { c.onLane(lane).followCorrection(made) })
	c.OnAmendment(election.MoveDay, func(lane caserun.Case) { c.onLane(lane).applyNewDay() })
	c.OnAmendment(election.MoveNext, func(lane caserun.Case) { c.onLane(lane).applyNextDay() })
	return c
}

// onLane returns the same election for use on the lane.
func (c electionCase) onLane(lane caserun.Case) electionCase {
	c.Case = lane
	return c
}
