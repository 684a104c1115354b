package purchases

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/test/sim"
)

// projectModel drives the projects that a call has granted money.
func projectModel() sim.Model {
	return sim.Model{Name: "grant-project", Kinds: []procedure.Kind{"grant-project"}, Drive: driveProject}
}

// projectRun is what really happened in a project.
type projectRun struct {
	*sim.Case
	call *grantRun
	form struct {
		Place            int
		Fen              int64
		Communities      []string
		From, Mid, Until calendar.Date
		SignedOn         calendar.Date `json:"signed_on"`
	}
	book        *ledger // nil: no agreement is signed
	heard       int     // at the last acceptance in the case
	quit, ended bool    // the organisation has given up; the case has taken that up
	seen        int
	detours     detours
}

func driveProject(c *sim.Case) sim.Driver {
	p := &projectRun{Case: c, call: c.W.Memory[c.Case.Parent].(*grantRun)}
	p.detours = drawDetours(c.W, projectDetours)
	if p.call.crowded && len(p.call.projects) == 0 {
		p.detours["agreement"] = "declined"
	}

	p.call.projects = append(p.call.projects, p)
	quits := c.W.Chance(15)
	return sim.Driver{
		Step: func() {
			c.SamplePapers()
			if p.book != nil {
				p.book.remind(p.Case)
			}
			if p.book == nil || p.ended {
				return
			}
			p.book.step()
			p.settleEarly()
			p.quit = p.quit || (quits && c.W.Chance(30)) || c.W.Upset(1)
			if p.quit && !p.At("termination") && !c.W.Upset(50) {
				amend(p.Case, "termination")
			}
		},
		Answer: p.answer,
		Check:  p.check,
	}
}

func (p *projectRun) answer(turn *sim.Turn) {
	world := p.W
	switch turn.Task.Stage {
	case "agreement":
		p.agree(turn)
	case "second":
		p.acceptSecond(turn.Task.Day)
		p.book.settle()
		p.book.hasClosed(turn)
	case "first", "rest", "refund", "closing":
		p.book.settle()
		if !p.book.hasClosed(turn) && turn.Task.Stage == "refund" {
			turn.Answer = map[bool]procedure.Answer{
				false: procedure.Received,
				true:  "written_off",
			}[p.book.writtenOff > 0]
		}
	case "termination":
		turn.Skip, turn.Answer = false, procedure.Abandon
		if p.quit {
			turn.Answer = procedure.Submit
		}
	case "correction":
		p.book.answerCorrection(turn)
	case "midterm", "opinion":
		vary(turn, world, 30)
	case "rework":
		if world.Upset(40) {
			turn.Answer = procedure.Keep
		}
	case "acceptance":
		p.book.faulty = p.heard == 0 && world.Chance(35)
		p.book.accept(p.form.Until)
		if p.book.hasClosed(turn) {
			return
		}
		takeProposed(turn, "checked")
		turn.Form["heard"], turn.Form["satisfied"] = p.book.heard, p.book.heard-2
		if world.Upset(15) {
			turn.Form["heard"] = 200
			turn.Form["satisfied"] = 200
			turn.Doubtful = true
		}
	case "settlement":
		p.book.register()
		if p.book.spent == nil {
			p.book.reaccept()
			spent := p.form.Fen / 100 * int64(sim.Pick(world, []int{
				100,
				world.Between(0, 30),
				world.Between(0, 100),
				world.Between(60, 100),
			}))
			p.book.write("settlement", sim.Object{
				"spent": spent,
				"day":   world.Today().String(),
				"text":  "票据已核对",
			}, false)
			p.book.spent = &spent
		}
		turn.Form["spent"] = *p.book.spent
		if world.Upset(10) {
			turn.Form["spent"], turn.Doubtful = p.form.Fen, true
		}
	}
	p.detours.take(turn)
}

// settleEarly tries to settle a project that waits for half time or for its last day.
func (p *projectRun) settleEarly() {
	w := p.W
	if (p.Waiting("midterm") == nil && p.Waiting("project") == nil) || p.book.view.ID == "" ||
		!w.Today().Before(p.form.Until) || !w.Chance(50) {
		return
	}
	if p.book.write("settlement", sim.Object{"spent": 0, "day": w.Today().String(), "text": "票据已核对"}, true) {
		w.Fatalf("project.settled-early", p.Number, "the project runs until %s, and is settled", p.form.Until)
	}
}

// acceptSecond accepts the second instalment. While its task is in time, the book has the task's day for the payment.
func (p *projectRun) acceptSecond(due string) {
	p.book.register()
	p.book.reaccept()
	before := p.book.view.Stages
	p.book.accept(p.form.Mid)
	for i, s := range p.book.view.Stages {
		if before[i].Accepted == 0 && s.Accepted > 0 && due >= p.W.Today().String() && s.PayBy != due {
			p.Failf("project.two-days", "the second instalment is due on %s in the case and on %s in the book",
				due, s.PayBy)
		}
	}
}

