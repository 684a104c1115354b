package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
)

// leastThroughput is the target of decisions on PostgreSQL, against the floor behind a bare request.
const leastThroughput = 0.75

// decisions measures both shapes.
func decisions(ctx context.Context, b *bench) error {
	fmt.Fprintf(
		b.out,
		`A decision is the opinion of one of two streets in a case of 年度清单调整: POST /tasks/{id}/actions answered 200, the projection updated.
It is the cheapest honest one: one task answered, nothing opened; the case stays open. Cases are filed and sessions
signed in before. Bare: a pre-started workflow takes one update, runs one empty local activity and stays open. The floor: the same between
two bare commits of one row each in the product's database, since a command is stored before it is sent and its events afterwards,
behind a bare HTTP server, which knows no session, checks nothing and answers with a word.
%d clients on each side, %d rounds in turn after one to warm up, at most %d s a stretch.
`,
		b.clients,
		rounds,
		b.seconds,
	)
	return b.onEach(ctx, "decisions", func(ctx context.Context, p *place) error {
		return p.running(ctx, func(s *shape) error { return b.shapeDecisions(ctx, s, p.address) })
	})
}

func (b *bench) shapeDecisions(ctx context.Context, s *shape, address string) error {
	plain, err := startBare(s, b.log)
	if err != nil {
		return err
	}
	defer plain.close()
	raw, err := openRaw(address, b.clients)
	if err != nil {
		return err
	}
	defer raw.Close()
	if _, err := raw.ExecContext(ctx, "CREATE TABLE bare_commits (id TEXT PRIMARY KEY)"); err != nil {
		return err
	}

	each := b.decisions / rounds
	total := each * (rounds + 1)
	tasks, err := b.fileRevisions(ctx, s.base, total)
	if err != nil {
		return err
	}
	ids := make([]string, 2*total) // the second half for the floor
	for i := range ids {
		ids[i] = "bare:" + strconv.Itoa(i)
	}
	err = b.together(ctx, len(ids), func(ctx context.Context, _, i int) error { return plain.begin(ctx, ids[i]) })
	if err != nil {
		return err
	}
	if err := errors.Join(plain.listed(ctx, len(ids)), analyse(ctx, address)); err != nil {
		return err
	}
	street, err := signInAll(ctx, s.base, b.clients, deciderLogin)
	if err != nil {
		return err
	}
	defer closeAll(street)

	decide := func(ctx context.Context, client, i int) (bool, error) { return street[client].decide(ctx, tasks[i]) }
	update := func(ctx context.Context, _, i int) (bool, error) { return true, plain.update(ctx, ids[i], "decide") }
	commit := func(ctx context.Context, id string) error {
		_, err := raw.ExecContext(ctx, "INSERT INTO bare_commits VALUES ("+raw.mark+"1)", id)
		return err
	}
	asked, stop := overHTTP(b.clients, func(ctx context.Context, _, i int) (bool, error) {
		id := ids[total+i]
		return true, errors.Join(commit(ctx, "before "+id), plain.update(ctx, id, "ask"), commit(ctx, "after "+id))
	})
	defer stop()
	// Collecting the garbage of all sides takes two or three seconds. Unless each has several turns meanwhile, it falls
	// on one by chance.
	done, ratios, err := inTurns(each, 4*b.clients,
		func(first, n int) (pace, error) { return b.stretch(ctx, first, n, decide) },
		func(first, n int) (pace, error) { return b.stretch(ctx, first, n, asked) },
		func(first, n int) (pace, error) { return b.stretch(ctx, first, n, update) })
	if err != nil {
		return err
	}
	if err := b.decided(ctx, street[0], tasks); err != nil {
		return err
	}
	return b.printDecisions(done[0], done[1], done[2], ratios)
}

// act is the ith piece of work of a side, by one of the clients.
type act = func(ctx context.Context, client, i int) (bool, error)

