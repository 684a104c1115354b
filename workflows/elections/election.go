package elections

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Election is the workflow of the election of a residents' committee, from the announcement of its day to the handover.
func Election(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var matter election.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: matter.Title, Communities: []string{matter.Community}}
	}
	k, err := caserun.Open(ctx, election.Procedure(), filing, &matter, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := newElectionCase(k, &matter)

	if matter.Repeat != nil {
		c.prepareRepeat()
	} else {
		c.postNotices("", procedure.NoAnswer)
		c.CopyTo("请按选举日做好准备", election.Outgoing, "")
		c.prepareElection()
		c.registerVoters()
		c.MakeIrrevocable()
		c.selectCandidates()
	}
	elected := c.holdElection()
	keepResultOnEarlyEnd(c.Case)
	if matter.Has(election.HandoverAfterReview) {
		c.Together(c.listHandoverWork(caserun.Never)...)
	}
	mandates := &procedure.Mandates{Seats: matter.Chairs + matter.Vices + matter.Members, Filled: elected.Sitting}
	result := fmt.Sprintf("新一届居民委员会已产生：应选 %d 人，当选 %d 人", mandates.Seats, mandates.Filled)
	c.Links().ReportVote(procedure.VoteResult{All: elected.Voters, Cast: elected.Returned, Seated: elected.Sitting, Text: result})
	return c.CloseWith(procedure.Outcome{State: procedure.Completed, Result: result, Mandates: mandates})
}

// holdElection prepares and runs the ballots, and returns the last result. If turnout was too low or the day was missed, it has a
// new day set and starts again.
func (c electionCase) holdElection() (elected procedure.Counted) {
	c.holdBallots(func(standing int, _ procedure.Counted) {
		if c.IsOver() {
			return
		}
		var poll pollOutcome
		if standing > 0 {
			poll = c.resumePoll(standing)
		} else {
			poll = c.holdPoll(1, withCandidatesMeeting)
		}
		for poll.needsNewDay() {
			c.setNewDay()
			if c.IsOver() {
				break
			}
			poll = c.holdPoll(poll.ballot, withoutCandidatesMeeting) // the same people stand
		}
		elected = poll.result
	})
	return elected
}

// Whether the candidates meet the residents before a poll.
const (
	withCandidatesMeeting    = true
	withoutCandidatesMeeting = false
)

// pollOutcome is how the ballots that began on one election day have ended.
type pollOutcome struct {
	dayMissed bool // the preparations ended too late, so nobody voted
	result    procedure.Counted
	ballot    int // the number of the last ballot, or of the next one if a new day is needed
}

func (p pollOutcome) needsNewDay() bool {
	return p.dayMissed || p.result.State == rules.ElectionTooFew
}

// holdPoll prepares the election day, and runs the ballots from the n-th on.
func (c electionCase) holdPoll(n int, meet bool) pollOutcome {
	if !c.preparePoll(meet) {
		return pollOutcome{dayMissed: true, ballot: n}
	}
	return c.runBallots(n, count.First, c.matter.Day)
}

// setNewDay has another election day set, and repeats the steps that it outdates.
func (c electionCase) setNewDay() {
	c.arrangements.published = false
	c.postNotices(election.NewDay.Name, c.Decide(election.NewDay))
	c.markRollIfOutdated()
	c.renewRoll()
	c.renominateAfterWithdrawals()
}

// resumePoll is runBallots from the n-th ballot, the last that stands after a correction of count sheets.
func (c electionCase) resumePoll(n int) pollOutcome {
	last, b := c.ballots.opened[n-1], c.ballot
	b.counted, b.kind = n, last.kind
	if !last.counted {
		b.counted, b.kind = n-1, c.ballots.opened[n-2].kind
	}
	return c.runBallots(n, last.kind, last.day)
}

