package polls

import (
	"time"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/test/sim"
)

// consentModel drives 改造事项表决.
func consentModel() sim.Model {
	return sim.Model{
		Name:   "consent",
		Kinds:  []procedure.Kind{"consent"},
		Weight: 2,
		File:   fileConsent,
		Drive:  driveConsent,
	}
}

// The keys of World.Memory.
const (
	votePollKey = "consent.poll." // followed by the case's number
	lostVoteKey = "consent.lost"
	voidVoteKey = "consent.void"
)

// What is counted of votes beside stages, answers, thresholds, holdings and ballots.
const (
	voteExtended  = "consent/extended"
	votePetition  = "consent/petition"
	voteCoolOff   = "consent/cool-off"
	rollCorrected = "consent/corrected-roll"
	daysChosen    = "consent/chosen-days"
	countHeld     = "consent/count-held"
	sheetSetAside = "consent/set-aside"
	voteHeldAgain = "consent/held-again"
)

// expectVotes lists what the votes of a run should reach.
func expectVotes(cov sim.Coverage) {
	for _, key := range []string{
		voteExtended, votePetition, voteCoolOff, rollCorrected, daysChosen, countHeld, sheetSetAside, voteHeldAgain,
		clerkNamed, clerkEnded, clerkAnswered,
	} {
		cov[key] += 0
	}
	for _, aim := range voteAims() {
		cov[aim.key()] += 0
	}
	for group, names := range map[string][]string{
		"holding":  rollHoldings,
		"ballot":   ballotWays,
		"counting": voteCountings,
		"silent":   silentModes,
	} {
		for _, name := range names {
			cov["consent/"+group+"/"+name] += 0
		}
	}
}

// consentForm holds the settings of a vote.
type consentForm struct {
	Rule, Counting, Silent, Platform, Areas string

	Version        procedure.StepsVersion
	BuyerKey       string `json:"buyer_key"`
	ExcludeParking bool   `json:"exclude_parking"`
	AffectsAll     bool   `json:"affects_all"`
	VoteOnly       bool   `json:"vote_only"`
	Revisable      bool
	Proxy          bool
	Extension      int
}

// consentPoll is what the simulator knows of a vote. A voter is named by the code of his first unit.
type consentPoll struct {
	*sim.Case
	form    consentForm
	aim     voteAim // zero in a vote that another case has opened
	popular bool    // a vote without an aim of its own passes

	areas    map[string]int64 // the area of each voter
	versions int              // the versions of the roll
	imported time.Time        // the last version

	choices   map[string]string // the choices of the ballots that count
	pending   []drawnVoter      // who have still to act
	letters   map[string]consentLetter
	mandates  int  // that the agent has presented
	heldBack  bool // a ballot that the quorum needs waits for the extension
	triedLate bool
	recounted bool

	days  voting.VotingDays // that the organiser has chosen; zero: none
	paper paperBallots

	objections []string // without an answer
	upheld     bool     // an objection to the result was upheld

	clerk *sim.Actor // whoever was last named as the clerk
}

func driveConsent(c *sim.Case) sim.Driver {
	p := &consentPoll{Case: c, choices: map[string]string{}, popular: c.W.Chance(50)}
	c.Decode(c.Filing.Form, &p.form)
	c.W.Memory[votePollKey+c.Number] = p
	return sim.Driver{
		Judges:  func(stage string) bool { return stage == "witness" || stage == "ruling" },
		Step:    p.step,
		Answer:  p.answer,
		Check:   p.check,
		Reviews: map[string]string{"conditions": ""},
	}
}

func (p *consentPoll) rule() voteRule { return voteRules[p.form.Rule] }

func (p *consentPoll) step() {
	if p.Waiting("roll") != nil && p.W.Upset(3) {
		p.correctRoll()
	}
	if p.W.Disturbs(4) {
		p.changeClerk()
	}
	if !p.lastNotice("frozen").IsZero() { // no letter can be printed before
		p.vote()
	}
}

// has reports whether the vote's version of the steps has a difference.
func (p *consentPoll) has(d procedure.Difference) bool {
	return consent.Procedure().Versions().Of(p.form.Version).Has(d)
}

// lastNotice returns when the last notice with a code was published, or the zero time.
func (p *consentPoll) lastNotice(what string) (at time.Time) {
	for _, n := range sim.EventsOf[procedure.Posted](p.Case, procedure.NoticePosted) {
		if n.Value.What == what {
			at = n.At
		}
	}
	return at
}

