package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// repeatingKinds are the messages about something that has been asked for already.
var repeatingKinds = []notify.Kind{
	notify.Early, notify.Yellow, notify.Due, notify.Red, notify.Escalated, notify.Daily, notify.Weekly, notify.Owing,
}

// quarter plays quarterScript through the API of a built program, which may be an earlier release, and counts
// everybody's messages.
func quarter(ctx context.Context, b *bench) (err error) {
	binary, err := b.program(ctx, "gongzhi")
	if err != nil {
		return err
	}

	dir, err := b.folder("quarter")
	if err != nil {
		return err
	}
	p, _, err := startProgram(ctx, binary, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.stop()) }()

	q := &quarterRun{
		calendar: calendar.Official(),
		resident: visitor(p.base),
		users:    map[string]*user{},
		matters:  map[string]*matter{},
	}

	for _, person := range demo.People() {
		if q.users[person.Login], err = signIn(ctx, p.base, person.Login); err != nil {
			return err
		}
	}

	days := 91
	if b.quick {
		days = 5
	}

	for n := range days {
		q.today = quarterDay(n)
		if err := q.playDay(ctx); err != nil {
			return fmt.Errorf("%s: %w", q.today, err)
		}
	}

	if err := q.jumpTo(ctx, 18); err != nil {
		return err
	}
	fmt.Fprintf(b.out, "%d days, %d cases, %d answers, of which %d were late.\n",
		days, len(q.matters), q.answers, q.late)
	return q.printMessages(ctx, b)
}

// quarterRun is the state of one play of the quarter.
type quarterRun struct {
	calendar *calendar.Calendar
	today    calendar.Date
	users    map[string]*user   // by login
	matters  map[string]*matter // by case number
	contract string             // id of the contract without a case
	resident *user
	hasVoted bool
	answers  int
	late     int
}

// playDay lets the reminders of a working day arrive, and then has everybody do that day's work.
func (q *quarterRun) playDay(ctx context.Context) error {
	if !q.calendar.IsWorkday(q.today) {
		return nil
	}
	if err := q.jumpTo(ctx, 15); err != nil {
		return err
	}
	if err := q.waitForTimers(ctx); err != nil {
		return err
	}
	if err := q.jumpTo(ctx, 16); err != nil {
		return err
	}
	if err := q.answerTasks(ctx); err != nil {
		return err
	}

	for _, m := range quarterScript() {
		if m.filed != q.today {
			continue
		}
		if err := q.file(ctx, &m); err != nil {
			return fmt.Errorf("%s: %w", m.title, withFields(err))
		}
	}

	return withFields(q.keepContract(ctx))
}

// jumpTo moves the clock to an hour of today. The program first delivers the digests and the messages that are waiting.
func (q *quarterRun) jumpTo(ctx context.Context, hour int) error {
	to := q.today.Start().Add(time.Duration(hour) * time.Hour)
	return q.users[quarterOperator].Post(ctx, "/clock/jump", map[string]any{"to": to.Format(time.RFC3339)}, nil)
}

// waitForTimers waits until no case has recorded an event for a second. The API does not say when all
// timers have fired.
func (q *quarterRun) waitForTimers(ctx context.Context) error {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()

	var before []int64
	for {
		cases, err := readPages[record.Case](ctx, q.users[quarterOperator], "/cases?sort=started")
		now := slicex.Map(cases, func(c record.Case) int64 { return c.Seq })
		if err != nil || slices.Equal(now, before) {
			return err
		}
		before = now
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (q *quarterRun) printMessages(ctx context.Context, b *bench) error {
	counts := map[notify.Kind]int{}
	for _, u := range q.users {
		messages, err := readPages[struct{ Kind notify.Kind }](ctx, u, "/me/messages?unread=false")
		if err != nil {
			return err
		}
		for _, m := range messages {
			counts[m.Kind]++
		}
	}

	var rows [][]string
	var all, allRepeats int
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		repeats := 0
		if slices.Contains(repeatingKinds, kind) {
			repeats = counts[kind]
		}
		all += counts[kind]
		allRepeats += repeats
		rows = append(rows, []string{string(kind), fmt.Sprint(counts[kind]), fmt.Sprint(repeats)})
	}

	return b.table("kind|messages|repeated requests", append(rows, []string{
		"all",
		fmt.Sprint(all),
		fmt.Sprint(allRepeats),
	}))
}

// readPages returns all items of a list. path must have a query.
func readPages[T any](ctx context.Context, u *user, path string) ([]T, error) {
	return record.ReadAll(func(after string) (page record.Page[T], err error) {
		err = u.Get(ctx, path+"&limit=100&after="+url.QueryEscape(after), &page)
		return page, err
	})
}

// withFields adds to a refusal what it says about each field.
func withFields(err error) error {
	if problem, is := errors.AsType[*apiclient.Problem](err); is {
		return fmt.Errorf("%w %v", err, problem.Errors)
	}
	return err
}
