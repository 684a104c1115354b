package elections

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// electionAudit follows the record of an election or a by-election and holds its invariants. What it compares with is
// what the model's people did, and the law: 城市居民委员会组织法 (2025), and where that is silent the rules of 四川
// that the pack adopts.
type electionAudit struct {
	run     *electionRun
	seen    int
	partial bool
	periods electionPeriods

	form    electionForm   // as of the event that is being read
	seats   map[string]int // as adopted
	voters  int            // as published, for a roll on paper
	vetted  []electionNominee
	voided  []string
	gone    []string // who has just withdrawn or died
	late    []string // who left while a ballot with his name was in use
	listed  string   // the last published list of candidates
	ballots int

	valid   map[int]bool      // ballots that counted and were no votes among equals
	passed  map[string]bool   // "office name": reached the threshold in one of them
	named   map[string]bool   // had votes in one of them
	last    pollResult        // the result of the last count
	seated  []committeeSeat   // by the last count that was settled
	pending func(*pollResult) // checks the last valid ballot once its ties are settled
	ruled   bool              // an election was voided since the last settled count

	foundFit map[string]bool // by name, at the last vetting

	sentBack  bool     // the street has returned the last list
	polling   bool     // a ballot is open
	unseated  []string // whom the last count has cost an announced seat
	womanLeft bool     // an elected woman has withdrawn or died
}

func newElectionAudit(e *electionRun) electionAudit {
	e.poll.ineligible = func(name string) bool {
		a := &e.audit
		return hasPerson(a.voided, name) ||
			hasPerson(a.form.left(), name) ||
			seatOf(a.seated, name) != nil ||
			(a.hasRelative(name) && e.W.Calm)
	}
	e.poll.recused = func(by *sim.Actor) bool { return e.audit.isCandidate(by.User) }
	return electionAudit{
		run:     e,
		partial: e.Case.Case.Kind != "election",
		periods: electionPeriods{c: e.Case},
		form:    e.form(),
		valid:   map[int]bool{},
		passed:  map[string]bool{},
		named:   map[string]bool{},
	}
}

func (a *electionAudit) failf(rule, format string, args ...any) {
	a.run.Failf("election."+rule, format, args...)
}

// elected are those who have won a seat in this case.
func (a *electionAudit) elected() []committeeSeat {
	return slices.DeleteFunc(slices.Clone(a.seated), func(s committeeSeat) bool { return s.Sitting })
}

func (a *electionAudit) isCandidate(user string) bool {
	return slices.ContainsFunc(a.form.standing(), func(p electionNominee) bool {
		person := a.run.nominees[plainName(p.Name)]
		return person != nil && person.user == user && user != ""
	})
}

func (a *electionAudit) related(x, y string) bool {
	return slices.ContainsFunc(a.form.standing(), func(p electionNominee) bool {
		return (samePerson(p.Name, x) && samePerson(p.Relative, y)) ||
			(samePerson(p.Name, y) && samePerson(p.Relative, x))
	})
}

func (a *electionAudit) hasRelative(name string) bool {
	return slices.ContainsFunc(a.form.standing(), func(p electionNominee) bool {
		return p.Relative != "" && (samePerson(p.Name, name) || samePerson(p.Relative, name))
	})
}

func (a *electionAudit) woman(name string) bool { return a.run.community.women[plainName(name)] }

func (a *electionAudit) check() {
	c := a.run.Case
	a.run.poll.checkBoxes()
	for ; a.seen < len(c.Events); a.seen++ {
		e := c.Events[a.seen].Event
		a.periods.read(e)
		switch e.Type {
		case procedure.TaskAnswered:
			a.answered(e)
		case procedure.StageEntered:
			var entered procedure.Entered
			c.Decode(e.Data, &entered)
			a.polling = a.polling || entered.Stage == "count"
		case procedure.StageLeft:
			var left procedure.Left
			c.Decode(e.Data, &left)
			a.left(left)
		case procedure.BallotCounted:
			a.counted(e)
		case procedure.NoticePosted:
			a.posted(e)
		case procedure.CaseClosed:
			sit := len(a.seated)
			if m := a.run.community; a.partial && m.electedHere { // members may have left meanwhile
				sit = len(m.members)
				m.checkByElection(c)
			}
			if c.Case.State == procedure.Completed && !strings.Contains(c.Case.Result, fmt.Sprintf(" %d 人", sit)) {
				a.failf("result.text", "%d sit, and the case says: %s", sit, c.Case.Result)
			}
		}
	}
}

