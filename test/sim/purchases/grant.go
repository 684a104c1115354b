package purchases

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// grantModel drives 公益创投. Its projects are cases of their own.
func grantModel() sim.Model {
	return sim.Model{
		Name:   "grant",
		Kinds:  []procedure.Kind{"grant"},
		Weight: 2,
		Rounds: 2,
		File:   fileGrant,
		Drive:  driveGrant,
	}
}

func fileGrant(w *sim.World) {
	street := sim.Pick(w, w.Streets).Code
	var needs []sim.Object
	for _, code := range w.SomeCommunities(street) {
		needs = append(needs, sim.Object{"community": code, "field": "为老", "text": "独居老人白天没有人说话"})
	}

	from, ceiling := w.Today().AddDays(w.Between(30, 90)), w.Between(3, 8)*10_000_00
	form := sim.Object{
		"title":      fmt.Sprintf("第 %d 批公益创投", len(w.Cases)+1),
		"needs":      needs,
		"budget":     ceiling * w.Between(10, 22) / 10,
		"source":     "社区公益金",
		"ceiling":    ceiling,
		"expected":   w.Between(1, 3),
		"conditions": "依法登记。",
		"from":       from.String(),
		"until":      from.AddDays(w.Between(90, 360)).String(),
		"criteria":   []sim.Object{{"name": "切合需求", "most": 60}, {"name": "方案可行", "most": 40}},
	}

	w.FillOptional(form, sim.Object{"contact": sampleContact, "social": false})
	_, r := w.File(w.Actor(street, procedure.StreetOffice), "grant", form)
	r.Must()
}

// proposal is what an organisation has asked for, and what became of it.
type proposal struct {
	*sim.Supplier
	title  string
	asked  int64
	online bool
	passed bool
	points int // from each judge
}

// grantRun is what really happened in a call.
type grantRun struct {
	*sim.Case
	form struct {
		Budget, Ceiling int64
		Last            calendar.Date
		Grants          []struct {
			Name string
			Fen  int64
		}
	}
	seen, rounds, objections int
	expected, proposals      []*proposal
	shown                    calendar.Date // the list of projects
	projects                 []*projectRun

	// What the call has drawn to happen, also in a calm world.
	detours detours
	scarce  bool // few answer the first notice
	crowded bool // many ask for the ceiling, so that reserves remain, and those who get money tend to decline
}

func driveGrant(c *sim.Case) sim.Driver {
	g := &grantRun{Case: c, detours: drawDetours(c.W, grantDetours), scarce: c.W.Chance(35)}
	g.crowded = !g.scarce && c.W.Chance(50)
	c.W.Memory[c.Number] = g
	step := func() {
		g.handIn()
		c.SamplePapers()
	}
	return sim.Driver{
		Judges: func(stage string) bool { return stage == "approval" || stage == "decision" },
		Step:   step,
		Answer: g.answer,
		Check:  g.check,
	}
}

// expectProposals decides who answers a notice. Proposals of an earlier round stay, and their authors
// may hand in another.
func (g *grantRun) expectProposals() {
	w, n := g.W, g.W.Between(2, 5)
	switch {
	case g.crowded:
		n = 5
	case (g.scarce && g.rounds == 1) || w.Upset(10):
		n = sim.Pick(w, []int{0, 1, 1})
	}

	g.expected = nil
	for _, s := range sim.Shuffled(w, w.Suppliers())[:n] {
		p := &proposal{
			Supplier: s,
			title:    fmt.Sprintf("项目%d-%d", g.rounds, len(g.expected)+len(g.proposals)),
			asked:    g.form.Ceiling / 100 * int64(w.Between(40, 100)),
			online:   w.Chance(65),
		}
		if g.crowded {
			p.asked = g.form.Ceiling
		}
		switch known := slices.ContainsFunc(g.proposals, func(o *proposal) bool { return o.Supplier == s }); {
		case p.online:
			g.expected = append(g.expected, p)
		case !known:
			g.proposals = append(g.proposals, p)
		}
	}
}

func (g *grantRun) handIn() {
	w := g.W
	if g.Waiting("proposals") == nil || w.Now().Add(time.Minute).After(g.form.Last.End()) {
		return
	}
	g.expected = slices.DeleteFunc(g.expected, func(p *proposal) bool {
		if w.Upset(25) {
			return false
		}

		fields := map[string]string{
			"price":     yuan(p.asked),
			"project":   p.title,
			"lines":     fmt.Sprint("活动 ", p.asked/100),
			"statement": "每周探访。",
		}

		mustPage(signIn(w, p.Supplier).Upload("//gys/cg/"+g.Number+"/offer", fields))
		g.proposals = append(slices.DeleteFunc(g.proposals, func(o *proposal) bool {
			return o.Supplier == p.Supplier
		}), p)

		if w.Upset(5) {
			mustPage(signIn(w, p.Supplier).PostForm("//gys/cg/"+g.Number+"/letter", url.Values{
				"about":  {"call"},
				"points": {"预算可以列志愿者补贴吗？"},
			}))
		}

		return true
	})
}

