package sim

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// replay takes the steps of a tape again, in a world that starts from one of its snapshots.
type replay struct {
	*World
	tape     *tape
	position int        // the position of the next step
	states   caseStates // as of the last write or wait
	lag      time.Duration
	clients  map[*Client]*Client // by those of the clean run
	tokens   map[string]string   // by those of the clean run
}

// start opens a copy of the database as it was before a step of the clean run, and rebuilds its open cases.
func (r *replay) start(ctx context.Context, clean *World, dir string) error {
	first := r.tape.steps[r.position]
	content, err := os.ReadFile(first.snapshot)
	if err != nil {
		return err
	}
	file := filepath.Join(dir, DatabaseFile)
	if err := os.WriteFile(file, content, 0o600); err != nil {
		return err
	}
	r.Config.DatabaseURL = "sqlite:" + file
	r.EngineNow = clean.EngineNow
	r.Requests = clean.Requests
	r.accounts = clean.accounts
	r.filesEarlierSteps = clean.filesEarlierSteps
	r.clients = map[*Client]*Client{}
	r.tokens = map[string]string{}
	r.states = first.before
	return r.StartProgram(ctx)
}

// newReplay returns a replay that is about to take the step at a position. It shares the files and the platform
// of the clean run.
func newReplay(clean *World, t *tape, position int, seed uint64) *replay {
	w := &World{
		Seed:     clean.Seed,
		Rand:     rand.New(rand.NewPCG(seed, 0)),
		losses:   rand.New(rand.NewPCG(seed, 2)),
		Calm:     true,
		Model:    clean.Model,
		Config:   clean.Config,
		Coverage: Coverage{},
		District: clean.District,
		Memory:   map[string]any{"library": clean.Library()},
	}
	w.startEngine(t.steps[position].at)
	return &replay{World: w, tape: t, position: position}
}

// refresh reads the cases again. A fault of the engine ends the replay.
func (r *replay) refresh() {
	for _, f := range r.Engine.Faults() {
		r.Fatalf("engine.fault", "", "%s %s: %v", f.Workflow, f.Activity, f.Err)
	}
	r.states = r.readStates(r.states)
}

// rebuildCases deletes the engine's data, and rebuilds the open cases from their records.
func (r *replay) rebuildCases() {
	numbers := slices.DeleteFunc(slices.Sorted(maps.Keys(r.states)), func(number string) bool {
		return !r.states[number].State.Open()
	})
	r.recoverCases(numbers)
	r.refresh()
}

// reach lets the time pass until that of a step.
func (r *replay) reach(s *tapedStep) {
	if at := s.at.Add(r.lag); at.After(r.Now()) {
		r.advance(at)
		r.refresh()
	}
}

// isSameTask reports whether two tasks, of which one may be the clean run's, ask the same post for the same thing.
func isSameTask(a, b record.Task) bool {
	return a.Case == b.Case &&
		a.Stage == b.Stage &&
		a.Added == b.Added &&
		a.Holder.IsSame(b.Holder) &&
		a.Set.Unit == b.Set.Unit &&
		a.Set.Period == b.Set.Period
}

// findTask returns the open task that stands for one of the clean run.
func (r *replay) findTask(clean record.Task) (record.Task, bool) {
	tasks := slices.DeleteFunc(slices.Clone(r.states[clean.Case].open), func(t record.Task) bool {
		return !isSameTask(t, clean)
	})
	if len(tasks) == 0 {
		return record.Task{}, false
	}
	return tasks[max(0, slices.IndexFunc(tasks, func(t record.Task) bool { return t.Subject == clean.Subject }))], true
}

// misfit says why a step could not be taken.
type misfit struct {
	code     string // stable
	text     string
	response *Response // nil: its task is not open
}

