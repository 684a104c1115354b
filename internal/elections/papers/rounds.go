package papers

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// An election may need several rounds of voting, such as a tie-break. This file lists the rounds of a case, because
// each needs its own ballot papers and count sheets.

// round is a round of voting that was held, is being held, or is announced. Its Fact says when its day and candidates
// were published, or what that still waits for.
type round struct {
	count.Ballot
	elections.Fact
	over bool // its result is announced, or the case has ended
}

func (r round) id() string { return strconv.Itoa(r.N) }

// name returns the label that distinguishes the ballots of a case. It is empty for the first.
func (r round) name() string {
	if r.N <= 1 {
		return ""
	}
	return fmt.Sprintf("第 %d 次投票：%s", r.N, r.Kind.Title())
}

// title returns the title of one of the round's documents in a list.
func (r round) title(paper string) string {
	if r.N <= 1 {
		return paper
	}
	return paper + "（" + r.name() + "）"
}

// isBeingRecounted reports whether the round's announced result has been taken back, and its sheets are
// being entered again.
func (e election) isBeingRecounted(r round) bool {
	return r.over && r.Result == nil && e.kase.State.Open()
}

// poll is an occasion for which ballot papers are printed: the day of a round, or a day on which some of its
// stations vote again.
type poll struct {
	elections.Fact
	id, name string
	day      calendar.Date
	over     bool
}

// polls returns one poll for r's voting day and one for each station that votes again; each poll gets
// distinguishable ballot papers.
func (e election) polls(r round) []poll {
	all := []poll{{Fact: r.Fact, id: r.id(), name: r.name(), day: r.Day, over: r.over}}
	for i, station := range r.Stations {
		if r.Box(station.Name).State != elections.BoxRepolled {
			continue
		}
		decided := r.LatestDecision(station.Name, elections.Repoll)
		all = append(all, poll{
			Fact: elections.Fact{At: decided.At},
			id:   fmt.Sprintf("%d-%d", r.N, i+1),
			name: strings.TrimPrefix(r.name()+"，"+station.Name+"重新投票", "，"),
			day:  decided.Day,
			over: r.over && !e.isBeingRecounted(r),
		})
	}
	return all
}

// loadRounds returns a case's stored ballots in order and, if those are over and another is planned, a round for that
// next ballot. The Ballot field of this last round is zero until its day and candidates are published.
func (s Source) loadRounds(ctx context.Context, e election) ([]round, error) {
	stored, err := s.Counts.ElectionBallots(ctx, e.kase.Number)
	if err != nil {
		return nil, err
	}

	var all []round
	for _, b := range stored {
		r := round{Ballot: b, Fact: e.Coming.Fact, over: !e.kase.State.Open()}
		if at := slices.IndexFunc(e.Counts, func(c elections.Confirmed) bool { return c.Ballot == b.N }); at >= 0 {
			r.Fact, r.over = elections.Fact{At: e.Counts[at].Listed}, true
		}
		if r.At.IsZero() && (r.over || r.WaitsFor == "") {
			r.Fact = elections.Fact{At: b.Day.Start()}
		}
		all = append(all, r)
	}

	if n := len(all); (n > 0 && !all[n-1].over) || !e.kase.State.Open() || e.Coming.Fact == (elections.Fact{}) {
		return all, nil
	}

	next := round{Fact: e.Coming.Fact}
	if next.Known() {
		if n := len(all); n > 0 && e.isBeingRecounted(all[n-1]) { // it follows from a result that has been taken back
			return all, nil
		}
		var stations []elections.Station
		if stations, err = s.loadStations(ctx, e); err != nil {
			return nil, err
		}
		next.Ballot, err = count.Prepare(stored, e.comingKind(), e.Election, stations)
		next.Day = e.Coming.Day
	}

	return append(all, next), err
}

// loadStations returns the stations of the coming ballot, with the same numbers for every reader.
func (s Source) loadStations(ctx context.Context, e election) ([]elections.Station, error) {
	form, err := s.StoredForm(ctx, e.kase.Number)
	if err != nil {
		return nil, err
	}
	stations := slicex.Map(e.Places, func(p elections.Place) elections.Station { return p.Station })
	return stations, s.Hooks[e.kase.Kind].MarkStruck(ctx, e.kase.Number, form, stations)
}

// currentRound returns the round that is being held, is being recounted or comes next, or the zero
// round if there is none.
func (s Source) currentRound(ctx context.Context, e election) (round, error) {
	all, err := s.loadRounds(ctx, e)
	for _, r := range slices.Backward(all) {
		if r.N > 0 && ((e.Counting && e.kase.State.Open()) || e.isBeingRecounted(r)) {
			return r, err
		}
	}
	if err != nil || len(all) == 0 || all[len(all)-1].over {
		return round{}, err
	}
	return all[len(all)-1], nil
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
