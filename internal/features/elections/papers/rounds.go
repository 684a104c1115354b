package papers

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"gongzhi/internal/features/elections/count"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// round is a ballot that was held, is being held, or is announced. Its Fact is that its day and candidates are published.
type round struct {
	count.Ballot
	electing.Fact
	over bool // its result is announced, or the case has ended
}

func (r round) id() string { return strconv.Itoa(r.N) }

// name tells the ballots of a case apart. It is empty for the first.
func (r round) name() string {
	if r.N <= 1 {
		return ""
	}
	return fmt.Sprintf("第 %d 次投票：%s", r.N, r.Kind.Title())
}

// title is the title of one of the round's papers in a list.
func (r round) title(paper string) string {
	if r.N <= 1 {
		return paper
	}
	return paper + "（" + r.name() + "）"
}

// rounds returns the ballots of a case in order. The last may be one that is only announced, or that still waits for that.
func (s Source) rounds(ctx context.Context, e election) ([]round, error) {
	stored, err := s.Counts.ElectionBallots(ctx, e.kase.Number)
	if err != nil {
		return nil, err
	}
	var all []round
	for _, b := range stored {
		r := round{Ballot: b, Fact: e.Coming.Fact, over: !e.kase.State.Open()}
		if at := slices.IndexFunc(e.Counts, func(c electing.Confirmed) bool { return c.Ballot == b.N }); at >= 0 {
			r.Fact, r.over = electing.Fact{At: e.Counts[at].Listed}, true
		}
		if r.At.IsZero() && (r.over || r.WaitsFor == "") {
			r.Fact = electing.Fact{At: b.Day.Start()}
		}
		all = append(all, r)
	}
	if n := len(all); n > 0 && !all[n-1].over || !e.kase.State.Open() || e.Coming.Fact == (electing.Fact{}) {
		return all, nil
	}
	next := round{Fact: e.Coming.Fact}
	if next.Known() {
		stations := make([]electing.Station, len(e.Places))
		for i, p := range e.Places {
			stations[i] = p.Station
		}
		next.Ballot, err = count.Prepare(stored, e.comingKind(), e.Election, stations)
		next.Day = e.Coming.Day
	}
	return append(all, next), err
}

// current returns the ballot that is being held or comes next. Its Fact is zero if there is none.
func (s Source) current(ctx context.Context, e election) (round, error) {
	all, err := s.rounds(ctx, e)
	if err != nil || len(all) == 0 || all[len(all)-1].over {
		return round{}, err
	}
	return all[len(all)-1], nil
}

// toCount returns the ballot that needs count sheets: the current one, or the last if the street has it counted again.
func (s Source) toCount(ctx context.Context, e election) (round, error) {
	if !e.Counting || !e.kase.State.Open() {
		return s.current(ctx, e)
	}
	all, err := s.rounds(ctx, e)
	for _, r := range slices.Backward(all) {
		if r.N > 0 {
			return r, err
		}
	}
	return round{}, err
}

// comingKind returns the kind with which the workflow will open the next ballot.
func (e election) comingKind() count.Kind {
	switch {
	case len(e.Counts) == 0 && e.isRecall():
		return count.Recall
	case len(e.Counts) == 0, e.Coming.NewDay:
		return count.First
	}
	switch e.Counts[len(e.Counts)-1].Next {
	case rules.NextAnew:
		return count.Again
	case rules.NextRevote:
		return count.Tied
	}
	return count.Second
}
