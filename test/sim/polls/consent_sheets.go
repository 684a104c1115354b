package polls

import (
	"slices"
	"strings"
	"time"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/test/sim"
)

// paperBallots is what the model knows of the paper ballots that were received in time and not counted at once.
type paperBallots struct {
	boxed   []drawnVoter // nobody has entered them
	half    []halfEntered
	misread []string // homes whose two entries differ

	aside      []string // homes
	late       int64    // counted after the close
	canvassers []*sim.Actor
	enterers   []*sim.Actor
}

// halfEntered is a ballot that one person has entered.
type halfEntered struct {
	drawnVoter
	by *sim.Actor
}

func (b paperBallots) waiting() bool { return len(b.half)+len(b.misread) > 0 }

// handIn has a voter hand in a paper ballot, which stays in the box or is entered only once. Some then vote online, and
// that ballot stands unless the vote needs receipts.
func (p *consentPoll) handIn(v drawnVoter) {
	if p.W.Chance(50) {
		p.paper.boxed = append(p.paper.boxed, v)
		return
	}
	by := p.organiser()
	by.Post("/polls/"+p.Number+"/sheets", sim.Object{"voter": p.letters[v.home].No, "choice": v.choice}).Must()
	if p.W.Chance(30) {
		p.castOnline(castOvertaking, v.home, v.choice)
		if !p.poll().NeedsReceipt() {
			p.paper.aside = append(p.paper.aside, v.home)
			return
		}
	}
	p.paper.half = append(p.paper.half, halfEntered{v, by})
}

// canvassers returns two grid workers whom the organiser has named. Before that they may enter nothing, and
// afterwards read no roll.
func (p *consentPoll) canvassers(home string) (first, second *sim.Actor) {
	w, unit := p.W, p.Case.Case.Unit
	if p.paper.canvassers == nil {
		first, second = w.Appoint(unit, procedure.GridWorker), w.Appoint(unit, procedure.GridWorker)
		entry := sim.Object{
			"voter":        p.letters[home].No,
			"choice":       "no",
			"files":        []string{uploadPhoto(first, home)},
			"witness_user": p.organiser().User,
		}
		p.recordBallot(castUnnamed, home, "no", first.Post("/polls/"+p.Number+"/door", entry).OK())
		p.post("/canvassers", sim.Object{"users": []string{first.User, second.User}}).Must()
		if first.Get("/polls/" + p.Number + "/voters").OK() {
			p.Failf("consent.canvasser", "%s reads the roll", first.User)
		}
		p.paper.canvassers = []*sim.Actor{first, second}
	}
	return p.paper.canvassers[0], p.paper.canvassers[1]
}

// enterers is canvassers for paper ballots.
func (p *consentPoll) enterers(home string) (first, second *sim.Actor) {
	w, unit := p.W, p.Case.Case.Unit
	if p.paper.enterers == nil {
		first, second = w.Appoint(unit, procedure.GridWorker), w.Appoint(unit, procedure.GridWorker)
		entry := sim.Object{"voter": p.letters[home].No, "choice": "no"}
		p.recordBallot(castUnnamed, home, "no", first.Post("/polls/"+p.Number+"/sheets", entry).OK())
		p.post("/enterers", sim.Object{"users": []string{first.User, second.User}}).Must()
		if first.Get("/polls/" + p.Number + "/voters").OK() {
			p.Failf("consent.enterer", "%s reads the roll", first.User)
		}
		first.Get("/polls/" + p.Number + "/paper").Must()
		p.paper.enterers = []*sim.Actor{first, second}
	}
	return p.paper.enterers[0], p.paper.enterers[1]
}

// leaveOrFinishSheets holds that somebody is asked for the waiting ballots. They are then finished, or left until after
// the close if no other case needs that time.
func (p *consentPoll) leaveOrFinishSheets(window voteWindow) {
	w := p.W
	if !p.paper.waiting() {
		return
	}

	if later := w.Now().Add(time.Hour); later.Before(window.closes) {
		w.Advance(later)
		w.Housekeep()
		hasHelpers := p.paper.canvassers != nil || p.paper.enterers != nil // they are asked without a task
		if p.Open() && !hasHelpers && !p.At(voting.SecondEntryStage) {
			p.Failf("consent.unasked", "nobody has a task for the waiting ballots")
		}
	}

	alone := !slices.ContainsFunc(w.Cases, func(c *sim.Case) bool { return c != p.Case && c.Open() })
	if alone && p.form.Extension == 0 && w.Chance(70) {
		w.Advance(window.closes.Add(9 * time.Hour))
		return
	}

	p.finishSheets()
}

