package polls

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/procedure/voting"
	"gongzhi/test/sim"
)

// The ways in which a ballot is attempted. Each is a coverage key, and an invariant about whether the ballot counts.
const (
	castOnline      = "online"
	castRevised     = "revised"      // the last one counts
	castUnrevisable = "unrevisable"  // unless the notice says otherwise
	castOnPaper     = "paper"        // two people enter the same
	castMisread     = "misread"      // they do not
	castAtDoor      = "door"         // with a photo and a witness
	castUnlisted    = "paper-second" // the online ballot stands, in a running vote without receipts
	castListed      = "paper-listed" // unless the voter is on the signed list
	castByProxy     = "proxy"
	castNoProxy     = "proxy-barred" // the notice allows none, or the agent has all that he may have
	castEarly       = "early"
	castFirstSecond = "first-second"
	castLastSecond  = "last-second"
	castLate        = "late"
	castCanvassed   = "canvassed"     // at the door, by two people whom the organiser has named
	castUnnamed     = "unnamed"       // by the same people before that
	castTyped       = "typed"         // on paper, by two people whom the organiser has named
	castHalfEntered = "half-entered"  // the second person comes days later, perhaps after the close
	castAfterClose  = "after-close"   // received in time, and entered only after the close
	castOvertaking  = "overtaking"    // online, while the voter's paper ballot is half entered
	castPaperLate   = "received-late" // received after the close
	castReentered   = "reentered"     // two people have miskeyed the paper, and enter it again
	castNoReceipt   = "no-receipt"    // the code alone changes nothing, where the vote needs receipts
	castReplacing   = "paper-wins"    // there, paper needs no signed list
	castReissued    = "reissued"      // with a code that was issued again
	castEndedCode   = "ended-code"    // with the code before it
)

// ballotWays are the ways that a new vote has.
var ballotWays = []string{
	castOnline, castRevised, castUnrevisable, castOnPaper, castMisread, castAtDoor, castListed,
	castByProxy, castNoProxy, castEarly, castFirstSecond, castLastSecond, castLate, castCanvassed, castUnnamed,
	castHalfEntered, castAfterClose, castOvertaking, castPaperLate, castTyped, castReentered,
	castNoReceipt, castReplacing, castReissued, castEndedCode,
}

// refusedBallots are the ways in which a ballot must not count.
var refusedBallots = []string{
	castUnrevisable, castMisread, castUnlisted, castNoProxy, castEarly, castLate, castUnnamed, castPaperLate,
	castNoReceipt, castEndedCode,
}

// mandatesPerAgent is for how many voters one person may vote.
const mandatesPerAgent = 3

type consentLetter struct {
	No, Code string
	Units    []string
	receipt  string // the tracker of the voter's last web ballot
}

// vote has the voters do what was drawn for them. One also tries before the window opens, and one after it has closed.
func (p *consentPoll) vote() {
	w := p.W
	window := p.window()
	if window.opens.IsZero() {
		return
	}

	if p.letters == nil {
		if w.Now().Before(window.closes) {
			w.CheckDutyShown("/polls/"+p.Number, w.Holders(p.Case.Case.Unit, p.Case.Case.InitiatorRole)...)
		}
		p.printLetters()
		if w.Now().Add(time.Minute).Before(window.opens) {
			p.maySkipToLastSecond(window.opens)
			p.castOnline(castEarly, p.anyHome(), "no")
			w.Observe()
		}
	}

	inTime := p.Waiting(voting.VotingClock) != nil && w.Now().Add(time.Hour).Before(window.closes)
	if inTime && len(p.pending) > 0 && (!p.heldBack || window.extended) {
		p.castPending(window)
		w.Observe()
		p.leaveOrFinishSheets(window)
	}
	if !p.triedLate && p.At("count") {
		p.triedLate = true
		p.castOnline(castLate, p.anyHome(), "no")
		p.enterAfterClose(window)
	}
}

// printLetters reads the voters' codes. There must be one letter for each head.
func (p *consentPoll) printLetters() {
	var page struct{ Items []consentLetter }
	p.post("/letters", sim.Object{"limit": 200}).Into(&page)
	p.letters = map[string]consentLetter{}
	for _, l := range page.Items {
		p.letters[l.Units[0]] = l
	}
	got, want := slices.Sorted(maps.Keys(p.letters)), slices.Sorted(maps.Keys(p.areas))
	if !slices.Equal(got, want) {
		p.W.Fatalf("consent.voters", p.Number, "the letters go to %v, and the heads of the roll are %v", got, want)
	}
}