// organisersStages are those from which a candidate is barred (art. 15; 四川 art. 26).
var organisersStages = []string{
	"preselection", "final", "stand_down", "place", "proxies", "count", "witness", "arrange", "move_next",
	"change_place", "more_proxies",
}

func (a *electionAudit) answered(e procedure.Event) {
	var answer procedure.Answered
	a.run.Decode(e.Data, &answer)
	if slices.Contains(organisersStages, answer.Stage) && (a.isCandidate(e.Actor.User) || a.isCandidate(e.Actor.For)) {
		a.failf("recusal", "the candidate %s answers %s", e.Actor.Title(), answer.Title)
	}

	if answer.Amends == nil {
		return
	}
	before := a.form
	a.form = electionForm{}
	a.run.Decode(e.Fields, &a.form)
	a.gone = slices.DeleteFunc(a.form.left(), func(name string) bool { return hasPerson(before.left(), name) })
	a.checkRemovals(answer.Stage, before)

	switch answer.Stage {
	case "late_leave":
		a.late, a.ruled = append(a.late, a.gone...), true
	case "method", "scheme":
		a.seats, a.voters = a.form.seats(), 0
		if answer.Stage == "scheme" && a.form.Mode == modeDelegates { // no roll follows
			a.voters = a.form.Voters
		}
		for _, s := range a.form.Sitting {
			a.seated = append(a.seated, committeeSeat{s.Name, s.Office, true})
		}
	case "roll":
		a.voters = a.form.Voters
		a.run.community.rolls[a.form.Mode] = a.electorate()
	case "bar", "write_in_vetting":
		for _, name := range a.form.Barred {
			if !hasPerson(a.voided, name) && seatOf(a.elected(), name) == nil {
				a.failf("void.stranger", "the election of %s is declared void, who was not elected", name)
			}
		}
		a.voided, a.ruled = append(a.voided, a.form.Barred...), true
	}
}

// electorate is how many may vote.
func (a *electionAudit) electorate() int {
	if a.form.Mode == modeDelegates && len(a.form.Representatives) > 0 {
		return len(a.form.Representatives)
	}
	if a.run.roll != nil {
		return len(a.run.roll)
	}
	return a.voters
}

func (a *electionAudit) left(left procedure.Left) {
	if left.Stage == "vetting" || left.Stage == "revetting" {
		a.sentBack, a.foundFit = left.Answer == "replace", map[string]bool{}
		for _, d := range a.form.Checks {
			a.foundFit[plainName(d.Name)] = d.Result == "fit"
		}
	}
	switch {
	case left.Answer != procedure.Agree:
	case left.Stage == "vetting", left.Stage == "revetting":
		a.vetted = append(a.vetted, a.form.People...)
	case left.Stage == "review":
		a.filed()
	}
}

// filed holds what must be true of a committee that the street puts on file (art. 8), and lets it take office.
func (a *electionAudit) filed() {
	if len(a.seated) < minCommittee {
		a.failf("committee.size", "a committee of %d is put on file", len(a.seated))
	}
	if !a.partial && !a.womanLeft &&
		!slices.ContainsFunc(a.seated, func(s committeeSeat) bool { return a.woman(s.Name) }) {
		a.failf("committee.woman", "a committee without a woman is put on file: %v", a.seated)
	}

	m := a.run.community
	if !a.partial {
		m.electedHere = true
		m.mode = a.form.Mode
		m.seats = a.seats
		m.members = nil
	}

	for _, s := range a.elected() {
		if a.form.seatless(s.Name) {
			a.failf("retired.seated", "%s is certified, who has withdrawn or died", s.Name)
		}
		if hasPerson(a.voided, s.Name) {
			a.failf("void.seated", "%s is certified, whose election is void", s.Name)
		}
		m.leave(s.Name)
		m.members = append(m.members, committeeSeat{Name: s.Name, Office: plainOffice(s.Office)})
	}
}

