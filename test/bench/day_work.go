package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/server/auth"
)

// routine is work that starts at regular times; n counts them.
type routine struct {
	every time.Duration
	do    func(ctx context.Context, n int) error
}

// timedTransport records the time until the headers of each response, which the server writes together with the body.
type timedTransport struct {
	http.RoundTripper
	day *workday
}

// RoundTrip implements http.RoundTripper.
func (t timedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	began := time.Now()
	resp, err := t.RoundTripper.RoundTrip(r)
	if err == nil && resp.StatusCode < http.StatusBadRequest {
		t.day.note(requestKind(r), time.Since(began), nil)
	}
	return resp, err
}

func requestKind(r *http.Request) string {
	switch path := strings.TrimPrefix(r.URL.Path, "/api/v1"); {
	case r.Header.Get(auth.Unattended) != "":
		return "desk reloads"
	case r.Method == http.MethodGet:
		return "pages"
	case strings.HasPrefix(path, "/tasks/"):
		return "actions on tasks"
	case strings.HasPrefix(path, "/public/"):
		return "residents' reports"
	case path == "/vote/cast":
		return "ballots"
	case path == "/cases":
		return "filings"
	}
	return "others"
}

// client is somebody with an address of his own, whose requests are timed. Without a login he stays anonymous.
func (w *workday) client(ctx context.Context, address int, login string) (u *user, err error) {
	u = phone(w.base, address)
	if login != "" {
		err = u.SignIn(ctx, login, demo.Password)
	}
	u.HTTP.Transport = timedTransport{u.HTTP.Transport, w}
	return u, err
}

// desk is a person with the console open.
type desk struct {
	*user
	day *workday

	mu   sync.Mutex
	todo []string // task ids, as last loaded
}

// arrive signs everybody in and files the first cases. It returns what happens from then on.
func (w *workday) arrive(ctx context.Context) ([]routine, error) {
	// Those who decide come first, so that a small run has them too.
	actors := slices.SortedFunc(maps.Values(w.area.actors), func(a, b procedure.Actor) int {
		return cmp.Or(
			cmp.Compare(len(a.Unit), len(b.Unit)),
			strings.Compare(a.Unit, b.Unit),
			strings.Compare(a.User, b.User),
		)
	})

	actors = slices.CompactFunc(actors, func(a, b procedure.Actor) bool { return a.User == b.User })
	w.desks = make([]*desk, min(w.people, len(actors)))
	byLogin := map[string]*desk{}
	for i := range w.desks {
		u, err := w.client(ctx, i, actors[i].User)
		if err != nil {
			return nil, err
		}
		w.desks[i] = &desk{user: u, day: w}
		byLogin[u.Login] = w.desks[i]
	}

	present := func(holders []procedure.Holder) (list []procedure.Holder) {
		return slices.DeleteFunc(slices.Clone(holders), func(h procedure.Holder) bool {
			return byLogin[w.area.actors[h].User] == nil
		})
	}

	communities, departments := present(w.area.communities), present(w.area.departments)
	file := func(ctx context.Context, n int) error {
		community, department := communities[n%len(communities)], departments[n%len(departments)]
		if n%4 > 0 {
			form := refusalForm(n)
			form.Department = department.Unit
			_, err := byLogin[w.area.actors[community].User].File(ctx, refusal.Kind, form)
			return err
		}
		title := fmt.Sprintf("协助%s（第 %d 批）", matters[n%len(matters)], n)
		form := sampleform.AdmissionOn(calendar.DateOf(time.Now()), title, community.Unit)
		_, err := byLogin[w.area.actors[department].User].File(ctx, admission.Kind, form)
		return err
	}
	if err := w.together(ctx, w.open/2, func(ctx context.Context, _, n int) error { return file(ctx, n) }); err != nil {
		return nil, err
	}

	report, err := w.reporting(ctx)
	err = errors.Join(err, crowd(ctx, 2, len(w.desks), func(ctx context.Context, _, i int) error {
		return w.desks[i].reload(ctx)
	}))

	return []routine{
		{filingEvery, func(ctx context.Context, n int) error { return file(ctx, w.open+n) }},
		{decisionEvery, w.decide},
		{ballotEvery, w.vote},
		{reportEvery, report},
		{
			browseEvery / time.Duration(len(w.desks)),
			func(ctx context.Context, n int) error { return w.desks[n%len(w.desks)].browseOnce(ctx) },
		},
	}, err
}

// follow reads the event stream until ctx ends, and reloads the desk shortly after news, as the console does.
func (d *desk) follow(ctx context.Context) {
	resp, err := d.Stream(ctx, apiclient.Request{Method: http.MethodGet, Path: "/stream"})
	if err != nil {
		d.day.note("stream", 0, err)
		return
	}
	defer resp.Body.Close()

	news := make(chan struct{}, 1)
	go func() {
		defer close(news)
		for lines := bufio.NewScanner(resp.Body); lines.Scan(); {
			if line := lines.Text(); line == "event: change" || line == "event: counts" {
				select {
				case news <- struct{}{}:
				default:
				}
			}
		}
	}()

	var pace reloadPace
	for range news {
		select {
		case <-time.After(pace.delay()):
		case <-ctx.Done():
		}
		select {
		case <-news:
		default:
		}
		if err := d.reload(ctx); err != nil && ctx.Err() == nil {
			d.day.note("reload", 0, err)
		}
	}

	if ctx.Err() == nil {
		d.day.note("stream", 0, fmt.Errorf("it ended early, with status %d", resp.StatusCode))
	}
}