// anyHome is a voter without a ballot, whose ballot only the time can bar. If all have voted, it is any voter.
func (p *consentPoll) anyHome() string {
	homes := sim.Shuffled(p.W, slices.Sorted(maps.Keys(p.areas)))
	silent := slices.IndexFunc(homes, func(home string) bool {
		return p.choices[home] == staysAway || p.choices[home] == onlySigned
	})
	return homes[max(silent, 0)]
}

// maySkipToLastSecond sometimes lets time pass until one second before a moment, unless another case needs that time.
func (p *consentPoll) maySkipToLastSecond(moment time.Time) bool {
	w := p.W
	if slices.ContainsFunc(w.Cases, func(c *sim.Case) bool { return c != p.Case && c.Open() }) || w.Chance(60) {
		return false
	}
	w.Advance(moment.Add(-time.Second))
	return true
}

// castPending lets all vote who have not. One ballot may come in the first or the last second, or wait for the
// extension that its absence causes.
func (p *consentPoll) castPending(window voteWindow) {
	w, voters := p.W, p.pending
	p.pending = nil
	i := slices.IndexFunc(voters, func(v drawnVoter) bool { return v.choice == "yes" })
	one := voters[i]
	eager := w.Now().Equal(window.opens)
	if eager {
		p.castOnline(castFirstSecond, one.home, one.choice)
	}

	// The staff's entries are timed by the database's clock, which is minutes off the simulated one.
	if morning := window.opens.Add(8 * time.Hour); w.Now().Before(morning) {
		w.Advance(morning)
	}
	for _, v := range slices.Delete(voters, i, i+1) {
		p.act(v)
	}

	switch {
	case eager:
	case !window.extended && p.extensionDue() && w.Chance(60):
		p.pending, p.heldBack = []drawnVoter{one}, true
	case p.maySkipToLastSecond(window.closes):
		p.castOnline(castLastSecond, one.home, one.choice)
	default:
		p.act(one)
	}
}

// act has a voter arrive at his choice in one of the possible ways.
func (p *consentPoll) act(v drawnVoter) {
	w := p.W
	other := "yes"
	if v.choice == "yes" {
		other = sim.Pick(w, []string{"no", "abstain"})
	}

	switch {
	case v.choice == staysAway:
		if w.Chance(30) {
			p.castOnPaper(castMisread, v.home, "yes")
		}
	case v.choice == onlySigned:
		p.sign(v.home)
	case p.form.Proxy && p.mandates < mandatesPerAgent:
		p.mandates++
		p.castOnPaper(castByProxy, v.home, v.choice)
	case p.form.Proxy && p.mandates == mandatesPerAgent, !p.form.Proxy && w.Chance(3):
		p.mandates++
		p.castOnPaper(castNoProxy, v.home, other)
		p.castOnline(castOnline, v.home, v.choice)
	case p.form.Extension == 0 && w.Chance(25): // an extension depends on what is entered at the close
		p.handIn(v)
	case w.Chance(60):
		p.castOnline(castOnline, v.home, v.choice)
	default:
		p.actInSteps(v, other)
	}
}

// actInSteps has a voter sign first, vote twice, or vote through the staff. other is a choice that must not be
// counted in the end.
func (p *consentPoll) actInSteps(v drawnVoter, other string) {
	switch way := sim.Pick(p.W, []string{
		onlySigned, castRevised, castRevised, castOnPaper, castAtDoor, castCanvassed, castUnlisted, castListed,
	}); {
	case way == onlySigned && p.poll().NeedsReceipt():
		p.sign(v.home)
		p.reissueLetter(v.home, other)
		p.castOnline(castReissued, v.home, v.choice)
	case way == onlySigned:
		p.sign(v.home)
		p.castOnline(castOnline, v.home, v.choice)
	case way == castRevised && p.form.Revisable:
		p.castOnline(castOnline, v.home, other)
		p.castOnline(castRevised, v.home, v.choice)
	case way == castRevised:
		p.castOnline(castOnline, v.home, v.choice)
		p.castOnline(castUnrevisable, v.home, other)
	case way == castUnlisted && p.poll().NeedsReceipt():
		p.castOnline(castOnline, v.home, other)
		p.castOnline(castNoReceipt, v.home, v.choice)
		p.castOnPaper(castReplacing, v.home, v.choice)
	case way == castUnlisted:
		p.castOnline(castOnline, v.home, v.choice)
		p.castOnPaper(castUnlisted, v.home, other)
	case way == castListed:
		p.castOnline(castOnline, v.home, other)
		p.castOnPaper(castListed, v.home, v.choice)
	case way == castOnPaper && len(p.choices)%3 == 0:
		p.castOnPaper(castOnPaper, v.home, other)
		p.castOnPaper(castReentered, v.home, v.choice)
	case way == castOnPaper && len(p.choices)%2 == 0:
		p.castOnPaper(castTyped, v.home, v.choice)
	default:
		p.castOnPaper(way, v.home, v.choice)
	}
}

