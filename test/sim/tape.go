package sim

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
)

// DatabaseFile is the name of a world's SQLite database in its directory.
const DatabaseFile = "gongzhi.db"

// tape is what was done in a clean run, so that it can be done again without the models: see replay.
type tape struct {
	dir      string // the folder of the database and its snapshots
	steps    []*tapedStep
	revealed map[string]*tapedStep      // the step whose response first showed a token; nil: a request had it first
	notices  map[string][]record.Notice // at the end, by case
}

// tapedStep is one accepted request, or one change that the simulator has made in the store itself.
type tapedStep struct {
	at      time.Time
	direct  func(*World) error // nil: it is a request
	client  *Client
	cookies cookieJar // the cookies of the client, before the request
	token   string
	request apiclient.Request // its Body is an apiclient.Content, or nil
	// shown are the tokens of the response, and needed those of them that a later request uses.
	shown, needed []string

	// Of a write:
	before, after caseStates
	actors        []*Actor
	task          record.Task // to which it was sent; zero: none
	answers       bool        // it has answered that task
	form          Object      // that it carries; nil: none
	snapshot      string      // the database before a filing or an answer with a form
}

func (s *tapedStep) isWrite() bool { return s.before != nil }

// caseState is what a replay must know of a case at one moment.
type caseState struct {
	record.Case
	form        Object
	open, ended []record.Task
}

// caseStates are the states of all cases, by number.
type caseStates map[string]caseState

// openTasks returns the open tasks of all cases.
func (all caseStates) openTasks() (tasks []record.Task) {
	for _, number := range slices.Sorted(maps.Keys(all)) {
		tasks = append(tasks, all[number].open...)
	}
	return tasks
}

// readStates reads the cases of known, and those that the engine has started since.
func (w *World) readStates(known caseStates) caseStates {
	all := caseStates{}
	maps.Copy(all, known)
	for _, id := range w.Engine.Workflows() {
		if number, isCase := strings.CutPrefix(id, "case:"); isCase {
			all[number] = known[number]
		}
	}
	for number, state := range all {
		var err error
		if all[number], err = w.readState(number, state); err != nil {
			w.Fatalf("record.unreadable", number, "%v", err)
		}
	}
	return all
}

// readState returns the state of a case, which is known unless its record has grown.
func (w *World) readState(number string, known caseState) (s caseState, err error) {
	ctx, store := context.Background(), w.Program.Store
	if s.Case, err = store.Case(ctx, record.Scope{{Everything: true}}, number); err != nil || s.Seq == known.Seq {
		return known, err
	}

	form, err := store.CaseForm(ctx, number)
	if err != nil {
		return s, err
	}
	if err := json.Unmarshal(form, &s.form); err != nil {
		return s, err
	}

	tasks, err := store.CaseTasks(ctx, number)
	s.ended = slices.DeleteFunc(slices.Clone(tasks), func(t record.Task) bool { return t.State == record.TaskOpen })
	s.open = slices.DeleteFunc(tasks, func(t record.Task) bool { return t.State != record.TaskOpen })
	return s, err
}

// Change writes to the store what would be slow through the API. do may use only the world that it is given.
func (w *World) Change(do func(*World) error) error {
	if w.Tape != nil {
		w.Tape.steps = append(w.Tape.steps, &tapedStep{at: w.Now(), direct: do})
	}
	return do(w)
}

// begin returns the step of a request that is about to be sent, or nil if it is of no use in a replay. t may be nil.
func (t *tape) begin(c *Client, q apiclient.Request) *tapedStep {
	w := c.W
	if t == nil || (q.Method == http.MethodGet && w.observing && strings.HasPrefix(q.Path, "/cases/")) {
		return nil
	}

	s := &tapedStep{at: w.Now(), client: c, cookies: maps.Clone(c.cookies), token: c.Token, request: q}
	if q.Method == http.MethodGet {
		return s
	}
	if _, encoded := q.Body.(apiclient.Content); !encoded && q.Body != nil {
		s.request.Body = apiclient.Content{Type: "application/json", Data: Encode(q.Body)}
	}

	s.before, s.actors = w.readStates(t.lastStates()), slices.Clone(w.Actors)
	for _, task := range s.before.openTasks() {
		if strings.HasPrefix(q.Path, "/tasks/"+task.ID+"/") {
			s.task = task
		}
	}

	var body struct {
		Action procedure.Action
		Form   Object
	}
	_ = json.Unmarshal(s.body().Data, &body) // other bodies have no form

	s.form, s.answers = body.Form, s.task.ID != "" && body.Action == procedure.ActAnswer
	if s.form != nil && c.signIn != nil && (s.answers || q.Path == "/cases") {
		s.snapshot = filepath.Join(t.dir, fmt.Sprintf("before-%d.db", w.Requests))
		if err := store.CopyFile(context.Background(), filepath.Join(t.dir, DatabaseFile), s.snapshot); err != nil {
			s.snapshot = "" // the request is a repetition, and the file exists
		}
	}

	return s
}

