package purchases

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// remedyModel drives the questions, challenges and complaints that suppliers raise in purchases.
func remedyModel() sim.Model {
	return sim.Model{
		Name:  "remedy",
		Kinds: []procedure.Kind{"purchase-inquiry", "purchase-challenge", "purchase-complaint"},
		Drive: driveRemedy,
	}
}

// letter is a question or a challenge of a supplier.
type letter struct {
	by            *sim.Supplier
	about, points string
	received      calendar.Date
	timely        bool   // a challenge of the result by a bidder, within its period
	number        string // the number of its case; empty: it has none yet
	tried         bool   // the clerk has tried to register it
	followed      bool   // the supplier has thought about a complaint
}

// letterPlan is a letter that a purchase is sure to get if it comes far enough.
type letterPlan int

const (
	noLetter letterPlan = iota
	plannedQuestion
	timelyChallenge
	untimelyChallenge
	delayedChallenge // sent in time, and registered when the service has begun
)

func drawLetterPlan(w *sim.World) letterPlan {
	if w.ChanceOnTape(20) {
		return plannedQuestion
	}
	if w.Chance(50) && !w.ChanceOnTape(40) {
		return noLetter
	}
	return sim.Pick(w, []letterPlan{
		plannedQuestion, timelyChallenge, timelyChallenge, untimelyChallenge, delayedChallenge,
	})
}

// sendPlanned sends the planned letter when its time has come.
func (p *purchaseRun) sendPlanned() {
	today := p.W.Today()
	switch plan := p.plannedLetter; {
	case plan == plannedQuestion && p.rounds > 0:
		p.write("question")
	case p.winner == nil:
		return
	case plan == timelyChallenge && p.book == nil:
		p.write("outcome")
	case plan == untimelyChallenge && today.After(p.challengeEnd()):
		p.send("outcome", today, false)
	case plan == delayedChallenge && p.CaseDetail.Case.State == procedure.Executing:
		p.send("outcome", p.challengeEnd(), true)
	default:
		return
	}
	p.plannedLetter = noLetter
}

// correspond lets suppliers write, the clerk register their letters, and a supplier go on to the finance department.
func (p *purchaseRun) correspond() {
	w := p.W
	p.sendPlanned()
	challengeable := p.winner != nil && p.book == nil
	switch {
	case p.rounds == 0 || len(p.letters) >= 4:
	case (challengeable || (p.divided() && p.At("change"))) && w.Upset(4):
		p.write("outcome")
	case w.Upset(1):
		p.write(sim.Pick(w, []string{"question", "question", "documents", "steps", "outcome"}))
	case p.book != nil && w.Upset(1): // delayed in the post
		p.write("outcome")
	}

	for _, l := range p.letters {
		switch c := w.Case(l.number); {
		case l.number == "" && !l.tried:
			p.register(l)
		case c != nil && !c.Open() && l.about != "question" && !l.followed:
			l.followed = true
			if w.Chance(65) {
				received := w.Today()
				if sent := sim.AddWorkingDays(l.received, 15); sent.Before(received) { // it has lain in the office
					received = sent
				}
				form := sim.Object{
					"purchase":  p.Number,
					"challenge": l.number,
					"by":        l.by.Name,
					"received":  received.String(),
					"points":    "对答复不满意。",
				}
				w.FillOptional(form, sim.Object{"code": l.by.Code})
				w.File(w.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice), "purchase-complaint", form)
			}
		}
	}
}

// write sends a letter on /gys, or on paper to the clerk.
func (p *purchaseRun) write(about string) {
	w := p.W
	received := w.Today()
	paper := w.Chance(30) || p.book != nil || w.ChanceOnTape(70)
	if paper && p.book != nil && p.challengeEnd().Before(received) && w.Chance(70) {
		received = p.challengeEnd()
	}
	p.send(about, received, paper)
}