// finishSheets has the half-entered ballots entered again, and the misread ones set aside. Then nobody may be asked
// for them any more.
func (p *consentPoll) finishSheets() {
	w := p.W
	if !p.Open() || !p.paper.waiting() {
		return
	}

	for _, v := range p.paper.half {
		second := w.Actor(p.Case.Case.Unit, procedure.Witness)
		if second.User == v.by.User {
			second = w.Appoint(p.Case.Case.Unit, procedure.Witness)
		}
		r := second.Post("/polls/"+p.Number+"/sheets", sim.Object{"voter": p.letters[v.home].No, "choice": v.choice})
		p.recordBallot(castHalfEntered, v.home, v.choice, r.OK())
		if !w.Now().Before(p.window().closes) {
			p.paper.late++
		}
	}

	for _, home := range p.paper.misread {
		p.setAside(home)
	}
	p.paper.half, p.paper.misread = nil, nil
	w.Advance(w.Now())
	if p.At(voting.SecondEntryStage) {
		p.Failf("consent.asked", "a second entry is asked for, and no ballot waits")
	}
}

func (p *consentPoll) setAside(home string) {
	p.post("/sheets/aside", sim.Object{"voter": p.letters[home].No, "ground": "unsigned"}).Must()
	p.paper.aside = append(p.paper.aside, home)
	p.W.Coverage.Reach(sheetSetAside)
}

// enterAfterClose empties the box and finishes the waiting ballots. Until then nobody may read a total or a choice, or
// have them counted.
func (p *consentPoll) enterAfterClose(window voteWindow) {
	p.checkSealed()
	if p.paper.waiting() {
		p.W.Coverage.Reach(countHeld)
		for _, t := range p.OpenTasks() {
			if t.Stage == "count" &&
				p.organiser().Post("/tasks/"+t.ID+"/actions", sim.Object{"action": "answer", "answer": "submit"}).OK() {
				p.Failf("consent.held", "the count is confirmed while ballots wait")
			}
		}
	}

	p.castOnPaper(castPaperLate, p.anyHome(), "no")
	until := p.poll().EntryUntil
	if until == nil || until.Before(window.closes.AddDate(0, 0, entryDays)) {
		p.W.Fatalf("consent.cut.entry", p.Number, "the vote closed at %s, and ballots are entered until %v",
			window.closes, until)
		return
	}

	for _, v := range p.paper.boxed {
		if !p.W.Now().Before(*until) {
			p.setAside(v.home)
			continue
		}
		p.castOnPaper(castAfterClose, v.home, v.choice)
		p.paper.late++
	}

	p.paper.boxed = nil
	p.finishSheets()
	p.checkSealed()
}

// checkSealed holds that no page shows a result, a total or a choice, even to the auditor.
func (p *consentPoll) checkSealed() {
	poll := "/polls/" + p.Number
	for _, path := range []string{
		poll,
		poll + "/voters",
		poll + "/sheets",
		poll + "/export",
		"/public" + poll,
		"/public" + poll + "/export",
	} {
		body := string(p.W.Auditor.Get(path).Body)
		for _, leak := range []string{
			`"totals":`, `"verdict":`, `"forecast":`, `"choice":"yes"`, `"choice":"no"`, `"choice":"abstain"`,
		} {
			if strings.Contains(body, leak) {
				p.Failf("consent.sealed", "%s has %s while ballots are entered", path, leak)
			}
		}
	}
}

// checkSheets holds that every paper ballot received in time is counted or set aside with a reason, and that the result
// marks them. checkResult compares the counted ones.
func (p *consentPoll) checkSheets() {
	if p.form.Platform != "" {
		return
	}

	var page struct{ Items []ballot.PaperBallot }
	p.W.Auditor.Get("/polls/" + p.Number + "/sheets?limit=200").Into(&page)
	for _, s := range page.Items {
		if s.State != ballot.PaperCounted && (s.Aside == nil || s.Aside.Reason == "") {
			p.Failf("consent.lost", "the vote is counted, and ballot %s is %s", s.Voter, s.State)
		}
	}

	if len(p.paper.boxed) > 0 {
		p.Failf("consent.lost", "the vote is counted before %d ballots could be entered", len(p.paper.boxed))
	}
	if r := p.poll().Result; r.Late != p.paper.late || r.SetAside != int64(len(p.paper.aside)) {
		p.Failf("consent.marks", "the result marks %d as late and %d as set aside; they are %d and %v",
			r.Late, r.SetAside, p.paper.late, p.paper.aside)
	}
}