func (g *grantRun) answer(turn *sim.Turn) {
	world := g.W
	switch turn.Task.Stage {
	case "approval", "decision":
		vary(turn, world, 20)
	case "revision":
		vary(turn, world, 50)
		postponeTerm(g.Case, turn, world.Today().AddDays(40))
	case "notice":
		takeProposed(turn, "last")
		postponeTerm(g.Case, turn, dayIn(turn, "last").AddDays(20))
		if turn.Doubtful = world.Upset(8); turn.Doubtful {
			turn.Form["last"] = dayIn(turn, "last").AddDays(-world.Between(1, 9)).String()
		}
	case "change":
		turn.Skip = !world.Upset(8) && (turn.Form["change"] != nil || !world.ChanceOnTape(20))
		turn.Form["change"], turn.Form["last"] =
			"申报书可以不装订。", sim.LaterDay(dayIn(turn, "last"), sim.AddWorkingDays(world.Today(), 4)).String()
		postponeTerm(g.Case, turn, dayIn(turn, "last").AddDays(1))
	case "screening":
		for _, p := range g.proposals {
			p.passed = !world.Upset(15)
		}
		g.list(turn)
	case "none", "few", "completion":
		vary(turn, world, 50)
	case "review":
		g.review(turn)
		sitCommittee(g.Case, turn, g.onlineBidders())
	case "selection":
		takeProposed(turn, "grants")
		rows, _ := turn.Form["grants"].([]any)
		if slices.ContainsFunc(turn.Precheck().Findings, func(f procedure.Finding) bool {
			return f.Code == "grant.tie"
		}) {
			for _, row := range rows {
				if row := row.(sim.Object); row["fen"] != 0.0 {
					row["why"] = "抽签确定"
				}
			}
		}
		if len(rows) > 0 && world.Upset(15) { // a favour
			sim.Pick(world, rows).(sim.Object)["fen"], turn.Doubtful = g.form.Ceiling, true
		}
	case "objections":
		vary(turn, world, 30)
		turn.Form["answers"] = "收到一件异议，已经核实。"
	case "succession":
		g.checkSuccessor(turn)
		if by := g.publisher(); by != nil && world.Tape == nil && world.Chance(70) { // projects are opened in his name
			world.Dismiss(by)
		}
		fallthrough
	case "opening":
		vary(turn, world, 20)
	}
	g.detours.take(turn)
}

// checkSuccessor: whoever decides on a successor sees which project it is.
func (g *grantRun) checkSuccessor(t *sim.Turn) {
	var page cases.TaskDetail
	var place int
	t.By.Get("/tasks/" + t.Task.ID).Into(&page)
	n, _ := fmt.Sscanf(t.Task.Subject, "第 %d 名", &place)
	if n == 0 || !strings.Contains(page.Task.Subject, g.at(place).title) {
		g.Failf("grant.successor-unnamed", "the task is about %q", page.Task.Subject)
	}
}

// publisher is the clerk who has published the list; nil: he has left.
func (g *grantRun) publisher() *sim.Actor {
	var user string
	for _, e := range sim.EventsOf[procedure.Answered](g.Case, procedure.TaskAnswered) {
		if e.Value.Stage == "objections" {
			user = e.Actor.User
		}
	}

	for _, a := range g.W.Holders(g.CaseDetail.Case.Unit, procedure.StreetOffice) {
		if a.User == user {
			return a
		}
	}
	return nil
}

// label names an organisation so that a namesake is not meant.
func (g *grantRun) label(p *proposal) string {
	if slices.ContainsFunc(g.proposals, func(o *proposal) bool { return o != p && o.Name == p.Name }) {
		return p.Name + "（" + p.Code + "）"
	}
	return p.Name
}

// list types the proposals. The sum of one that came online may be mistyped.
func (g *grantRun) list(t *sim.Turn) {
	rows := []sim.Object{}
	for _, p := range g.proposals {
		row := sim.Object{"name": p.Name, "title": p.title, "price": p.asked, "passed": p.passed}
		if p.online || g.label(p) != p.Name {
			row["code"] = p.Code
		}
		if !p.passed {
			row["why"] = "没有年检"
		}
		if p.online && g.W.Upset(4) {
			row["price"], t.Doubtful = g.form.Ceiling, true
		}
		rows = append(rows, row)
	}
	t.Form["proposals"] = rows
}

