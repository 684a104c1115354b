package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// This file gives the demo a history: it plays five months of scripted cases ("stories") through the API, so that a
// visitor finds cases in every state.

// PastFrom is when a demonstration with a past begins, and Present where that past ends and all other stories begin.
const (
	PastFrom = "2026-04-14T09:00:00+08:00"
	Present  = "2026-09-07T09:00:00+08:00"
)

// lastWeek is the number of the last week of the past.
const lastWeek = 20

// week returns the Wednesday n weeks after 2026-04-15. Stories act on these days where they can, because each jump
// of the clock wakes all cases.
func week(n int) calendar.Date { return mustParseDate("2026-04-15").AddDays(7 * n) }

// agenda holds the remaining steps of the stories that make up the demo's past.
type agenda struct {
	*player
	entries  []entry
	progress io.Writer
}

type entry struct {
	day calendar.Date
	do  func() error
}

// CaseReader is what the past reads from the store. It writes only through the API.
type CaseReader interface {
	CaseTasks(ctx context.Context, number string) ([]record.Task, error)
	CaseWaits(ctx context.Context, number string) ([]record.Wait, error)
}

// Past plays five months of work on a demo that has just begun at PastFrom, and leaves it at Present with cases
// in all states. After an interrupted run it only advances to Present and returns an error. A demo at Present
// or later is left alone.
func Past(ctx context.Context, base string, store CaseReader, progress io.Writer) error {
	a := &agenda{progress: progress, player: newPlayer(ctx, base, io.Discard)}
	a.store = store
	now, err := a.now()
	if err != nil || now.Format(time.RFC3339) >= Present {
		return err
	}
	if calendar.DateOf(now).Before(week(0)) {
		err = a.play()
	} else {
		err = errors.New("上次没有补完就停下了")
	}
	if err := errors.Join(err, a.advanceTo("2026-09-07 09:00")); err != nil {
		return err
	}
	return a.post("ops.bai", "/incidents/sweep", nil, nil)
}

// play plans all stories of the past, and runs their steps in the order of their days.
func (a *agenda) play() error {
	a.planAdmissions()
	a.planRefusals()
	a.planVotes()
	a.planFinishedElection()
	a.planDepartureAndRecall()
	a.planOtherCases()
	a.planFinishedPurchase()
	a.planDisputedPurchase()
	a.planGrants()
	a.planSmallPurchases()
	a.planTemplateCases()
	a.planContract()
	a.planNewCommunity()
	a.planSecondPost()
	a.planServiceAccount()
	a.planReviewedPurchase()
	slices.SortStableFunc(a.entries, func(x, y entry) int { return x.day.Compare(y.day) })

	var today calendar.Date
	for _, e := range a.entries {
		if e.day.Month != today.Month {
			fmt.Fprintf(a.progress, "正在准备演示：%d 月的办件…\n", e.day.Month)
		}
		if e.day != today {
			today = e.day
			if err := a.advanceTo(today.String() + " 10:00"); err != nil {
				return err
			}
		}
		if err := e.do(); err != nil {
			return fmt.Errorf("%s：%w", today, err)
		}
	}
	return nil
}

// planInWeek schedules steps for week n. Steps after lastWeek are dropped, and left to the visitor.
func (a *agenda) planInWeek(n int, acts ...func() error) {
	if n <= lastWeek {
		a.planOn(week(n), acts...)
	}
}

func (a *agenda) planOn(day calendar.Date, acts ...func() error) {
	a.entries = append(a.entries, entry{day, func() error { return runSteps(acts...) }})
}

// newStory returns a copy of the player, so that a story has a current case of its own.
func (a *agenda) newStory() *player { return new(*a.player) }

func runSteps(acts ...func() error) error {
	for _, act := range acts {
		if err := act(); err != nil {
			return err
		}
	}
	return nil
}