// reloadPace is the console's token bucket of the same name (web/src/app/stream.ts).
type reloadPace struct{ fullAt time.Time }

func (p *reloadPace) delay() time.Duration {
	const gather, every, burst = 400 * time.Millisecond, 2 * time.Second, 10
	refill := max(time.Until(p.fullAt), 0) + every/2 + rand.N(every)
	p.fullAt = time.Now().Add(refill)
	return max(gather, refill-burst*every)
}

// reload asks for what the desk shows.
func (d *desk) reload(ctx context.Context) error {
	var list record.Page[struct{ Task struct{ ID string } }]
	err := errors.Join(d.getUnattended(ctx, "/tasks/counts", nil), d.getUnattended(ctx, "/tasks?box=todo", &list))
	if err != nil {
		return err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.todo = d.todo[:0]
	for _, row := range list.Items {
		d.todo = append(d.todo, row.Task.ID)
	}
	return nil
}

// getUnattended reads as a page does by itself, which does not keep the session alive.
func (d *desk) getUnattended(ctx context.Context, path string, into any) error {
	r, err := d.Send(ctx, apiclient.Request{
		Method: http.MethodGet,
		Path:   path,
		Header: map[string]string{auth.Unattended: "yes"},
	})
	if err != nil {
		return err
	}
	return r.Decode(into)
}

func (d *desk) browseOnce(ctx context.Context) error {
	paths := append(searching("/cases?", matters[rand.IntN(len(matters))]), "/cases", "/cases?sort=changed",
		"/tasks?box=done", "/copies", "/me/messages")
	if strings.HasSuffix(d.Login, "street-head") {
		paths = []string{"/briefing"}
	}
	return d.Get(ctx, paths[rand.IntN(len(paths))], nil)
}

// decide has somebody open one of the tasks on all desks, and give its first answer.
func (w *workday) decide(ctx context.Context, _ int) error {
	d, task := w.claimTask()
	if d == nil {
		return nil
	}

	number := task[:strings.LastIndexByte(task, '.')]
	var detail struct {
		Actions []struct {
			Action  procedure.Action
			Task    string
			Answer  procedure.Answer
			Allowed bool
			Needs   struct{ Target, Attachment bool }
		}
	}

	err := errors.Join(d.Get(ctx, "/cases/"+number, &detail), d.Get(ctx, "/cases/"+number+"/events?limit=200", nil))
	if err != nil {
		return err
	}

	for _, a := range detail.Actions {
		if a.Action != procedure.ActAnswer || a.Task != task || !a.Allowed || a.Needs.Target || a.Needs.Attachment {
			continue
		}
		for _, body := range []map[string]any{
			{"action": procedure.ActRead},
			{"action": a.Action, "answer": a.Answer, "opinion": "情况属实。"},
		} {
			var r apiclient.Result
			if err := d.Post(ctx, "/tasks/"+url.PathEscape(task)+"/actions", body, &r); err != nil {
				return err
			}
			if r.State == record.CommandPending && !w.quick { // a smoke run may share a busy machine
				return errors.New("an action was not confirmed in time")
			}
		}
		break
	}

	return nil
}

// claimTask chooses a task that nobody has begun on.
func (w *workday) claimTask() (at *desk, task string) {
	w.mu.Lock()
	defer w.mu.Unlock()

	n := 0
	for _, d := range w.desks {
		d.mu.Lock()
		for _, id := range d.todo {
			if w.claimed[id] {
				continue
			}
			n++
			if rand.IntN(n) == 0 {
				at, task = d, id
			}
		}
		d.mu.Unlock()
	}

	w.claimed[task] = true
	return at, task
}

// vote has the nth voter cast a ballot from his own phone.
func (w *workday) vote(ctx context.Context, n int) error {
	voter, _ := w.client(ctx, len(w.desks)+n, "")
	defer voter.close()
	body := map[string]any{"code": w.pollSecret.Code(w.poll, voterNo(n+1, w.voters())), "choice": choice(n + 1)}
	return voter.Post(ctx, "/vote/cast", body, nil)
}

// reporting returns the work of one report. It is filed in 星梧区, which has the procedure.
func (w *workday) reporting(ctx context.Context) (func(context.Context, int) error, error) {
	grid, err := w.client(ctx, 0, "wg0101.gu")
	director, err2 := w.client(ctx, 0, "sq0101.tao")
	picture := photo()
	return func(ctx context.Context, n int) error {
		resident, _ := w.client(ctx, len(w.desks)+n, "")
		defer resident.close()
		r, err := resident.report(ctx, n, picture)
		if err != nil {
			return err
		}
		return settle(ctx, r, resident, grid, director)
	}, errors.Join(err, err2)
}

// CloseIdleConnections lets http.Client close them.
func (t timedTransport) CloseIdleConnections() {
	(&http.Client{Transport: t.RoundTripper}).CloseIdleConnections()
}