func (a *electionAudit) posted(e procedure.Event) {
	var notice procedure.Posted
	a.run.Decode(e.Data, &notice)
	text := plainName(notice.Text + e.Note)
	a.checkPublic(notice.Title, notice.Text+e.Note)

	var names []string
	switch notice.What {
	case "roll":
		names = []string{fmt.Sprintf("共%d人", a.electorate())}
	case "nominees", "final", "stood_down", "reprinted":
		names, a.listed = nomineeNames(a.form.standing()), text
		if a.ballots > 0 { // only the open seats are listed
			names = a.gone
		}
	case "disqualified", "disqualified_late":
		names, a.listed = a.gone, a.listed+text
	case "place":
		for _, s := range a.form.Stations {
			names = append(names, s.Groups...)
			a.checkMobileBox(s, text)
		}
	case "retired":
		names = a.gone
	case "renominated":
		a.listed += text
		names = slices.DeleteFunc(slices.Clone(a.run.added), func(name string) bool {
			return !hasPerson(nomineeNames(a.form.People), name)
		})
	case "new_day":
		a.listed += text
	case "barred":
		names = a.form.Barred[len(a.form.Barred)-1:]
	case "result":
		if missing := findUnnamed(text, a.unseated, "：原公布当选"); len(missing) > 0 {
			a.failf("seat.unnamed", "%v have lost announced seats, and the notice does not say so: %s", missing, text)
		}
		a.unseated = nil
		for _, o := range a.last.Offices {
			names = append(names, o.Elected...)
		}
	}

	for _, name := range names {
		if !strings.Contains(text, plainName(name)) {
			a.failf("notice."+notice.What, "%s does not say %s: %s", notice.Title, name, notice.Text+e.Note)
		}
	}
}

// counted judges a count. The same ballot is counted again after an election was voided.
func (a *electionAudit) counted(e procedure.Event) {
	poll := a.run.poll
	b, result := poll.counted(e)
	tally := poll.tally(b)

	a.polling = false
	if b.N > a.ballots {
		a.ballots = b.N
		a.periods.ballot(b, e)
		a.checkBallot(b)
		a.late = nil
		state := tally.state(a.form.Mode, a.electorate())
		if poll.tied && state == "too_few" { // a vote among equals needs no quorum
			state = "valid"
		}
		if state != result.State {
			a.failf("turnout", "%d of %d voters returned %d ballots: that is %s, and recorded as %s",
				tally.issued, a.electorate(), tally.returned, state, result.State)
		}
		if state == "valid" && !poll.tied {
			a.takeVotes(b, tally)
		}
	}

	a.last = result
	if result.State != "valid" {
		return
	}
	if poll.tied = result.Revote != nil; poll.tied {
		return
	}

	a.checkSeats(result.Seated)
	if a.pending != nil {
		a.pending(&result)
	}

	// A count that was made before somebody left is published as it is. The next one takes that into account.
	a.ruled = slices.ContainsFunc(result.Seated, func(s committeeSeat) bool { return a.form.seatless(s.Name) })
	a.seated, a.pending = result.Seated, nil
}

// checkBallot: only open seats are voted on, among people who were vetted for them or had votes before, and more of
// them than seats (art. 18).
func (a *electionAudit) checkBallot(b pollBallot) {
	if a.run.poll.tied {
		return
	}

	asked := map[string]int{}
	for _, c := range b.Contests {
		office := plainOffice(c.Office)
		asked[office] += c.Seats
		if len(c.Candidates) <= c.Seats && len(a.valid) == 0 {
			a.failf("ballot.margin", "%d stand for %d seats of %s", len(c.Candidates), c.Seats, c.Office)
		}
		for _, name := range c.Candidates {
			switch {
			case hasPerson(a.form.left(), name) && !hasPerson(a.late, name), hasPerson(a.voided, name):
				a.failf("ballot.withdrawn", "%s is on the ballot, who has withdrawn or is barred", name)
			case a.named[plainName(name)]:
			case !hasPerson(nomineeNames(nomineesFor(a.vetted, office)), name):
				a.failf("ballot.unvetted", "%s stands for %s, and was not vetted for it", name, office)
			case len(a.valid) == 0 && !strings.Contains(a.listed, plainName(name)):
				a.failf("ballot.unpublished", "%s stands, and is not on the published list", name)
			}
		}
	}

	for _, office := range committeeOffices {
		if open := a.seats[office] - seatsTaken(a.elected(), office); asked[office] > open {
			a.failf("ballot.seats", "ballot %d is for %d seats of %s, and %d are open: %v sit",
				b.N, asked[office], office, open, a.elected())
		}
	}
}

