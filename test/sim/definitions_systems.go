package sim

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/connections"
)

// platformName is the connection that definitions call and wait for.
const platformName = "城运平台"

// randomSuffix ends the id of a call. The receiver drops it, so that a seed decides which calls fail.
var randomSuffix = regexp.MustCompile(`_[0-9a-f]{12}$`)

// platform is that system: a local server that receives calls, and a service account that answers.
type platform struct {
	server     *httptest.Server
	account    *Client // nil until it is registered
	connection connections.SavedConnection

	mu       sync.Mutex
	fails    func(id string) bool
	repaired map[string]bool     // ids that no longer fail
	accepted map[string][]string // the names of the fields that came with each id
	forged   []string            // ids whose signature was wrong
}

// newPlatform starts a receiver that fails a third of the calls, each until somebody has it sent again.
func newPlatform(seed uint64) *platform {
	p := &platform{repaired: map[string]bool{}, accepted: map[string][]string{}, fails: func(id string) bool {
		h := fnv.New32a()
		fmt.Fprint(h, seed, id)
		return h.Sum32()%3 == 0
	}}
	p.server = httptest.NewServer(p)
	return p
}

func (p *platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	var m struct {
		Data struct{ Fields []struct{ Name string } }
	}
	body, _ := io.ReadAll(r.Body) // a part fails the signature
	id := randomSuffix.ReplaceAllString(r.Header.Get("webhook-id"), "")
	switch verifier, err := standardwebhooks.NewWebhook(p.connection.Secret); {
	case err != nil || verifier.Verify(body, r.Header) != nil || json.Unmarshal(body, &m) != nil:
		p.forged = append(p.forged, id)
		w.WriteHeader(http.StatusUnauthorized)
	case p.fails(id) && !p.repaired[id]:
		w.WriteHeader(http.StatusServiceUnavailable)
	default:
		p.accepted[id] = []string{}
		for _, f := range m.Data.Fields {
			p.accepted[id] = append(p.accepted[id], f.Name)
		}
	}
}

func (p *platform) locked(do func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	do()
}

// connectPlatform registers the platform, unless that is done.
func (w *World) connectPlatform() {
	p := w.platform
	if p.account != nil {
		return
	}
	owner := w.Actor(Pick(w, w.unitsFor(procedure.GovernmentOffice)), procedure.GovernmentOffice)
	w.Admin.Post("/service-accounts", Object{"code": "platform", "name": platformName, "unit": owner.Unit, "responsible": owner.User, "scopes": []string{"tasks:answer"}}).Must()
	var issued struct{ Token string }
	owner.Post("/service-accounts/platform/tokens", Object{}).Into(&issued)
	p.account = w.Stranger("platform")
	p.account.token = issued.Token
	var saved connections.SavedConnection
	w.Admin.Post("/connections", Object{"name": platformName, "url": p.server.URL + "/orders", "account": "platform"}).Into(&saved)
	p.locked(func() { p.connection = saved })
}

// systemLines are a call, and mostly a stage that waits for the result.
func (a *author) systemLines(l flow.Line) []flow.Line {
	a.connectPlatform()
	office := flow.Who{Role: procedure.StreetOffice, At: "streets"}
	l.Call = &flow.Call{Title: "派单", Connection: platformName, Who: office, Fields: Shuffled(a.World, []string{"matter", "amount", "places", "items"})[:a.Between(0, 3)]}
	if a.Chance(30) {
		return []flow.Line{l}
	}
	result := a.stage("result", office, flow.Answer{Answer: "done", Label: "已办好"}, flow.Answer{Answer: "partly", Label: "办了一部分"})
	result.Ask.System = platformName
	return []flow.Line{l, result}
}

// answerAsSystem lets the platform answer its task, sometimes twice, and try the task of the people beside it.
func (d *definitionCase) answerAsSystem() {
	for _, t := range d.OpenTasks() {
		if d.stage(t.Stage).System == "" || d.Case.Case.Suspended != nil || !d.W.Chance(40) {
			continue
		}
		answer := func() *Response {
			return d.W.platform.account.Post("/tasks/"+t.ID+"/actions", Object{"action": procedure.ActAnswer, "answer": Pick(d.W, t.Options).Answer})
		}
		first := answer()
		if own := t.Holder.Role == procedure.Service; first.OK() != own && !first.Says("service.disabled") {
			d.Failf("system.answer", "the platform answers the task of %s: %s", t.Holder.Title(), first)
		}
		if first.OK() && answer().OK() {
			d.Failf("system.twice", "the platform has answered %s twice", t.Title)
		}
		return
	}
}

// resend repairs a call for which somebody is about to press the button, and mostly has him press it.
func (d *definitionCase) resend(t *Turn) {
	line, failed := strings.CutSuffix(t.Task.Stage, procedure.CallFailedSuffix)
	if !failed {
		return
	}
	t.Answer = flow.Retry
	if d.W.Chance(25) {
		t.Answer = flow.SkipCall
		return
	}
	p, id := d.W.platform, ""
	for _, e := range EventsOf[procedure.Called](d.Case, procedure.CallEnded) {
		if e.Value.Line == line {
			id = d.callID(e.Value)
		}
	}
	p.locked(func() { p.repaired[id] = true })
	t.Done = func(r *Response) { p.locked(func() { p.repaired[id] = r.OK() }) }
}

func (d *definitionCase) callID(c procedure.Called) string {
	return fmt.Sprintf("call_%s_%s_%d", d.Number, c.Line, c.Round)
}

// checkSystems: a call is on record as arrived only if the receiver has accepted it, signed and with just the listed fields. A service
// account answers only the stages that wait for it.
func (d *definitionCase) checkSystems() {
	p := d.W.platform
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.forged) > 0 {
		d.Failf("system.signature", "the receiver could not verify %v", p.forged)
	}
	for _, e := range EventsOf[procedure.Called](d.Case, procedure.CallEnded) {
		got, accepted := p.accepted[d.callID(e.Value)]
		switch l := d.def.Line(e.Value.Line); {
		case e.Value.Failure != "":
		case !accepted:
			d.Failf("system.arrived", "%s is on record as arrived, and the receiver does not have it", e.Value.Title)
		case l != nil && l.Call != nil && !slices.Equal(got, slices.Concat(l.Call.Fields, l.Call.Private)):
			d.Failf("system.fields", "%s has sent %v", e.Value.Title, got)
		}
	}
	for _, e := range EventsOf[procedure.Answered](d.Case, procedure.TaskAnswered) {
		if s := d.def.Stage(e.Value.Stage); e.Actor.Role == procedure.Service && s != nil && s.System == "" {
			d.Failf("system.decides", "%s has answered %s", e.Actor.Title(), e.Value.Title)
		}
	}
}