// sign has a voter open the voting page, or sign for his ballot sheet.
func (p *consentPoll) sign(home string) {
	if p.W.Chance(50) {
		p.W.Stranger("voter").Post("/vote/open", sim.Object{"code": p.letters[home].Code}).Must()
	} else {
		p.post("/signed", sim.Object{"voter": p.letters[home].No}).Must()
	}
	p.choices[home] = onlySigned
}

func (p *consentPoll) castOnline(way, home, choice string) {
	letter := p.letters[home]
	body := sim.Object{"code": letter.Code, "choice": choice}
	if way != castNoReceipt && letter.receipt != "" {
		body["receipt"] = letter.receipt
	}

	r := p.W.Stranger("voter").Post("/vote/cast", body)
	var receipt struct{ Tracker string }
	if r.OK() && json.Unmarshal(r.Body, &receipt) == nil {
		letter.receipt = receipt.Tracker
		p.letters[home] = letter
	}
	p.recordBallot(way, home, choice, r.OK())
}

// castOnPaper has two people enter a ballot sheet.
func (p *consentPoll) castOnPaper(way, home, choice string) {
	first, second := p.twoOrganisers()
	path := "/sheets"
	entry := sim.Object{"voter": p.letters[home].No, "choice": choice}
	again := maps.Clone(entry)
	switch way {
	case castMisread:
		again["choice"] = "abstain"
		p.paper.misread = append(p.paper.misread, home)
	case castPaperLate:
		entry["received"] = p.window().closes
	case castReentered:
		entry["again"] = "两遍都录错了"
	case castListed:
		entry["signed"] = first.Attach()
	case castByProxy, castNoProxy:
		entry["files"] = []string{first.Attach()}
		entry["proxy"], again["proxy"] = "受托人", "受托人"
	case castTyped:
		first, second = p.enterers(home)
	case castAtDoor, castCanvassed:
		if way == castCanvassed {
			first, second = p.canvassers(home)
		}
		path = "/door"
		entry["files"], entry["witness_user"] = []string{uploadPhoto(first, home)}, second.User
	}

	var result struct{ Sheet struct{ State string } }
	r := first.Post("/polls/"+p.Number+path, entry)
	if r.OK() {
		r = second.Post("/polls/"+p.Number+path, again)
	}
	if r.OK() {
		r.Into(&result)
	}

	p.recordBallot(way, home, choice, result.Sheet.State == "counted")
}

func uploadPhoto(by *sim.Actor, home string) string {
	var photo struct{ ID string }
	by.Upload("/attachments", nil, sim.File{
		Field:   "file",
		Name:    "表决票.png",
		Content: []byte("\x89PNG\r\n\x1a\n" + home),
	}).Into(&photo)
	return photo.ID
}

// twoOrganisers returns two people of different names in the organiser's post.
func (p *consentPoll) twoOrganisers() (first, second *sim.Actor) {
	unit, role := p.Case.Case.Unit, p.Case.Case.InitiatorRole
	first = p.organiser()
	for {
		for _, a := range p.W.Holders(unit, role) {
			if a.Name != first.Name {
				return first, a
			}
		}
		p.W.Appoint(unit, role)
	}
}

// recordBallot holds that a ballot is taken exactly if it is lawful, and notes a lawful one for the recount.
func (p *consentPoll) recordBallot(way, home, choice string, taken bool) {
	p.W.Coverage.Reach("consent/ballot/" + way)
	lawful := !slices.Contains(refusedBallots, way)
	if taken != lawful {
		p.Failf("consent.ballot."+way, "the ballot of %s is lawful: %t; it is taken: %t", home, lawful, taken)
	}
	if lawful {
		p.choices[home] = choice
	}
}
