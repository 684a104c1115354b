package purchases

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/purchases"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// expertBrowser is a member of a committee who has been given a link.
type expertBrowser struct {
	*sim.Client
	id, secret string
}

func expertAt(w *sim.World, name, link string) *expertBrowser {
	_, fragment, _ := strings.Cut(link, "#")
	id, secret, _ := strings.Cut(fragment, ".")
	return &expertBrowser{w.Stranger(name), id, secret}
}

// post keeps the secret, which is random, out of the trace.
func (e *expertBrowser) post(path string, form url.Values) *sim.Response {
	return e.Send(http.MethodPost, "//ps"+path, apiclient.Form(form), "")
}

func (e *expertBrowser) enter() *sim.Response {
	return e.post("", url.Values{"link": {e.id + "." + e.secret}})
}

func (e *expertBrowser) declare(ties, tie string) *sim.Response {
	return e.post("/"+e.id+"/declare", url.Values{"secret": {e.secret}, "ties": {ties}, "tie": {tie}})
}

func (e *expertBrowser) page() *sim.Response { return e.Get("//ps/" + e.id) }

// score saves marks, given for each qualified bidder with spaces between them.
func (e *expertBrowser) score(marks ...string) *sim.Response {
	form := url.Values{}
	for b, row := range marks {
		for c, mark := range strings.Fields(row) {
			form.Set(fmt.Sprintf("m%d_%d", b, c), mark)
		}
	}
	return e.post("/"+e.id, form)
}

// committeeTurn is a report that a model has filled in from paper.
type committeeTurn struct {
	*sim.Case
	*sim.Turn
	path   string
	view   tenders.Evaluation
	checks []func() // hold once the report is accepted
}

// sitCommittee has the committee decide on the signs of collusion, and some members score through links, with the marks
// of their paper sheets. online are the suppliers whose offers came online.
func sitCommittee(c *sim.Case, t *sim.Turn, online []*sim.Supplier) {
	delete(t.Form, "signs")
	delete(t.Form, "replaced")
	m := &committeeTurn{Case: c, Turn: t, path: "/cases/" + c.Number + "/evaluation"}
	r := t.By.Post(m.path, sim.Object{"form": t.Form})
	if !r.OK() { // the case is suspended, or the task is somebody else's
		return
	}

	r.Into(&m.view)
	m.decideSigns(online)
	for _, judge := range m.view.Standings.Experts {
		scored := slices.ContainsFunc(m.view.Members, func(o tenders.CommitteeMember) bool {
			return o.Name == judge
		})
		if scored || (t.Form["sheets"] != nil && c.W.Chance(15)) { // who has scored before brings his marks up to date
			m.scoreOnline(judge)
		}
	}

	if t.Form["sheets"] != nil && (c.W.Upset(15) || c.W.ChanceOnTape(25)) {
		m.replaceMember()
	}
	done := t.Done

	t.Done = func(r *sim.Response) {
		if done != nil {
			done(r)
		}
		for _, check := range m.checks {
			if r.OK() {
				check()
			}
		}
	}
}

// mustBeRefused marks a report that is wrong.
func (m *committeeTurn) mustBeRefused(code, why string) {
	m.Doubtful = true
	m.checks = append(m.checks, func() { m.Failf(code, "a report is accepted although %s", why) })
}

func (m *committeeTurn) decideSigns(online []*sim.Supplier) {
	sharing := slices.DeleteFunc(slices.Clone(online), func(s *sim.Supplier) bool {
		return phoneOf(m.W, s) != sharedPhone
	})

	shown := slices.ContainsFunc(m.view.Signs, func(s purchases.Sign) bool {
		return strings.HasPrefix(s.Key, "phone")
	})
	if want := len(sharing) > 1 && !m.view.Standings.Informal; shown != want {
		m.Failf("committee.sign", "%d bidders have one phone, and the signs are %v", len(sharing), m.view.Signs)
	}

	if len(m.view.Signs) == 0 {
		return
	}

	if m.W.Upset(20) {
		if m.Case.Case.Kind == "purchase" {
			m.mustBeRefused("committee.sign-undecided", "a sign of collusion is not decided")
			return
		}
		m.checks = append(m.checks, func() {
			if page := m.W.Auditor.Get("/cases/" + m.Number); !strings.Contains(string(page.Body), "purchase.sign") {
				m.Failf("committee.sign-undecided", "a sign of collusion is not decided, and the record has no doubt")
			}
		})
		return
	}

	var signs []sim.Object
	for _, s := range m.view.Signs {
		signs = append(signs, sim.Object{"key": s.Key, "decision": "cleared", "reason": "已经询问，各自独立编制"})
	}
	m.Turn.Form["signs"] = signs
}