// send delivers a letter that bears a day of receipt.
func (p *purchaseRun) send(about string, received calendar.Date, paper bool) {
	w := p.W
	if p.divided() && about != "question" { // the rest is challenged in the lots
		about = "documents"
	}

	l := &letter{
		by:       sim.Pick(w, w.Suppliers()),
		about:    about,
		received: received,
		points:   fmt.Sprintf("第 %d 封来函：评分有误，请求复核。", len(p.letters)+1),
	}

	if len(p.bids) > 0 {
		l.by = sim.Pick(w, p.bids).Supplier
	}
	l.timely = about == "outcome" &&
		p.winner != nil &&
		p.form.Channel != "below_limit" &&
		!received.After(p.challengeEnd())

	if !paper {
		mustPage(signIn(w, l.by).PostForm("//gys/cg/"+p.Number+"/letter",
			url.Values{"about": {about}, "points": {l.points}}))
		p.letters = append(p.letters, l)
		p.findLetter(l)
		return
	}

	kind := procedure.Kind("purchase-inquiry")
	form := sim.Object{"purchase": p.Number, "by": l.by.Name, "received": received.String(), "points": l.points}
	w.FillOptional(form, sim.Object{"code": l.by.Code})
	if about != "question" {
		kind = "purchase-challenge"
		form["about"] = about
	}

	c, r := w.File(clerkOf(p.Case), kind, form)
	switch {
	case c != nil:
		l.number = c.Number
		p.letters = append(p.letters, l)
	case about == "question" || (l.timely && received == w.Today()):
		p.Failf("remedy.refused", "a letter in time cannot be registered: %s", r)
	}
}

// findLetter looks an online letter up, and notes its case.
func (p *purchaseRun) findLetter(l *letter) (id string) {
	var all []tenders.SupplierLetter
	p.W.Auditor.Get("/cases/" + p.Number + "/letters").Into(&all)
	i := slices.IndexFunc(all, func(o tenders.SupplierLetter) bool { return o.Points == l.points })
	if i < 0 {
		p.W.Fatalf("remedy.letter-lost", p.Number, "the buyer does not see %q", l.points)
	}
	l.number = all[i].Case
	return all[i].ID
}

// register makes a case of a letter that has none. Nothing tells the clerk to, so it may take a while.
func (p *purchaseRun) register(l *letter) {
	if p.W.Upset(85) {
		return
	}
	l.tried = true
	r := clerkOf(p.Case).Post("/cases/"+p.Number+"/letters/"+p.findLetter(l), sim.Object{})
	p.findLetter(l)
	if l.number == "" {
		p.Failf("remedy.letter-stuck", "a letter can be neither registered nor dismissed: %s", r)
	}
}

func driveRemedy(c *sim.Case) sim.Driver {
	w, seen := c.W, 0
	p := w.Memory[c.Case.Parent].(*purchaseRun)
	planned := drawDetours(w, remedyDetours)

	return sim.Driver{
		Step: c.SamplePapers,
		Answer: func(t *sim.Turn) {
			vary(t, w, 30)
			planned.take(t)
			if t.Allows("compensate") && w.Chance(45) {
				t.Answer = "compensate"
			}
		},
		Check: func() {
			answers := sim.EventsOf[procedure.Answered](c, procedure.TaskAnswered)
			for _, e := range answers[seen:] {
				if c.TaskByID(e.Value.Task).Added == "" {
					p.ruled(c, e.Value.Answer)
				}
			}
			seen = len(answers)
			checkRuling(c)
		},
	}
}

// ruled takes up an answer in a remedy. An award is undone only before the contract is performed
// (财政部令第94号 art. 16, 32).
func (p *purchaseRun) ruled(remedy *sim.Case, answer procedure.Answer) {
	if p.divided() {
		for _, lot := range p.children() {
			if lot.Open() && lot.CaseDetail.Case.State != procedure.Executing {
				lot.ruled(remedy, answer)
			}
		}
		return
	}
	switch answer {
	case "suspend":
		p.suspended[remedy.Number] = p.W.Today()
	case "next", "anew":
		p.awardVoided = true
		if answer == "next" {
			p.checkEnoughLeft()
		}
		if p.CaseDetail.Case.State == procedure.Executing {
			remedy.Failf("remedy.ruling-untrue", "the ruling is %s, and the contract goes on", answer)
		}
	}
}

// checkRuling: the decision on a complaint is published, and says whether it is upheld (财政部令第94号 art. 34).
func checkRuling(c *sim.Case) {
	if c.Case.Kind != "purchase-complaint" ||
		(c.Case.State != procedure.Completed && c.Case.State != procedure.Rejected) {
		return
	}
	notices := sim.EventsOf[procedure.Posted](c, procedure.NoticePosted)
	if len(notices) == 0 {
		c.Failf("remedy.unpublished", "the decision is not published: %s", c.Case.Result)
		return
	}
	text := notices[0].Value.Text
	dismissed := strings.Contains(text, "驳回") || strings.Contains(text, "不成立")
	if dismissed != (c.Case.State == procedure.Rejected) {
		c.Failf("remedy.notice", "the result is %q, and the notice says %q", c.Case.Result, text)
	}
}
