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
	"gongzhi/internal/procedure"
)

// PlantedFault makes the program misbehave, from outside its HTTP handler. Requests are matched as "METHOD /path body".
type PlantedFault struct {
	after, On string // it affects the requests that match on, once one has matched after
	// One of these:
	Status       int       // replaces the status of the response
	From, To     string    // replaced in the response
	RequestEdit  [2]string // replaced in the path and the body of the request
	Additionally func(c *Case)
}

// Plant puts the fault around the HTTP handler of a case's world.
func (f PlantedFault) Plant(c *Case) {
	next, armed := c.W.Program.Handler, false
	after, on := regexp.MustCompile(f.after), regexp.MustCompile(f.On)
	c.W.Program.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		line := r.Method + " " + strings.TrimPrefix(r.URL.Path, urlpath.API) + " " + string(body)
		armed = armed || after.MatchString(line)

		hit := armed && on.MatchString(line)
		if from, to := f.RequestEdit[0], f.RequestEdit[1]; hit && from != "" {
			edit := regexp.MustCompile(from)
			r.URL.Path, body = edit.ReplaceAllString(r.URL.Path, to), edit.ReplaceAll(body, []byte(to))
		}

		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
		got := httptest.NewRecorder()
		next.ServeHTTP(got, r)

		out := got.Body.Bytes()
		switch {
		case !hit:
		case f.Status != 0:
			got.Code = f.Status
		case f.From != "":
			out = regexp.MustCompile(f.From).ReplaceAll(out, []byte(f.To))
		case f.Additionally != nil:
			f.Additionally(c)
		}

		maps.Copy(w.Header(), got.Header())
		w.WriteHeader(got.Code)
		_, _ = w.Write(out)
	})
}

// RulesOf returns the names of the broken rules.
func RulesOf(violations []Violation) (rules []string) {
	for _, v := range violations {
		rules = append(rules, v.Rule)
	}
	return rules
}

// ViolationsOf returns the rules that an action breaks, and takes them out of the world's violations.
func ViolationsOf(w *World, action func()) (broken []string) {
	before := w.Violations
	w.Violations = nil
	defer func() {
		if p := recover(); p != nil && p != (Abort{}) {
			panic(p)
		}
		broken, w.Violations = RulesOf(w.Violations), before
	}()
	action()
	return nil
}

// ViolationsWithFault returns the rules that an action breaks while the program has a fault.
func ViolationsWithFault(c *Case, f PlantedFault, action func()) []string {
	handler := c.W.Program.Handler
	defer func() { c.W.Program.Handler = handler }()
	f.Plant(c)
	return ViolationsOf(c.W, action)
}

// RecordFault spoils the events of a record that match on and from. An event is matched as "type data", with its fields
// on a second line.
type RecordFault struct {
	Rule     string // that must notice it
	On       string
	From, To string                 // replaced in the event
	Drop     bool                   // leaves the event out
	Repeat   bool                   // has the event twice
	Shift    time.Duration          // moves the event in time
	Edit     func(*procedure.Event) // changes the event
}

func (f RecordFault) apply(t *testing.T, events []cases.EventView) (spoiled []cases.EventView) {
	t.Helper()
	on := regexp.MustCompile(f.On)
	from := regexp.MustCompile(f.From)
	hit := false
	for _, e := range events {
		text := fmt.Sprintf("%s %s\n%s", e.Type, e.Data, e.Fields)
		if !on.MatchString(text) || !from.MatchString(text) {
			spoiled = append(spoiled, e)
			continue
		}

		hit = true
		kind, payload, _ := strings.Cut(from.ReplaceAllString(text, f.To), " ")
		data, fields, _ := strings.Cut(payload, "\n")
		e.Type = procedure.EventType(kind)
		e.Data = []byte(data)
		e.Fields = []byte(fields)
		e.At = e.At.Add(f.Shift)
		if f.Edit != nil {
			f.Edit(&e.Event)
		}
		if f.Repeat {
			spoiled = append(spoiled, e)
		}
		if !f.Drop {
			spoiled = append(spoiled, e)
		}
	}

	require.True(t, hit, "no event matches %+v", f)
	return spoiled
}

// ViolationsInRecord returns the rules that a check reports while the record of a case has a fault.
func ViolationsInRecord(t *testing.T, c *Case, f RecordFault, check func()) []string {
	t.Helper()
	events := c.Events
	defer func() { c.Events = events }()
	c.Events = f.apply(t, events)
	return ViolationsOf(c.W, check)
}