// takeVotes notes who has reached the threshold: more than half of the ballots, and in a later
// ballot a third (art. 19).
func (a *electionAudit) takeVotes(b pollBallot, tally pollTally) {
	second := len(a.valid) > 0
	a.valid[b.N] = true
	passed := map[string][]string{}
	for _, c := range b.Contests {
		votes := tally.votes[c.Office]
		for _, name := range slices.Sorted(maps.Keys(votes)) {
			a.named[name] = true
			if 2*votes[name] > tally.returned || (second && 3*votes[name] >= tally.returned) {
				a.passed[plainOffice(c.Office)+" "+name], passed[c.Office] = true, append(passed[c.Office], name)
			}
		}
	}

	voided := slices.Clone(a.voided)
	a.pending = func(r *pollResult) {
		for _, c := range b.Contests {
			a.checkWinners(c, tally.votes[c.Office], passed[c.Office], voided, r.Seated)
		}
	}
}

// checkWinners: whoever passed, and was outvoted by fewer people than there are seats, sits. One member's seat
// may be a woman's.
func (a *electionAudit) checkWinners(
	c pollContest, votes map[string]int, passed, voidedBefore []string, seated []committeeSeat,
) {
	for _, name := range passed {
		if seatOf(seated, name) != nil || a.hasRelative(name) || hasPerson(a.voided, name) || a.form.seatless(name) ||
			(c.Office == officeWoman && !a.woman(name)) {
			continue
		}

		ahead, womanAhead := 0, false
		for _, other := range passed {
			if other != name && votes[other] >= votes[name] && !hasPerson(voidedBefore, other) {
				ahead++
			}
		}

		for _, s := range seated {
			womanAhead = womanAhead ||
				(a.woman(s.Name) && (s.Office != c.Office || s.Sitting || votes[plainName(s.Name)] >= votes[name]))
		}
		if c.Office == officeMember && !womanAhead {
			ahead++
		}
		if ahead < c.Seats {
			a.failf("winner.unseated", "%s has won a seat of %s with %d votes and does not sit: %v",
				name, c.Office, votes[name], votes)
		}
	}
}

// checkSeats holds what is true of those who sit after any count.
func (a *electionAudit) checkSeats(seated []committeeSeat) {
	won := slices.DeleteFunc(slices.Clone(seated), func(s committeeSeat) bool { return s.Sitting })
	for _, office := range committeeOffices {
		if n := seatsTaken(won, office); n > a.seats[office] {
			a.failf("seats.exceeded", "%d are elected to %d seats of %s", n, a.seats[office], office)
		}
	}

	for i, s := range seated {
		switch {
		case seatOf(seated[:i], s.Name) != nil:
			a.failf("seated.twice", "%s has two seats", s.Name)
		case s.Sitting:
		case hasPerson(a.voided, s.Name):
			a.failf("void.seated", "%s sits, whose election is void", s.Name)
		case !a.passed[plainOffice(s.Office)+" "+plainName(s.Name)]:
			a.failf("threshold", "%s sits as %s without having reached the threshold in a valid ballot",
				s.Name, s.Office)
		case slices.ContainsFunc(seated, func(o committeeSeat) bool { return a.related(s.Name, o.Name) }):
			a.failf("relatives", "%s sits with a close relative", s.Name)
		}
	}

	// When the only woman's election is void, the last member's seat becomes a woman's.
	womanVoided := a.ruled && slices.ContainsFunc(a.voided, a.woman)
	for _, s := range a.seated {
		if seatOf(seated, s.Name) == nil && !s.Sitting {
			a.unseated = append(a.unseated, s.Name)
			a.womanLeft = a.womanLeft || (a.woman(s.Name) && !hasPerson(a.voided, s.Name))
		}
		displaced := slices.ContainsFunc(seated, func(o committeeSeat) bool { return a.related(s.Name, o.Name) })
		if seatOf(seated, s.Name) == nil && !hasPerson(a.voided, s.Name) && !a.form.seatless(s.Name) && !displaced &&
			!(womanVoided && s.Office == officeMember) {
			a.failf("seat.lost", "%s had a seat as %s, and has lost it without a ruling", s.Name, s.Office)
		}
	}
}

// checkMobileBox holds that the notice of the polling places gives no address for a mobile box, and names none of its
// voters. text is that notice in plain form.
func (a *electionAudit) checkMobileBox(s electionStation, text string) {
	if s.Mobile == 0 && len(s.Voters) == 0 {
		return
	}

	text, _, _ = strings.Cut(text, "选举委员会主任：") // who signs the notice may be one of the voters
	for _, word := range append(slices.Clone(s.Voters), s.Name+"："+s.Place) {
		if strings.Contains(text, plainName(word)) {
			a.failf("mobile.listed", "the notice of the polling places says %s: %s", word, text)
		}
	}
}