// take takes a step, with some fields of its form replaced. It returns nil if it has succeeded.
func (r *replay) take(s *tapedStep, replaced Object) *misfit {
	if s.direct != nil {
		if err := s.direct(r.World); err != nil {
			return &misfit{code: "direct", text: err.Error()}
		}
		r.refresh()
		return nil
	}

	q := s.request
	q.Path = r.translateIDs(s, []byte(q.Path))
	if _, open := r.findTask(s.task); s.task.ID != "" && !open {
		return &misfit{
			code: "no-task." + s.task.Stage,
			text: fmt.Sprintf("%s has no task %s; open: %s", s.task.Holder.Post(), s.task.Stage,
				describeTasks(r.states[s.task.Case].open)),
		}
	}

	if q.Body != nil {
		q.Body = r.rewriteBody(s, replaced)
	}
	r.Requests++
	q.Key = fmt.Sprintf("sim-replay-%016d", r.Requests)
	content, _ := q.Body.(apiclient.Content)
	response := r.clientOf(s).sendWithKey(q, summarise(content))
	if s.isWrite() {
		r.refresh()
	}

	if !response.OK() {
		return &misfit{
			code:     response.Problem.Code + "." + s.task.Stage,
			text:     response.Request + " → " + response.String(),
			response: response,
		}
	}

	r.learnTokens(s, tokensOf(response))
	return nil
}

func summarise(content apiclient.Content) string {
	if strings.HasPrefix(content.Type, "multipart/") {
		return ""
	}
	return string(content.Data)
}

func describeTasks(tasks []record.Task) string {
	return fmt.Sprint(slicex.Map(tasks, func(t record.Task) string { return t.Stage + "@" + t.Holder.Unit }))
}

// clientOf returns the client that stands for that of a step. It begins with the session which that had then.
func (r *replay) clientOf(s *tapedStep) *Client {
	c := r.clients[s.client]
	if c == nil {
		c = r.Stranger(s.client.name)
		maps.Copy(c.cookies, s.cookies)
		r.clients[s.client] = c
	}
	c.Token = string(r.translate([]byte(s.token)))
	return c
}

// learnTokens finds, for each needed token of a step, the one that has its place among those of its length in
// the new response.
func (r *replay) learnTokens(s *tapedStep, shown []string) {
	for _, token := range s.needed {
		hasOtherLength := func(other string) bool { return len(other) != len(token) }
		was := slices.DeleteFunc(slices.Clone(s.shown), hasOtherLength)
		is := slices.DeleteFunc(slices.Clone(shown), hasOtherLength)
		if i := slices.Index(was, token); i < len(is) && !slices.Contains(is, token) {
			r.tokens[token] = is[i]
		}
	}
}

// translate replaces the clean run's random ids in a text.
func (r *replay) translate(text []byte) []byte {
	return replaceTokens(text, func(token string) string { return cmp.Or(r.tokens[token], token) })
}

// translateObject is translate for a form.
func (r *replay) translateObject(form Object) (translated Object) {
	_ = json.Unmarshal(r.translate(Encode(form)), &translated) // only letters and digits have changed
	return translated
}

// translateIDs replaces the clean run's random ids, notices and tasks in the path or the body of a step.
func (r *replay) translateIDs(s *tapedStep, text []byte) string {
	if !s.isWrite() { // a read has the tasks of the next write
		s = r.tape.writeFrom(slices.Index(r.tape.steps, s))
	}
	return r.translateTasks(s.before,
		r.translateNotices(string(r.translate(text)), strings.HasSuffix(s.request.Path, "/objections")))
}

var taskID = regexp.MustCompile(`([A-Z][A-Z0-9-]+)\.\d+`)

// translateTasks replaces the ids of the tasks of clean in a text. An ended task is replaced by the latest
// that has ended alike.
func (r *replay) translateTasks(clean caseStates, text string) string {
	return taskID.ReplaceAllStringFunc(text, func(id string) string {
		number := taskID.FindStringSubmatch(id)[1]
		tasks := slices.Concat(clean[number].open, clean[number].ended)
		i := slices.IndexFunc(tasks, func(t record.Task) bool { return t.ID == id })
		if i < 0 {
			return id
		}
		if task, open := r.findTask(tasks[i]); open && tasks[i].State == record.TaskOpen {
			return task.ID
		}
		for _, t := range slices.Backward(r.states[number].ended) {
			if isSameTask(t, tasks[i]) && t.State == tasks[i].State && t.Subject == tasks[i].Subject {
				return t.ID
			}
		}
		return id
	})
}