// correctRoll replaces the first version of the roll.
func (p *consentPoll) correctRoll() {
	if p.versions == 1 {
		p.W.Coverage.Reach(rollCorrected)
		p.importRoll()
	}
}

// answerAfterCorrection has a roll that was corrected after its display shown again. Sometimes the organiser tries to
// freeze it at once.
func (p *consentPoll) answerAfterCorrection(t *sim.Turn) {
	isShown := p.imported.Before(t.Task.OpenedAt) && !p.imported.After(p.lastNotice("roll"))
	if !isShown {
		t.Answer = "renew"
	} else if p.W.Upset(10) {
		p.correctRoll()
	}
}

func (p *consentPoll) organiser() *sim.Actor {
	return p.W.Actor(p.Case.Case.Unit, p.Case.Case.InitiatorRole)
}

func (p *consentPoll) post(path string, body sim.Object) *sim.Response {
	return p.organiser().Post("/polls/"+p.Number+path, body)
}

func (p *consentPoll) poll() ballot.Poll {
	var board struct{ Poll ballot.Poll }
	p.W.Auditor.Get("/polls/" + p.Number).Into(&board)
	return board.Poll
}

func (p *consentPoll) answer(turn *sim.Turn) {
	defer p.letClerkAnswer(turn)

	world := p.W
	switch turn.Task.Stage {
	case "advice":
		if world.Upset(3) {
			turn.Answer = procedure.Object
		}
	case "roll":
		if p.areas == nil {
			p.importRoll()
		}
	case "roll-objections", "settle":
		if world.Upset(30) {
			var o struct{ ID string }
			about := map[string]string{"roll-objections": "roll", "settle": "result"}[turn.Task.Stage]
			if r := p.post("/objections", sim.Object{
				"about": about,
				"who":   world.PersonName(),
				"text":  "面积有误。",
			}); r.OK() {
				r.Into(&o)
				p.objections = append(p.objections, o.ID)
			}
		}

		for ; len(p.objections) > 0 && !world.Upset(50); p.objections = p.objections[1:] {
			p.post("/objections/"+p.objections[0]+"/answer", sim.Object{"answer": "经核对无误。", "upheld": false}).Must()
		}
		if turn.Task.Stage == "settle" {
			p.answerSettle(turn)
		}
		if turn.Task.Stage == "roll-objections" {
			p.answerAfterCorrection(turn)
			p.upholdWithoutCorrection(turn)
		}

		turn.Done = func(r *sim.Response) {
			if r.OK() && turn.Answer == procedure.Submit && len(p.objections) > 0 {
				p.Failf("consent.objection", "%s is passed over an objection without an answer", turn.Task.Title)
			}
		}
	case "ruling":
		turn.Answer = sim.Pick(world, turn.Offers).Answer
	case "scheme":
		if p.form.Platform == "" && world.Chance(40) {
			p.chooseDays()
		}
	case voting.SecondEntryStage: // it is left to answer only where web ballots have overtaken the paper ones
		turn.Skip = p.paper.waiting()
	case "count":
		// another case has moved the clock past the close: the box is emptied first
		turn.Skip = p.form.Platform == "" && !p.triedLate
	case "witness":
		p.askWebVoters()
		p.answerWitness(turn)
	case "certify":
		p.certify()
	case "appraisal":
		turn.Answer = sim.Pick(world, turn.Offers).Answer
		if world.Chance(35) {
			turn.Answer = procedure.Dissatisfied
		}
	case "meeting", "conditions", "permit": // they come late, when most worlds are calm
		if world.Chance(35) || (turn.Task.Stage != "permit" && world.Chance(50)) {
			turn.Answer = sim.Pick(world, turn.Offers).Answer
		}
	case "works":
		if !world.Upset(40) {
			turn.Answer = procedure.Submit
		}
	}
}

// certify has two people enter the result of an official platform.
func (p *consentPoll) certify() {
	w := p.W
	for _, v := range p.pending {
		p.choices[v.home] = v.choice
	}
	enter := func(by *sim.Client) {
		body := sim.Object{"platform": p.form.Platform, "document": "认证 1 号", "file": by.Attach(), "totals": p.totals()}
		by.Post("/polls/"+p.Number+"/certified", body)
	}
	if p.poll().Imported == nil && w.Schemes(40) {
		p.certifyAlone(enter)
	}
	enter(p.organiser().Client)
	enter(w.Appoint(p.Case.Case.Unit, p.Case.Case.InitiatorRole).Client)
}
