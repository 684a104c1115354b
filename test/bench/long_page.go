package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/record"
)

// The case's page may take maxPageGrowth times as long in the last month as in baseMonth.
const (
	maxPageGrowth = 2
	baseMonth     = 12
)

// These are the console's figures, in web/src/components/useCase.ts and web/src/features/act/TaskContext.tsx.
const (
	eventsPerRequest = 200
	maxEventsBack    = 4000
)

// pageTime is how long a reader waits for the case, with which he can read and act, and for all of the page.
type pageTime struct {
	abridged     bool
	detail, page time.Duration
}

// timeHoldersPage times the case's page for the holder of an open task of a stage.
func (l *longCase) timeHoldersPage(ctx context.Context, month int, stage string) error {
	open, err := l.awaitLanes(ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(open, func(t record.Task) bool { return t.Stage == stage })
	if i < 0 { // the only community is late
		return nil
	}
	return l.timePage(ctx, month, "holder of a "+stage, l.users[open[i].Holder.Unit], &open[i])
}

// timePage notes the medians of some looks at the case's page, in the two months that are compared. task is
// nil if u has none.
func (l *longCase) timePage(ctx context.Context, month int, reader string, u *user, task *record.Task) (err error) {
	if month != l.firstComparedMonth() && month != l.months {
		return nil
	}

	const looks = 11
	var details, pages sample
	var took pageTime
	for range looks {
		if took, err = l.openPage(ctx, u, task); err != nil {
			return err
		}
		details = append(details, took.detail)
		pages = append(pages, took.page)
	}

	l.looks[reader] = append(l.looks[reader], pageTime{took.abridged, details.at(50), pages.at(50)})
	return nil
}

func (l *longCase) firstComparedMonth() int {
	if l.months > baseMonth {
		return baseMonth
	}
	return 1
}

// openPage sends, one after the other, the requests of the console's first view of the case and of the form of a task.
// The phone's page sends some of the same.
func (l *longCase) openPage(ctx context.Context, u *user, task *record.Task) (took pageTime, _ error) {
	path := "/cases/" + l.number
	began := time.Now()
	var detail pageDetail
	if err := u.Get(ctx, path+"?current=true", &detail); err != nil {
		return took, err
	}

	took.detail = time.Since(began)
	took.abridged = detail.Abridged
	for _, further := range detail.furtherPaths(task) {
		if err := u.Get(ctx, path+further, nil); err != nil {
			return took, err
		}
	}

	took.page = time.Since(began)
	return took, nil
}

// pageDetail is the part of a case that decides what else its page requests.
type pageDetail struct {
	Case  struct{ Seq int64 }
	Tasks []struct {
		Stage, Lane string
		Seq         int64
	}
	Abridged bool
}

// furtherPaths returns what the page requests after the case, relative to the case's address.
func (d pageDetail) furtherPaths(task *record.Task) []string {
	if !d.Abridged {
		return append(d.eventPaths(0), "/graph", "/corrections")
	}

	history := d.eventPaths(d.Case.Seq)
	if task == nil {
		return history
	}

	lastOfStage := map[string]int64{}
	for _, t := range d.Tasks {
		if t.Lane == task.Lane {
			lastOfStage[t.Stage] = t.Seq
		}
	}

	since := d.Case.Seq
	for _, seq := range lastOfStage {
		if seq >= task.Seq-maxEventsBack {
			since = min(since, seq)
		}
	}

	if files := d.eventPaths(since); !slices.Equal(files, history) {
		return append(history, files...)
	}
	return history
}

// eventPaths returns the requests for the events, those of the last two pages and back to the event since.
func (d pageDetail) eventPaths(since int64) (paths []string) {
	firstPage := min(d.Case.Seq-eventsPerRequest, since-1) / eventsPerRequest
	first := max(0, firstPage) * eventsPerRequest
	for after := first; after <= d.Case.Seq; after += eventsPerRequest {
		paths = append(paths, fmt.Sprintf("/events?after_seq=%d&limit=%d", after, eventsPerRequest))
	}
	return paths
}

// reportPage compares the page in the two months. It also times the whole answer, which other programs get.
func (l *longCase) reportPage(ctx context.Context) error {
	began := time.Now()
	if _, err := l.operator.Case(ctx, l.number); err != nil {
		return err
	}

	fmt.Fprintf(l.out, "The whole case, without current=true, takes %s ms in the last month.\n", ms(time.Since(began)))
	var rows [][]string
	for _, reader := range slices.Sorted(maps.Keys(l.looks)) {
		looks := l.looks[reader]
		first, last := looks[0], looks[len(looks)-1]
		addRow := func(what string, before, after time.Duration) {
			ratio := after.Seconds() / before.Seconds()
			result := verdict(ratio <= maxPageGrowth)
			if !first.abridged {
				result = "not judged: the case was still short"
			}
			rows = append(rows, []string{
				reader + ", " + what,
				ms(before),
				ms(after),
				fmt.Sprintf("%.2f", ratio),
				result,
			})
		}

		addRow("the case alone", first.detail, last.detail)
		addRow("all requests", first.page, last.page)
	}

	head := fmt.Sprintf("page of the case|month %d ms|month %d ms|ratio|<= %d",
		l.firstComparedMonth(), l.months, maxPageGrowth)
	return l.table(head, rows)
}