// overHTTP does the same behind a request, with the clients that ask the product.
func overHTTP(clients int, work act) (asked act, stop func()) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var i int
		err := json.NewDecoder(r.Body).Decode(&i)
		if err == nil {
			_, err = work(r.Context(), 0, i)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		_, _ = io.WriteString(w, "done") // the client tells if it does not arrive
	}))

	users := make([]*user, clients)
	for i := range users {
		users[i] = visitor(server.URL)
	}
	asked = func(ctx context.Context, client, i int) (bool, error) {
		return true, users[client].Post(ctx, "/", i, nil)
	}
	return asked, func() { closeAll(users); server.Close() }
}

func (b *bench) printDecisions(product, floor, base pace, ratios string) error {
	row := func(name string, s pace) []string {
		return []string{
			name,
			strconv.Itoa(s.done),
			fmt.Sprintf("%.1f", s.rate()),
			ms(s.took.at(50)),
			ms(s.took.at(95)),
			strconv.Itoa(s.pending),
		}
	}
	ratio := product.rate() / floor.rate()
	return b.table("side|done|per second|p50 ms|p95 ms|answered 202", [][]string{
		row("product", product),
		row("floor", floor),
		row("bare workflow", base),
		{
			"ratio to the floor",
			"",
			fmt.Sprintf("%.2f", ratio),
			fmt.Sprintf("%.2f", product.took.at(50).Seconds()/floor.took.at(50).Seconds()),
		},
		{"target, on PostgreSQL", "", fmt.Sprintf("≥ %.2f: %s", leastThroughput, verdict(ratio >= leastThroughput))},
		{"throughput ratio by round: " + ratios},
	})
}

// The street whose opinion is a decision, and the login of its office.
const (
	deciderUnit  = "XW-01"
	deciderLogin = "jd01.jin"
)

// fileRevisions has the 准入办 propose n revisions of the list, and returns the tasks of deciderUnit. A revision has
// only one version of its steps, so a release gets the same.
func (b *bench) fileRevisions(ctx context.Context, base string, n int) ([]string, error) {
	filers, err := signInAll(ctx, base, b.clients, "office.qian", "office.xu")
	if err != nil {
		return nil, err
	}
	defer closeAll(filers)

	tasks := make([]string, n)
	err = b.together(ctx, n, func(ctx context.Context, client, i int) error {
		form := sampleform.Revision()
		form.Title += fmt.Sprintf("（第 %d 批）", i+1)
		number, err := filers[client].File(ctx, revision.Kind, form)
		if err != nil {
			return err
		}
		tasks[i], err = filers[client].task(ctx, number, revision.Hearing.Name, deciderUnit)
		return err
	})
	return tasks, err
}

func refusalForm(i int) refusal.Form {
	form := sampleform.Refusal("XW-TJJ", calendar.DateOf(time.Now()))
	form.Matter += fmt.Sprintf("（第 %d 批）", i+1)
	return form
}

// decided makes sure that what was answered 200 is what everybody sees.
func (b *bench) decided(ctx context.Context, u *user, tasks []string) error {
	open, read, err := u.countOpen(ctx, tasks)
	if open > 0 {
		fmt.Fprintf(b.out,
			"%d of %d tasks that were looked at again are still open: a stretch ended before its work was done\n",
			open, read)
	}
	return err
}

// countOpen reads about a hundred of the tasks, and returns how many of them are not done.
func (u *user) countOpen(ctx context.Context, tasks []string) (open, read int, _ error) {
	step := max(len(tasks)/100, 1)
	for i := 0; i < len(tasks); i += step {
		var d struct {
			Task record.Task `json:"task"`
		}
		if err := u.Get(ctx, "/tasks/"+url.PathEscape(tasks[i]), &d); err != nil {
			return 0, 0, err
		}
		read++
		if d.Task.State != record.TaskDone {
			open++
		}
	}
	return open, read, nil
}

func closeAll(users []*user) {
	for _, u := range users {
		u.close()
	}
}