func (p *projectRun) agree(t *sim.Turn) {
	w := p.W
	if w.Upset(12) {
		t.Answer = "declined"
	}
	takeProposed(t, "communities", "signed_on", "from", "until", "mid", "first", "second", "rest")
	w.FillOptional(t.Form, sim.Object{"signed_on": w.Today().String()})
	if dayIn(t, "until").Before(w.Today().AddDays(30)) {
		t.Form["from"] = w.Today().String()
		t.Form["mid"] = w.Today().AddDays(45).String()
		t.Form["until"] = w.Today().AddDays(90).String()
	}
	if w.Chance(20) {
		t.Form["first"] = p.form.Fen / 2
		t.Form["second"] = 0
		t.Form["rest"] = p.form.Fen - p.form.Fen/2
	}

	switch {
	case w.Upset(6):
		t.Form["first"], t.Doubtful = p.form.Fen, true
	case w.Upset(6):
		t.Form["from"], t.Doubtful = w.Today().AddDays(-w.Between(1, 30)).String(), true
	}
}

func (p *projectRun) check() {
	p.Decode(p.Filing.Form, &p.form)
	if p.seen == 0 {
		p.checkGrant()
	}

	events := p.Events[p.seen:]
	p.seen = len(p.Events)
	for _, e := range events {
		var left procedure.Left
		switch e.Type {
		case procedure.StageLeft:
			p.Decode(e.Data, &left)
			if left.Answer == procedure.Submit || left.Answer == procedure.Publish {
				p.passed(left.Stage)
			}
		case procedure.NoticePosted:
			must := []string{"认定支出 " + yuan(*p.book.spent)}
			if p.book.returned > 0 {
				must = append(must, "已退回")
			}
			if p.book.writtenOff > 0 {
				must = append(must, "核销或转追偿")
			}
			if p.heard > 0 {
				must = append(must, fmt.Sprintf("听取 %d 名", p.heard))
			}
			if e.Actor.User == "" &&
				slices.ContainsFunc(must, func(words string) bool { return !strings.Contains(e.Note, words) }) {
				p.Failf("project.notice", "the notice does not say %q: %s", must, e.Note)
			}
		case procedure.CaseClosed:
			p.checkEnd()
		}
	}
}

func (p *projectRun) passed(stage string) {
	f := p.form
	switch stage {
	case "agreement":
		proposal, signed := p.call.at(f.Place), p.W.Today()
		if f.From.Before(cmp.Or(f.SignedOn, signed)) && !hasDoubt(p.Case, purchases.CodeBegunUnsigned) {
			p.Failf("project.served-before-signing", "signed on %s for a project from %s, without a doubt", signed, f.From)
		}
		p.book = &ledger{
			w:           p.W,
			unit:        p.CaseDetail.Case.Unit,
			number:      p.Number,
			provider:    proposal.Supplier,
			codeKnown:   proposal.online,
			channel:     "grant",
			price:       f.Fen,
			budget:      f.Fen,
			communities: f.Communities,
			signed:      signed,
			from:        f.From,
			until:       f.Until,
			rare:        drawContractScenario(p.W),
		}
	case "acceptance":
		p.heard = p.book.heard
	case "correction":
		if p.heard > 0 {
			p.heard = p.book.heard
		}
	case "termination", "settlement":
		p.ended = true
	}
}

// checkGrant: a project, also one that follows another, gets no more than it has asked for and the budget has left.
func (p *projectRun) checkGrant() {
	p.call.check() // the list may have been published in the same step
	if proposal := p.call.at(p.form.Place); p.form.Fen > proposal.asked || !proposal.passed || proposal.points < 60 {
		p.Failf("grant.undue", "%s gets %d; it asked for %d and has %d points",
			proposal.Name, p.form.Fen, proposal.asked, proposal.points)
	}
	var total int64
	for _, o := range p.call.projects {
		if o.CaseDetail.Case.State != procedure.Rejected {
			total += o.form.Fen
		}
	}
	if total > p.call.form.Budget {
		p.Failf("grant.above-budget", "%d of %d is granted", total, p.call.form.Budget)
	}
}

// checkEnd: the result names the expenses and the refund that the book has.
func (p *projectRun) checkEnd() {
	c := p.CaseDetail.Case
	if c.State != procedure.Completed && c.State != procedure.Revoked {
		return
	}

	p.book.checkClosed()
	p.book.checkArchived(p.Case)
	want := "支出 " + yuan(*p.book.spent) + " 元"
	if p.book.returned > 0 {
		want += "，退回结余 " + yuan(p.book.returned) + " 元"
	}
	if p.book.writtenOff > 0 {
		want += "，结余 " + yuan(p.book.writtenOff) + " 元中无法收回的部分已核销或转追偿"
	}
	if !strings.HasSuffix(c.Result, want) || (c.State == procedure.Completed && p.heard == 0) {
		p.Failf("project.result-untrue", "the book has %q, the result is %q", want, c.Result)
	}
}
