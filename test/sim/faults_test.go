package sim

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/procedure"
)

// plantedFault makes the program misbehave, from outside its HTTP handler. Requests are matched as "METHOD /path body".
type plantedFault struct {
	after, on string // it affects the requests that match on, once one has matched after
	// One of these:
	status       int       // replaces the status of the response
	from, to     string    // replaced in the response
	requestEdit  [2]string // replaced in the path and the body of the request
	additionally func(c *Case)
}

func (f plantedFault) plant(c *Case) {
	next, armed := c.W.program.Handler, false
	after, on := regexp.MustCompile(f.after), regexp.MustCompile(f.on)
	c.W.program.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		line := r.Method + " " + strings.TrimPrefix(r.URL.Path, urlpath.API) + " " + string(body)
		armed = armed || after.MatchString(line)
		hit := armed && on.MatchString(line)
		if from, to := f.requestEdit[0], f.requestEdit[1]; hit && from != "" {
			edit := regexp.MustCompile(from)
			r.URL.Path, body = edit.ReplaceAllString(r.URL.Path, to), edit.ReplaceAll(body, []byte(to))
		}
		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
		got := httptest.NewRecorder()
		next.ServeHTTP(got, r)
		out := got.Body.Bytes()
		switch {
		case !hit:
		case f.status != 0:
			got.Code = f.status
		case f.from != "":
			out = regexp.MustCompile(f.from).ReplaceAll(out, []byte(f.to))
		case f.additionally != nil:
			f.additionally(c)
		}
		maps.Copy(w.Header(), got.Header())
		w.WriteHeader(got.Code)
		_, _ = w.Write(out)
	})
}

func rulesOf(violations []Violation) (rules []string) {
	for _, v := range violations {
		rules = append(rules, v.Rule)
	}
	return rules
}

// The scripts of the controls. Each begins with an application that waits for 准入办.

func renameApplicant(c *Case) {
	say(c.W.Actor(social, procedure.AdmissionOffice), c.OpenTasks()[0].ID, procedure.Refuse).Must()
	c.W.applyUnitChange(unitChange{action: "rename", unit: statistics, to: "区调查队"})
}

func mergeApplicant(c *Case) {
	c.W.applyUnitChange(unitChange{action: "merge", unit: statistics, to: DistrictCode + "-CGJ"})
}

func mergeIntoItself(c *Case) {
	c.W.applyUnitChange(unitChange{action: "merge", unit: statistics, to: statistics, invalid: true})
}

func answerInCustomPosts(c *Case) {
	for range 6 {
		c.appointToCustomPost()
	}
	say(c.W.Actors[len(c.W.Actors)-1], c.OpenTasks()[0].ID, procedure.Accept).Must()
}

func showToLeaders(c *Case) {
	for range 6 {
		c.showToLeader()
	}
}

func answerPrepared(c *Case) {
	t := &Turn{Task: c.OpenTasks()[0], By: c.W.Actor(social, procedure.AdmissionOffice)}
	body := Object{"action": procedure.ActAnswer, "answer": procedure.Accept, "opinion": "已核对。"}
	p := c.prepareAnswer(t, body)
	for c.W.coverage[preparationReturned] == 0 && p.ref != nil {
		p = c.prepareAnswer(t, body)
	}
	t.By.Post(p.submitTo, p.signed(body)).Must()
	c.checkSigned(p, answerSigned)
}

func preparePersonalTask(c *Case) {
	to := c.W.Appoint(social, procedure.AdmissionOffice)
	hand(c.W.Operator, c.OpenTasks()[0].ID, procedure.ActTransfer, to).Must()
	c.prepareAnswer(&Turn{Task: c.OpenTasks()[0], By: to}, Object{"action": procedure.ActAnswer, "answer": procedure.Accept})
}

func urgeJointReview(c *Case) {
	w := c.W
	toJointReview(w, c)
	for range 4 {
		c.urgeStage(w.Operator)
		w.Advance(w.Now().Add(urgeInterval + time.Minute))
	}
}