// electionCase is an election or a by-election. Its lanes share what the pointers point to.
type electionCase struct {
	paperVote
	matter       *election.Facts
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
	noMeeting         bool   // the candidates' meeting has not been recorded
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

// newElectionCase returns the state of an election, and registers what follows from its amendments and from its annulment.
func newElectionCase(k caserun.Case, matter *election.Facts) electionCase {
	c := electionCase{
		paperVote:    newPaperVote(k, election.Count, election.Witnessing),
		matter:       matter,
		roll:         &rollState{},
		candidates:   &candidatesState{},
		arrangements: &arrangementsState{},
		ballot:       &ballotState{},
		doubts:       &resultDoubts{},
		handover:     &handoverState{},
		announced:    map[string]procedure.Answer{},
	}
	c.boxes = watchStations(k, func() *election.Decided { return matter.Decided })
	c.postResult = func(j count.Judged) {
		c.handover.leadersNamed = false // a supervisor, or a relative of one, may be among the new winners (art. 36)
		c.ballot.unvetted = j.Unvetted
		c.doubts.noteCount(j)
		c.postNoticesWithResult(election.Witnessing.Name, procedure.Agree, j.Counted)
	}
	c.heading = func() election.Heading { return matter.Heading() }
	c.endWhenVoid()
	announceEarlyEnd(c.Case, func() (string, string) { return matter.Title, matter.Street })
	c.cancelled = func() bool { return c.ballot.cancelled }
	c.watchCandidates()
	c.watchRemovals()
	c.OnCorrection(func(k caserun.Case, made procedure.Correction) { c.onLane(k).followCorrection(made) })
	c.OnAmendment(election.MoveDay, func(k caserun.Case) { c.onLane(k).applyNewDay() })
	c.OnAmendment(election.MoveNext, func(k caserun.Case) { c.onLane(k).postNotices(election.MoveNext.Name, procedure.Submit) })
	return c
}

// onLane returns the same election for use on k's lane.
func (c electionCase) onLane(k caserun.Case) electionCase {
	c.Case = k
	return c
}

// postNotices publishes the notices that follow an answer to a stage (notices.json). The recorder adds the names.
func (c electionCase) postNotices(stage string, answer procedure.Answer) {
	c.postNoticesWithResult(stage, answer, procedure.Counted{})
}

// postNoticesWithResult is postNotices for notices that quote a ballot's result.
func (c electionCase) postNoticesWithResult(stage string, answer procedure.Answer, result procedure.Counted) {
	if !c.IsOver() {
		c.announced[stage] = answer
	}
	for _, n := range c.matter.NoticesAfter(stage, answer) {
		if !n.Added || c.UsesNewPath(gate.AddedNotice.At(n.What)) {
			c.Post(c.matter.NoticeAfterCount(n.What, result))
		}
	}
}

// decideByPlan runs a stage that is due on its day of the election plan.
func (c electionCase) decideByPlan(s procedure.Stage, how ...caserun.Option) procedure.Answer {
	return c.Decide(s, append(how, caserun.DueOn(c.matter.Due(s.Name)))...)
}

// prepareElection has the outgoing chair's audit published, the election committee chosen, and the method settled.
func (c electionCase) prepareElection() {
	c.Repeatable(func() {
		pieces := []func(caserun.Case){func(k caserun.Case) {
			c.onLane(k).postNotices(election.Audit.Name, c.onLane(k).decideByPlan(election.Audit))
		}}
		if c.matter.Chooser == election.Assembly {
			pieces = append(pieces, func(k caserun.Case) {
				c.onLane(k).postNotices(election.MeetingNotice.Name, c.onLane(k).decideByPlan(election.MeetingNotice))
			})
		}
		c.Together(pieces...)
		c.postNotices(election.Committee.Name, c.decideByPlan(election.Committee))
	})
	c.postNotices(election.Method.Name, c.decideByPlan(election.Method))
}

// selectCandidates runs the nominations, in parallel with objections to the roll, and publishes the final list.
func (c electionCase) selectCandidates() {
	c.postNotices(election.Registered, procedure.NoAnswer)
	c.Together(func(k caserun.Case) { c.onLane(k).hearRollObjections() }, func(k caserun.Case) { c.onLane(k).nominate() })
	c.publishFinalList()
	if c.Amendments(election.MoveDay) == 0 { // in histories from before the amendment, any form may have moved the day until here
		c.roll.madeFor = c.matter.Day
	}
}

// nominate has people nominated and vetted until enough are eligible, publishes them, and preselects if there are too many.
func (c electionCase) nominate() {
	// onlyToFill is set if the nomination is repeated only because the vetting has left too few.
	var onlyToFill []caserun.Option
	for round := 1; !c.IsOver(); round++ {
		about := c.awaitPartyElection()
		step := election.Nomination.Name
		if round > 1 {
			about = "街道审查以后，须更换或者补足被提名人"
			step = election.Vetting.Name // a replacement has as long as the vetting
		}
		nominated := c.Decide(election.Nomination, append(onlyToFill, caserun.DueOn(c.matter.Due(step)), caserun.About(about))...)
		if nominated == procedure.NoAnswer && onlyToFill != nil {
			break
		}
		c.awaitNominations()
		for c.matter.Incomplete && !c.IsOver() {
			c.Decide(election.Nomination, caserun.DueOn(c.matter.Due(election.Vetting.Name)), caserun.About("被提名人还不够，补足以后才交街道审查"),
				c.untilEnoughAreNominated())
		}
		answer := c.decideByPlan(election.Vetting, c.aboutNominees())
		tooFew := c.takeTooFewCandidates()
		if answer == procedure.Agree && !tooFew {
			break
		}
		onlyToFill = nil
		if answer == procedure.Agree {
			onlyToFill = []caserun.Option{c.untilEnoughAreNominated()}
		}
	}
	c.postNotices(election.Vetting.Name, procedure.Agree)
	if c.matter.Has(election.NomineesByTask) {
		c.postNotices(election.Nominees.Name, c.decideByPlan(election.Nominees))
	}
	c.preselect()
}

// aboutNominees returns the task subject that warns the vetting office of nominees who are not on the roll.
func (c electionCase) aboutNominees() caserun.Option {
	if c.matter.Unlisted == 0 {
		return caserun.About("")
	}
	return caserun.About(fmt.Sprintf("有 %d 位被提名人不在选民名单上，请核实有没有被选举权", c.matter.Unlisted))
}

// awaitNominations waits until the announced last day for nominations has ended, and meanwhile keeps a task open for entering further
// nominations. It does nothing unless c.matter.Timed is set.
func (c electionCase) awaitNominations() {
	last, closed := c.matter.Due(election.Nomination.Name), false
	if !c.matter.Timed || c.Today().After(last) || !c.UsesNewPath(gate.NominationWindow) {
		return
	}
	c.Together(
		func(k caserun.Case) {
			c.onLane(k).awaitMoment(election.WaitNominations, "提名截止", last.End(), election.Nomination.Basis)
			closed = true
		},
		func(k caserun.Case) {
			does := caserun.Worded("登记又收到的提名（没有的，不用办理）")
			about := caserun.About("已经登记。" + last.Long() + "截止以前又收到提名的再提交，没有的不用办理")
			for more := true; more && !closed; {
				more = k.Decide(election.Nomination, does, about, caserun.Until(func() bool { return closed })) == procedure.Submit
			}
		})
}

// preselect has a pre-selection (预选) held and published if there are too many nominees.
func (c electionCase) preselect() {
	if !c.matter.Crowded {
		return
	}
	if answer := c.decideByPlan(election.Preselection, caserun.Until(c.watchCrowding())); answer != procedure.NoAnswer {
		c.postNotices(election.Preselection.Name, answer)
	}
}

// publishFinalList publishes the candidates, after a further nomination where too few are left, or a pre-selection that a correction
// has made necessary.
func (c electionCase) publishFinalList() {
	c.candidates.published = false
	for again := true; again && !c.IsOver(); {
		if c.candidates.crowdings > 0 {
			c.preselect()
		}
		corrected := c.watchCrowding()
		answer := c.decideByPlan(election.Final, caserun.Until(corrected))
		again = answer == election.Nominate || corrected()
		if answer == election.Nominate {
			c.renominate()
			c.preselect()
		}
	}
	c.postNotices(election.Final.Name, procedure.Submit)
	c.candidates.published = true
	c.reportCutOfRoll()
}

// renominate has further people nominated (补充提名) and vetted until there are enough, and publishes the result. It stops asking if a
// correction shows that nobody is missing, unless the street has demanded a replacement.
func (c electionCase) renominate() {
	vetted := procedure.NoAnswer
	for again := true; again; {
		var onlyToFill []caserun.Option
		if vetted != election.Replace {
			onlyToFill = []caserun.Option{c.untilEnoughAreNominated()}
		}
		if c.Decide(election.Renomination, onlyToFill...) == procedure.NoAnswer {
			break
		}
		vetted = c.Decide(election.Revetting, c.aboutNominees())
		again = c.takeTooFewCandidates() || vetted == election.Replace
	}
	if vetted != procedure.NoAnswer {
		c.postNotices(election.Revetting.Name, procedure.Agree)
	}
}

// awaitPartyElection waits, if the rules say so, for the Party's election, which by custom comes first. The wait ends with that
// election or on the last day for nominations. It returns a remark for the nomination task if that election is not complete.
func (c electionCase) awaitPartyElection() string {
	number, order := c.Links().PrecedingSibling(), c.Filing().Figures[election.OrderFigure]
	if number == "" || order == election.AnyOrder {
		return ""
	}
	last := c.matter.Days["nomination_to"].Start()
	if order == election.OrderWaits {
		c.Await(procedure.Waiting{What: procedure.WaitChild, For: "社区党组织换届（" + number + "）办结", Court: procedure.Time, Outside: true, Until: &last,
			Basis: procedure.Basis{Text: "各地普遍做法：先换党组织，再换居民委员会", Tag: "M", Figure: election.OrderFigure}}, func() bool { return c.Links().Predecessor() != nil })
	}
	switch o := c.Links().Predecessor(); {
	case o == nil:
		return "社区党组织换届 " + number + " 还没有办结"
	case o.State == procedure.Completed || o.State == "":
		return ""
	default:
		return "社区党组织换届 " + number + " 没有选出：" + o.Result
	}
}

// reviewResult asks the street to accept the result for its records (备案), and returns the answer. The task names the doubts.
// Accepting a winner who is not on the roll, or a poll that closed too early, needs a reason.
func (c electionCase) reviewResult() procedure.Answer {
	var how []caserun.Option
	var doubts []string
	for _, n := range c.doubts.closedTooEarly {
		how = append(how, caserun.WithReason(procedure.Agree, "疑点已经查明，写明理由，予以备案"))
		doubts = append(doubts, fmt.Sprintf("第 %d 次投票还有人没有投票就登记了投票结束，请查明是否影响结果", n))
	}
	if n := c.doubts.unlistedWinners; n > 0 {
		how = append(how, caserun.WithReason(procedure.Agree, "经核实有被选举权，写明理由，予以备案"))
		doubts = append(doubts, fmt.Sprintf("当选的人里有 %d 人不在选民名单上（姓名见计票结果），请认定有没有被选举权", n))
	}
	if c.doubts.noMeeting {
		doubts = append(doubts, "候选人见面会没有登记，请核实是否召开")
	}
	return c.Decide(election.Review, append(how, caserun.About(strings.Join(doubts, "；")), caserun.Until(c.isResultOutdated))...)
}

// arrangeNextBallot has the next ballot's day set and published; it returns false if a withdrawal outdates the last result meanwhile.
// With tooFew (candidates) the task also offers further nominations. last, the previous ballot's day, serves only old
// histories.
func (c electionCase) arrangeNextBallot(last calendar.Date, tooFew bool) bool {
	if last != c.matter.Day && c.UsesNewPath(gate.NextBallotDueFromElectionDay) {
		last = c.matter.Day
	}
	how := []caserun.Option{caserun.DueOn(last.AddDays(int(c.Filing().Figures["second_ballot"]))), caserun.Until(c.isResultOutdated)}
	if !tooFew {
		how = append(how, caserun.WithoutAnswer(election.Nominate))
	}
	for c.Decide(election.Arrange, how...) == election.Nominate || c.takeTooFewCandidates() {
		c.renominate()
	}
	if c.isResultOutdated() {
		return false
	}
	c.postNotices(election.Arrange.Name, procedure.Submit)
	return true
}

// runBallots holds ballots from the n-th on, which is of that kind and on that day, until the street accepts a result for its
// records or a new election day is needed.
func (c electionCase) runBallots(n int, kind count.Kind, day calendar.Date) pollOutcome {
	for tied := kind == count.Tied; !c.IsOver(); n++ {
		var t procedure.Counted
		t, n, kind = c.holdBallot(n, kind, day)
		for !c.IsOver() && (t.Next == rules.NextCompleted || t.Next == rules.NextMayRest) {
			if c.vetWriteIns() || c.isResultOutdated() {
				t = c.reviseResult(day)
				continue
			}
			answer, isOutdated := c.reviewAndHandOver()
			if isOutdated {
				continue
			}
			if answer == election.Recount {
				t = c.recount(n, kind)
				continue
			}
			if answer != procedure.Object {
				return pollOutcome{result: t, ballot: n}
			}
			if c.Decide(election.Bar) == procedure.Submit {
				c.postNotices(election.Bar.Name, procedure.Submit)
				t = c.announceResult(c.computeResult(n, kind, day))
			}
		}
		switch {
		case t.State == rules.ElectionTooFew && kind != count.Second:
			return pollOutcome{result: t, ballot: n + 1}
		case t.Next == rules.NextAnew:
			kind = count.Again
			c.renominateAfterWithdrawals()
		case t.Next == rules.NextRevote:
			kind, tied = count.Tied, true
		default:
			kind, tied = count.Second, false
		}
		for inTime := false; !inTime && !c.IsOver() && !c.isResultOutdated(); {
			inTime = c.arrangeNextBallot(day, t.TooFewCandidates) && c.awaitNextBallot(tied)
		}
		if c.isResultOutdated() { // the same ballot is counted again
			n--
			continue
		}
		day = c.matter.Next
	}
	return pollOutcome{ballot: n}
}