func (s *tapedStep) body() apiclient.Content {
	content, _ := s.request.Body.(apiclient.Content)
	return content
}

func (t *tape) lastStates() caseStates {
	for _, s := range slices.Backward(t.steps) {
		if s.isWrite() {
			return s.after
		}
	}
	return nil
}

// finish keeps a step that begin has returned, if its request was accepted. A read is kept only if it
// shows a new token.
func (t *tape) finish(s *tapedStep, r *Response) {
	if s == nil || !r.OK() || (strings.HasSuffix(s.request.Path, "/check") && s.task.ID != "") {
		return
	}

	for _, token := range findTokens([]byte(s.request.Path+" "+s.token), s.body().Data) {
		t.need(token)
	}
	if s.isWrite() {
		s.after = r.W.readStates(s.before)
	}

	s.shown = tokensOf(r)
	keep := s.isWrite()
	for _, token := range s.shown {
		if _, known := t.revealed[token]; !known {
			t.revealed[token], keep = s, true
		}
	}

	if keep {
		t.steps = append(t.steps, s)
	}
}

// need notes that a replay must learn its own value of a token.
func (t *tape) need(token string) {
	source := t.revealed[token]
	t.revealed[token] = source
	if source != nil && !slices.Contains(source.needed, token) {
		source.needed = append(source.needed, token)
	}
}

// stop ends the tape with an empty step that has the last state, and drops the reads that nothing depends on.
func (t *tape) stop(w *World) {
	for _, a := range w.Actors {
		t.need(a.PostID)
	}
	t.steps = slices.DeleteFunc(t.steps, func(s *tapedStep) bool {
		return s.direct == nil && !s.isWrite() && len(s.needed) == 0
	})

	end := &tapedStep{
		at:     w.Now(),
		direct: func(*World) error { return nil },
		before: w.readStates(t.lastStates()),
		actors: w.Actors,
	}

	end.after = end.before
	t.steps = append(t.steps, end)
	t.notices = map[string][]record.Notice{}
	for _, c := range w.Cases {
		t.notices[c.Number] = slicex.Map(c.Notices, func(n cases.NoticeView) record.Notice { return n.Notice })
	}

	w.Tape = nil
}

// writeFrom returns the first write from a position on. The last step counts as one.
func (t *tape) writeFrom(position int) *tapedStep {
	rest := t.steps[min(position, len(t.steps)-1):]
	return rest[slices.IndexFunc(rest, (*tapedStep).isWrite)]
}

// writeBefore returns the last write before a position, which must follow one.
func (t *tape) writeBefore(position int) *tapedStep {
	position--
	for !t.steps[position].isWrite() {
		position--
	}
	return t.steps[position]
}

// minTokenLen is the length of the shortest random id or code that the program gives out.
const minTokenLen = 10

func tokensOf(r *Response) []string { return findTokens([]byte(r.Header.Get("Location")), r.Body) }

// findTokens returns the words of some texts that may be random ids or codes, which differ between two runs.
func findTokens(texts ...[]byte) (tokens []string) {
	for _, text := range texts {
		replaceTokens(text, func(token string) string {
			tokens = append(tokens, token)
			return token
		})
	}
	return tokens
}

// replaceTokens returns a text in which each token has passed through replace.
func replaceTokens(text []byte, replace func(string) string) []byte {
	out := make([]byte, 0, len(text))
	for len(text) > 0 {
		n := 0
		for n < len(text) && isTokenByte(text[n]) {
			n++
		}
		word := text[:max(n, 1)]
		text = text[len(word):]
		if n >= minTokenLen && isToken(word) {
			word = []byte(replace(string(word)))
		}
		out = append(out, word...)
	}
	return out
}

func isTokenByte(b byte) bool {
	return (b >= '0' && b <= '9') || (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z') || b == '-' || b == '_'
}

// isToken reports whether a long word is neither a name in lower case, nor a day, nor the number of a case.
func isToken(word []byte) bool {
	return bytes.ContainsAny(word, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") && !dayOrNumber.Match(word)
}

var dayOrNumber = regexp.MustCompile(`^20\d\d-\d\d-\d\d|^[A-Z-]+-20\d\d-\d+$`)

// Encode returns the JSON of a request's body or of a form.
func Encode(v any) json.RawMessage {
	raw, _ := json.Marshal(v) // apiclient reports a body that cannot be encoded
	return raw
}

// FillOptional adds fields that a model otherwise leaves empty to a form, in the clean run of slips only.
func (w *World) FillOptional(form, fields Object) {
	if w.Tape != nil {
		maps.Copy(form, fields)
	}
}

// ChanceOnTape is Chance for what happens only in the clean run of slips. Other runs draw nothing.
func (w *World) ChanceOnTape(percent int) bool { return w.Tape != nil && w.Chance(percent) }