// invite sends a link, and has the member declare.
func (m *committeeTurn) invite(name string, form sim.Object) *expertBrowser {
	var link tenders.ScoringLink
	m.By.Post(m.path+"/links", sim.Object{"name": name, "form": form, "why": "换了手机"}).Must().Into(&link)
	e := expertAt(m.W, name, link.URL)
	e.enter().Must()
	mustPage(e.declare("none", ""))
	return e
}

func (m *committeeTurn) stored() (form struct {
	Sheets   []purchases.ScoreSheet
	Replaced []purchases.Replacement
}) {
	m.W.Observe()
	raw, _ := json.Marshal(m.Case.Form()) // it was JSON
	m.Decode(raw, &form)
	return form
}

func (m *committeeTurn) scoreOnline(judge string) {
	sheets, _ := m.Turn.Form["sheets"].([]sim.Object)
	var marks []string
	var own []sim.Object
	for _, b := range m.view.Standings.Bidders {
		at := slices.IndexFunc(sheets, func(s sim.Object) bool {
			return s["expert"] == judge && (s["bidder"] == b.Label || s["bidder"] == b.Code)
		})
		switch {
		case b.Status == purchases.BidUnqualified:
		case at < 0:
			marks = append(marks, "")
		default:
			sheets[at]["bidder"] = b.Label
			marks, own = append(marks, fmt.Sprint(sheets[at]["marks"])), append(own, sheets[at])
		}
	}

	e := m.invite(judge, m.Turn.Form)
	if r := e.score(marks...); !r.OK() {
		// otherwise the marks may follow other rules than the published ones
		if !m.Doubtful && m.Task.Suspended == nil {
			mustPage(r)
		}
		return
	}

	if len(own) > 0 && m.W.Upset(10) {
		own[0]["marks"], own[0]["total"] = "1 1", "2"
		m.mustBeRefused("committee.marks-changed", "the clerk has changed a member's own marks")
		return
	}
	if sheets != nil {
		m.Turn.Form["sheets"] = slices.DeleteFunc(sheets, func(s sim.Object) bool { return s["expert"] == judge })
	}

	m.checks = append(m.checks, func() {
		if e.page().OK() || e.score(marks...).OK() {
			m.Failf("committee.link-alive", "the link of %s works after the report", judge)
		}
		stored := m.stored().Sheets
		for _, s := range own {
			want := purchases.ScoreSheet{
				Expert: judge,
				Bidder: fmt.Sprint(s["bidder"]),
				Marks:  fmt.Sprint(s["marks"]),
				Total:  fmt.Sprint(s["total"]),
				Online: true,
			}
			if !slices.Contains(stored, want) {
				m.Failf("committee.marks-lost", "the report lacks %v", want)
			}
		}
	})
}

// replaceMember has somebody score who is then replaced by those whom the form lists.
func (m *committeeTurn) replaceMember() {
	name := fmt.Sprintf("评委%d", len(m.view.Members))
	form := sim.Object{}
	for field, value := range m.Turn.Form {
		form[field] = value
	}

	form["judges"] = []sim.Object{{"name": name}}
	e := m.invite(name, form)
	e.score(strings.Repeat("1 ", len(m.view.Standings.Criteria)))
	m.By.Post(m.path+"/members", sim.Object{"name": name, "action": "replace", "why": "中途生病"}).Must()
	m.Turn.Form["replaced"] = []sim.Object{{"name": name, "why": "中途生病"}} // the server writes its own record over it
	if e.page().OK() || e.enter().OK() {
		m.Failf("committee.link-alive", "the link of %s works after the replacement", name)
	}

	m.checks = append(m.checks, func() {
		stored := m.stored()
		if !slices.Contains(stored.Replaced, purchases.Replacement{Name: name, Why: "中途生病"}) ||
			slices.ContainsFunc(stored.Sheets, func(s purchases.ScoreSheet) bool { return s.Expert == name }) {
			m.Failf("committee.replaced", "%s was replaced, and the report has %v", name, stored)
		}
	})
}

// sharedPhone is the number of some of the world's suppliers.
const sharedPhone = "02800000000"

func phoneOf(w *sim.World, s *sim.Supplier) string {
	// the property needs the signs of collusion
	if at := slices.Index(w.Suppliers(), s); at == 2 || at == 3 || (at < 2 && w.Tape != nil) {
		return sharedPhone
	}
	return "028" + s.Code[9:17]
}

func (p *purchaseRun) onlineBidders() (all []*sim.Supplier) {
	for _, b := range p.bids {
		if b.online {
			all = append(all, b.Supplier)
		}
	}
	return all
}

func (g *grantRun) onlineBidders() (all []*sim.Supplier) {
	for _, p := range g.proposals {
		if p.online {
			all = append(all, p.Supplier)
		}
	}
	return all
}