// TestInvariantsNoticeFaults plays each script with a fault that one invariant must notice, and with none.
func TestInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	const merge, prepare = `POST /units/\S+/reorganisation `, `PUT /tasks/\S+/preparation`
	touch := func(c *Case) {
		c.W.Actor(social, procedure.AdmissionOffice).Post("/tasks/"+c.OpenTasks()[0].ID+"/actions", Object{"action": procedure.ActRead})
	}
	for name, group := range map[string]struct {
		script func(*Case)
		faults map[string]plantedFault
	}{
		"rename": {renameApplicant, map[string]plantedFault{
			"unit.closed-case": {after: "PUT /units", on: "GET /cases/", from: "区统计局", to: "区调查队"},
			"unit.tree":        {on: "GET /units ", from: "区调查队", to: "区统计局"},
		}},
		"merge": {mergeApplicant, map[string]plantedFault{
			"unit.task-lost":       {after: merge, on: "GET /cases/", from: `"state":"open"`, to: `"state":"closed"`},
			"unit.task-unattended": {after: merge, on: "GET /tasks ", from: `(?s).+`, to: `{}`},
			"unit.preview-changes": {on: "/preview", requestEdit: [2]string{"/preview", ""}},
			"unit.refusal-changes": {on: merge, status: http.StatusConflict},
			"unit.refused":         {on: merge, requestEdit: [2]string{"CGJ", "NONE"}},
		}},
		"invalid merge": {mergeIntoItself, map[string]plantedFault{"unit.accepted": {on: merge, status: http.StatusOK}}},
		"custom post": {answerInCustomPosts, map[string]plantedFault{
			"post.no-task":      {on: "GET /tasks ", from: `(?s).+`, to: `{}`},
			"post.duty-dropped": {on: "(PUT|DELETE) /post-types", status: http.StatusOK},
			"post.title":        {on: "/events", from: `专员\d+`, to: "准入办"},
		}},
		"leader": {showToLeaders, map[string]plantedFault{
			"leader.offered": {on: "GET /cases/", from: `"allowed":false`, to: `"allowed":true`},
			"leader.writes":  {on: `"action":"urge"`, status: http.StatusOK},
		}},
		"preparation": {answerPrepared, map[string]plantedFault{
			"preparation.decides":         {on: prepare, additionally: touch},
			"preparation.refused":         {on: prepare, status: http.StatusForbidden},
			"preparation.clerk-submits":   {on: "POST /tasks", status: http.StatusOK},
			"preparation.returned-signed": {after: "/return", on: "POST /tasks", requestEdit: [2]string{`,"preparation":\{.*?\}`, ""}},
			"preparation.unnamed":         {on: "/events", from: `"preparer":"\w+",`},
		}},
		"personal task": {preparePersonalTask, map[string]plantedFault{"preparation.barred": {on: prepare, status: http.StatusOK}}},
		"urge": {urgeJointReview, map[string]plantedFault{
			"urge.reach": {on: "POST /tasks", requestEdit: [2]string{`"all":true`, `"all":false`}},
			"urge.limit": {after: `"urge"`, on: "/events", from: `T\d\d:`, to: "T01:"},
		}},
	} {
		group.faults["no fault"] = plantedFault{}
		for rule, f := range group.faults {
			t.Run(name+"/"+rule, func(t *testing.T) {
				t.Parallel()
				r, finished := runScript(t, scriptSeed, admissionModel(), func(w *World) {
					only(w, social, procedure.AdmissionOffice)
					for _, unit := range departmentsWith(procedure.AdmissionMember) {
						w.Actor(unit, procedure.AdmissionMember)
					}
					c := apply(w, w.Actor(statistics, procedure.DepartmentClerk))
					f.plant(c)
					group.script(c)
				})
				if rule == "no fault" {
					requireSound(t, r, nil)
					require.True(t, finished)
				} else {
					require.Contains(t, rulesOf(r.Violations), rule)
				}
			})
		}
	}
}

// violationsOf returns the rules that an action breaks, and takes them out of the world's violations.
func violationsOf(w *World, action func()) (broken []string) {
	before := w.violations
	w.violations = nil
	defer func() {
		if p := recover(); p != nil && p != (abort{}) {
			panic(p)
		}
		broken, w.violations = rulesOf(w.violations), before
	}()
	action()
	return nil
}

// violationsWithFault returns the rules that an action breaks while the program has a fault.
func violationsWithFault(c *Case, f plantedFault, action func()) []string {
	handler := c.W.program.Handler
	defer func() { c.W.program.Handler = handler }()
	f.plant(c)
	return violationsOf(c.W, action)
}

// recordFault spoils the events of a record that match on and from. An event is matched as "type data", with its fields on a second line.
type recordFault struct {
	rule     string // that must notice it
	on       string
	from, to string // replaced in the event
	drop     bool
	repeat   bool
	shift    time.Duration
	edit     func(*procedure.Event)
}

func (f recordFault) apply(t *testing.T, events []cases.EventView) (spoiled []cases.EventView) {
	t.Helper()
	on, from, hit := regexp.MustCompile(f.on), regexp.MustCompile(f.from), false
	for _, e := range events {
		text := fmt.Sprintf("%s %s\n%s", e.Type, e.Data, e.Fields)
		if !on.MatchString(text) || !from.MatchString(text) {
			spoiled = append(spoiled, e)
			continue
		}
		hit = true
		kind, payload, _ := strings.Cut(from.ReplaceAllString(text, f.to), " ")
		data, fields, _ := strings.Cut(payload, "\n")
		e.Type, e.Data, e.Fields, e.At = procedure.EventType(kind), []byte(data), []byte(fields), e.At.Add(f.shift)
		if f.edit != nil {
			f.edit(&e.Event)
		}
		if f.repeat {
			spoiled = append(spoiled, e)
		}
		if !f.drop {
			spoiled = append(spoiled, e)
		}
	}
	require.True(t, hit, "no event matches %+v", f)
	return spoiled
}

// violationsInRecord returns the rules that a check reports while the record of a case has a fault.
func violationsInRecord(t *testing.T, c *Case, f recordFault, check func()) []string {
	t.Helper()
	events := c.Events
	defer func() { c.Events = events }()
	c.Events = f.apply(t, events)
	return violationsOf(c.W, check)
}