var noticeID = regexp.MustCompile(`([A-Z][A-Z0-9-]+)\.n\d+`)

// translateNotices replaces the ids of the clean run's notices in a text by those of the notices with the same code and
// rank. An objection (objects) goes to the latest instead: a correction may have put the notice on display again.
func (r *replay) translateNotices(text string, objects bool) string {
	return noticeID.ReplaceAllStringFunc(text, func(id string) string {
		number := noticeID.FindStringSubmatch(id)[1]
		clean := r.tape.notices[number]
		at := slices.IndexFunc(clean, func(n record.Notice) bool { return n.ID == id })
		notices, err := r.Program.Store.CaseNotices(context.Background(), number)
		if at < 0 || err != nil {
			return id
		}
		isOther := func(n record.Notice) bool { return n.What != clean[at].What }
		rank := len(slices.DeleteFunc(slices.Clone(clean[:at]), isOther))
		notices = slices.DeleteFunc(notices, isOther)
		if objects {
			rank = max(rank, len(notices)-1)
		}
		if rank < len(notices) {
			return notices[rank].ID
		}
		return id
	})
}

// rewriteBody returns the body of a step for this replay. Clients send the whole form, so the fields that its sender
// has not touched get the values that they have here.
func (r *replay) rewriteBody(s *tapedStep, replaced Object) apiclient.Content {
	content := s.body()
	content.Data = []byte(r.translateIDs(s, content.Data))
	if s.form == nil {
		return content
	}

	form := r.translateObject(s.form)
	before := r.translateObject(s.before[s.task.Case].form)
	current := r.states[s.task.Case].form
	for _, field := range listChanges(before, current) {
		if isSameValue(form[field], before[field]) {
			form[field] = current[field]
		}
		if form[field] == nil {
			delete(form, field)
		}
	}

	maps.Copy(form, replaced)
	var body Object
	_ = json.Unmarshal(content.Data, &body) // it had a form
	body["form"] = form
	content.Data = Encode(body)
	return content
}

func isSameValue(a, b any) bool { return jsontree.IsSameJSON(Encode(a), Encode(b)) }

// listChanges returns the fields in which two forms differ, sorted.
func listChanges(before, after Object) []string {
	return jsontree.NewPatch(Encode(before), Encode(after)).Members()
}

// findAskedAgain returns the latest answer of the tape to an open task that the clean run does not have at this
// position, or nil.
func (r *replay) findAskedAgain() *tapedStep {
	clean := r.tape.writeFrom(r.position).before.openTasks()
	// a timer may close some before the next step
	clean = append(clean, r.tape.writeBefore(r.position).after.openTasks()...)
	for _, t := range r.states.openTasks() {
		if slices.ContainsFunc(clean, func(o record.Task) bool { return isSameTask(t, o) }) {
			continue
		}
		for _, s := range slices.Backward(r.tape.steps[:r.position]) {
			if s.answers && isSameTask(t, s.task) {
				return s
			}
		}
	}
	return nil
}

// maxLag bounds how long a replay waits for a task that the clean run had already.
const maxLag = 120 * 24 * time.Hour

// awaitTimer lets the next timer fire, and postpones the rest of the tape by as much. It reports whether there was one.
func (r *replay) awaitTimer(s *tapedStep) bool {
	next, timed := r.Engine.NextTimer()
	if !timed || next.Sub(s.at) > maxLag {
		return false
	}
	r.advance(next)
	r.lag = max(r.lag, r.Now().Sub(s.at))
	r.refresh()
	return true
}

// seatStaff gives the world the people who held posts at this position, each with a new session.
func (r *replay) seatStaff() {
	r.Actors = slicex.Map(r.tape.writeFrom(r.position).actors, r.copyActor)
	r.Admin = r.copyActor(r.Admin)
	r.Operator = r.copyActor(r.Operator)
	r.Auditor = r.copyActor(r.Auditor)
}

func (r *replay) copyActor(a *Actor) *Actor {
	same := r.NewActor(a.User, a.Name, a.Unit, a.Role)
	same.PostID = string(r.translate([]byte(a.PostID)))
	return same
}
