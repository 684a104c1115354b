package sim

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// grantModel drives 公益创投. Its projects are cases of their own.
func grantModel() Model {
	return Model{Name: "grant", Kinds: []procedure.Kind{"grant"}, Weight: 2, Rounds: 2, File: fileGrant, Drive: driveGrant}
}

func fileGrant(w *World) {
	street := Pick(w, w.Streets).Code
	var needs []Object
	for _, code := range w.someCommunities(street) {
		needs = append(needs, Object{"community": code, "field": "为老", "text": "独居老人白天没有人说话"})
	}
	from, ceiling := w.Today().AddDays(w.Between(30, 90)), w.Between(3, 8)*10_000_00
	form := Object{
		"title": fmt.Sprintf("第 %d 批公益创投", len(w.Cases)+1), "needs": needs, "budget": ceiling * w.Between(10, 22) / 10, "source": "社区公益金", "ceiling": ceiling,
		"expected": w.Between(1, 3), "conditions": "依法登记。", "from": from.String(), "until": from.AddDays(w.Between(90, 360)).String(),
		"criteria": []Object{{"name": "切合需求", "most": 60}, {"name": "方案可行", "most": 40}},
	}
	if w.Chance(70) {
		form["version"] = 2
	}
	w.fillOptional(form, Object{"contact": sampleContact, "social": false})
	_, r := w.File(w.Actor(street, procedure.StreetOffice), "grant", form)
	r.Must()
}

// proposal is what an organisation has asked for, and what became of it.
type proposal struct {
	*supplier
	title  string
	asked  int64
	online bool
	passed bool
	points int // from each judge
}