// review has three judges score. An objection that was upheld may have struck an organisation.
func (g *grantRun) review(t *sim.Turn) {
	w := g.W
	if g.objections > 0 && w.Upset(50) {
		sim.Pick(w, g.proposals).passed = false
	}
	g.list(t)

	judges, sheets := []sim.Object{{"name": "评委A"}, {"name": "评委B"}, {"name": "评委C"}}, []sim.Object{}
	for _, p := range g.proposals {
		p.points = w.Between(55, 95)
		if !p.passed {
			continue
		}
		for _, j := range judges {
			sheets = append(sheets, sim.Object{
				"expert": j["name"],
				"bidder": g.label(p),
				"marks":  fmt.Sprint(p.points-35, " ", 35),
				"total":  fmt.Sprint(p.points),
			})
		}
	}

	t.Form["judges"], t.Form["sheets"] = judges, sheets
	if tied := sim.Pick(w, g.proposals); tied.passed && w.Upset(8) {
		judges[0]["ties"], t.Doubtful = []string{
			sim.Pick(w, []string{tied.Name, tied.Name + " ", strings.TrimSuffix(tied.Name, "服务中心")}),
		}, true
		t.Done = func(r *sim.Response) {
			if r.OK() && t.Answer == procedure.Submit {
				g.Failf("grant.conflict", "a judge with ties to %s has scored", tied.Name)
			}
		}
	}
}

func (g *grantRun) check() {
	g.form.Grants = nil
	g.Decode(g.Filing.Form, &g.form)
	events := g.Events[g.seen:]
	g.seen = len(g.Events)
	for _, e := range events {
		var data struct {
			Stage, What string
			Answer      procedure.Answer
		}

		// an operator may post a notice again
		if e.Type != procedure.StageLeft && (e.Type != procedure.NoticePosted || e.Actor.User != "") {
			continue
		}
		g.Decode(e.Data, &data)

		switch {
		case data.What == "call":
			g.rounds++
			if g.W.Today().DaysUntil(g.form.Last) < 15 {
				g.Failf("grant.short-window", "the call closes on %s", g.form.Last)
			}
			g.expectProposals()
		case data.What == "list":
			g.shown = g.W.Today()
			g.checkList(e.Note)
		case data.What == "result":
			if !g.W.Today().After(sim.AddWorkingDays(g.shown, 5)) {
				g.Failf("grant.short-display", "the list hangs since %s", g.shown)
			}
			g.checkList(e.Note)
		case data.What == "summary":
			for _, p := range g.projects {
				if p.Open() || !strings.Contains(e.Note, p.CaseDetail.Case.Result) {
					g.Failf("grant.notice.summary", "%s has come to %q: %s", p.Number, p.CaseDetail.Case.Result, e.Note)
				}
			}
		case data.Stage == "objections" && data.Answer == "hold":
			g.objections++
		}
	}
}

// at is the proposal at a place of the list, from 1.
func (g *grantRun) at(place int) *proposal {
	i := slices.IndexFunc(g.proposals, func(p *proposal) bool { return g.label(p) == g.form.Grants[place-1].Name })
	if i < 0 {
		g.W.Fatalf("grant.stranger", g.Number, "%s has proposed nothing", g.form.Grants[place-1].Name)
	}
	return g.proposals[i]
}

// checkList: money goes to proposals that have passed and reached 60 points, the best first, no more than each has
// asked for and the budget holds. The notice says so.
func (g *grantRun) checkList(notice string) {
	var total int64
	for i, row := range g.form.Grants {
		p := g.at(i + 1)
		if i > 0 && p.points > g.at(i).points {
			g.Failf("grant.order", "%s stands behind a worse proposal", p.Name)
		}
		total += row.Fen
		if row.Fen == 0 {
			continue
		}
		if !p.passed || p.points < 60 || row.Fen > p.asked {
			g.Failf("grant.undue", "%s gets %d; it asked for %d, has %d points, passed: %t",
				p.Name, row.Fen, p.asked, p.points, p.passed)
		}
		if !strings.Contains(notice, p.title) || !strings.Contains(notice, yuan(row.Fen)) {
			g.Failf("grant.notice.list", "%s gets %s: %s", p.title, yuan(row.Fen), notice)
		}
	}
	if total > g.form.Budget {
		g.Failf("grant.above-budget", "%d of %d is granted", total, g.form.Budget)
	}
}
