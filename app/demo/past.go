package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"gongzhi/calendar"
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
	month    time.Month // the last month that was written to progress
}

type entry struct {
	day calendar.Date
	do  func() error
}

// Past plays five months of work on a demo that has just begun at PastFrom, and leaves it at Present with cases
// in all states. After an interrupted run it only advances to Present and returns an error. A demo at Present
// or later is left alone.
func Past(ctx context.Context, base string, progress io.Writer) error {
	a := &agenda{progress: progress, player: newPlayer(ctx, base, io.Discard)}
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
	slices.SortStableFunc(a.entries, func(x, y entry) int { return x.day.Compare(y.day) })
	b := newHomeCareBuyer(a.newStory()) // this story advances the clock itself
	b.meanwhile = a.runUntil
	if err := runSteps(b.advanceStep("2026-08-03 09:10"), b.filePurchase, b.playReviews, b.placeNotices); err != nil {
		return err
	}

	return errors.Join(append(b.mismatches, a.runUntil(week(lastWeek+1).Start()))...)
}

// runUntil runs and removes the entries of the days that end before to. It advances the clock to each entry's day.
func (a *agenda) runUntil(to time.Time) error {
	for ; len(a.entries) > 0 && a.entries[0].day.End().Before(to); a.entries = a.entries[1:] {
		e := a.entries[0]
		if e.day.Month != a.month {
			a.month = e.day.Month
			fmt.Fprintf(a.progress, "正在准备演示：%d 月的办件…\n", a.month)
		}
		if err := runSteps(a.advanceStep(e.day.String()+" 10:00"), e.do); err != nil {
			return fmt.Errorf("%s：%w", e.day, err)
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