// grantRun is what really happened in a call.
type grantRun struct {
	*Case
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

func driveGrant(c *Case) Driver {
	g := &grantRun{Case: c, detours: drawDetours(c.W, grantDetours), scarce: c.W.Chance(35)}
	g.crowded = !g.scarce && c.W.Chance(50)
	c.W.Memory[c.Number] = g
	step := func() {
		g.handIn()
		c.samplePapers()
	}
	return Driver{Judges: func(stage string) bool { return stage == "approval" || stage == "decision" }, Step: step, Answer: g.answer, Check: g.check}
}

// expectProposals decides who answers a notice. Proposals of an earlier round stay, and their authors may hand in another.
func (g *grantRun) expectProposals() {
	w, n := g.W, g.W.Between(2, 5)
	switch {
	case g.crowded:
		n = 5
	case g.scarce && g.rounds == 1 || w.Upset(10):
		n = Pick(w, []int{0, 1, 1})
	}
	g.expected = nil
	for _, s := range Shuffled(w, w.suppliers())[:n] {
		p := &proposal{supplier: s, title: fmt.Sprintf("项目%d-%d", g.rounds, len(g.expected)+len(g.proposals)), asked: g.form.Ceiling / 100 * int64(w.Between(40, 100)), online: w.Chance(65)}
		if g.crowded {
			p.asked = g.form.Ceiling
		}
		switch known := slices.ContainsFunc(g.proposals, func(o *proposal) bool { return o.supplier == s }); {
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
		fields := map[string]string{"price": yuan(p.asked), "project": p.title, "lines": fmt.Sprint("活动 ", p.asked/100), "statement": "每周探访。"}
		w.online(p.supplier).Upload("//gys/cg/"+g.Number+"/offer", fields).mustPage()
		g.proposals = append(slices.DeleteFunc(g.proposals, func(o *proposal) bool { return o.supplier == p.supplier }), p)
		if w.Upset(5) {
			w.online(p.supplier).PostForm("//gys/cg/"+g.Number+"/letter", url.Values{"about": {"call"}, "points": {"预算可以列志愿者补贴吗？"}}).mustPage()
		}
		return true
	})
}

func (g *grantRun) answer(t *Turn) {
	w := g.W
	switch t.Task.Stage {
	case "approval", "decision":
		t.vary(w, 20)
	case "revision":
		t.vary(w, 50)
		g.postponeTerm(t, w.Today().AddDays(40))
	case "notice":
		t.takeProposed("last")
		g.postponeTerm(t, t.day("last").AddDays(20))
		if t.Doubtful = w.Upset(8); t.Doubtful {
			t.Form["last"] = t.day("last").AddDays(-w.Between(1, 9)).String()
		}
	case "change":
		t.Skip = !w.Upset(8) && (t.Form["change"] != nil || !w.chanceOnTape(20))
		t.Form["change"], t.Form["last"] = "申报书可以不装订。", laterDay(t.day("last"), addWorkingDays(w.Today(), 4)).String()
		g.postponeTerm(t, t.day("last").AddDays(1))
	case "screening":
		for _, p := range g.proposals {
			p.passed = !w.Upset(15)
		}
		g.list(t)
	case "none", "few", "completion":
		t.vary(w, 50)
	case "review":
		g.review(t)
		g.sitCommittee(t, g.onlineBidders())
	case "selection":
		t.takeProposed("grants")
		rows, _ := t.Form["grants"].([]any)
		if slices.ContainsFunc(t.precheck().Findings, func(f procedure.Finding) bool { return f.Code == "grant.tie" }) {
			for _, row := range rows {
				if row := row.(Object); row["fen"] != 0.0 {
					row["why"] = "抽签确定"
				}
			}
		}
		if len(rows) > 0 && w.Upset(15) { // a favour
			Pick(w, rows).(Object)["fen"], t.Doubtful = g.form.Ceiling, true
		}
	case "objections":
		t.vary(w, 30)
		t.Form["answers"] = "收到一件异议，已经核实。"
	case "succession":
		g.checkSuccessor(t)
		if by := g.publisher(); by != nil && w.tape == nil && w.Chance(70) { // projects are opened in his name
			w.Dismiss(by)
		}
		fallthrough
	case "opening":
		t.vary(w, 20)
	}
	g.detours.take(t)
}

// checkSuccessor: whoever decides on a successor sees which project it is.
func (g *grantRun) checkSuccessor(t *Turn) {
	var page cases.TaskDetail
	var place int
	t.By.Get("/tasks/" + t.Task.ID).Into(&page)
	if n, _ := fmt.Sscanf(t.Task.Subject, "第 %d 名", &place); n == 0 || !strings.Contains(page.Task.Subject, g.at(place).title) {
		g.Failf("grant.successor-unnamed", "the task is about %q", page.Task.Subject)
	}
}

// publisher is the clerk who has published the list; nil: he has left.
func (g *grantRun) publisher() *Actor {
	for _, e := range EventsOf[procedure.Answered](g.Case, procedure.TaskAnswered) {
		for _, a := range g.W.Holders(g.CaseDetail.Case.Unit, procedure.StreetOffice) {
			if e.Value.Stage == "result" && a.User == e.Actor.User {
				return a
			}
		}
	}
	return nil
}

// label names an organisation so that a namesake is not meant.
func (g *grantRun) label(p *proposal) string {
	if slices.ContainsFunc(g.proposals, func(o *proposal) bool { return o != p && o.name == p.name }) {
		return p.name + "（" + p.code + "）"
	}
	return p.name
}

// list types the proposals. The sum of one that came online may be mistyped.
func (g *grantRun) list(t *Turn) {
	rows := []Object{}
	for _, p := range g.proposals {
		row := Object{"name": p.name, "title": p.title, "price": p.asked, "passed": p.passed}
		if g.hasField("code") && (p.online || g.label(p) != p.name) {
			row["code"] = p.code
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
func (g *grantRun) review(t *Turn) {
	w := g.W
	if g.objections > 0 && w.Upset(50) {
		Pick(w, g.proposals).passed = false
	}
	g.list(t)
	judges, sheets := []Object{{"name": "评委A"}, {"name": "评委B"}, {"name": "评委C"}}, []Object{}
	for _, p := range g.proposals {
		p.points = w.Between(55, 95)
		if !p.passed {
			continue
		}
		for _, j := range judges {
			sheets = append(sheets, Object{"expert": j["name"], "bidder": g.label(p), "marks": fmt.Sprint(p.points-35, " ", 35), "total": fmt.Sprint(p.points)})
		}
	}
	t.Form["judges"], t.Form["sheets"] = judges, sheets
	if tied := Pick(w, g.proposals); tied.passed && w.Upset(8) {
		judges[0]["ties"], t.Doubtful = []string{Pick(w, []string{tied.name, tied.name + " ", strings.TrimSuffix(tied.name, "服务中心")})}, true
		t.Done = func(r *Response) {
			if r.OK() && t.Answer == procedure.Submit {
				g.Failf("grant.conflict", "a judge with ties to %s has scored", tied.name)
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
		if e.Type != procedure.StageLeft && (e.Type != procedure.NoticePosted || e.Actor.User != "") { // an operator may post a notice again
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
			if !g.W.Today().After(addWorkingDays(g.shown, 5)) {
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

// checkList: money goes to proposals that have passed and reached 60 points, the best first, no more than each has asked for and the budget
// holds. The notice says so.
func (g *grantRun) checkList(notice string) {
	var total int64
	for i, row := range g.form.Grants {
		p := g.at(i + 1)
		if i > 0 && p.points > g.at(i).points {
			g.Failf("grant.order", "%s stands behind a worse proposal", p.name)
		}
		total += row.Fen
		if row.Fen == 0 {
			continue
		}
		if !p.passed || p.points < 60 || row.Fen > p.asked {
			g.Failf("grant.undue", "%s gets %d; it asked for %d, has %d points, passed: %t", p.name, row.Fen, p.asked, p.points, p.passed)
		}
		if !strings.Contains(notice, p.title) || !strings.Contains(notice, yuan(row.Fen)) {
			g.Failf("grant.notice.list", "%s gets %s: %s", p.title, yuan(row.Fen), notice)
		}
	}
	if total > g.form.Budget {
		g.Failf("grant.above-budget", "%d of %d is granted", total, g.form.Budget)
	}
}
