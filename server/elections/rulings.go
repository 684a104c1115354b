package elections

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A ruling is the decision of a separate case about an election: a complaint, an annulment or a postponement. This
// file applies rulings to what the election's pages show.

// rulingsOn returns the rulings that the pages of an election show: those about the election and, while it is open, its
// community's postponements that are pending, or were or may have been approved since it began.
func rulingsOn(all elections.Rulings, c record.Case, community string) elections.Rulings {
	shown := all.About(c.Number)
	for _, r := range all.In(community) {
		mayBeCurrent := r.Damage != nil && (r.Ended.IsZero() || r.Ended.After(c.StartedAt))
		isCurrent := r.Pending || mayBeCurrent || r.At.After(c.StartedAt)
		if r.Kind == elections.Postponement && c.State.Open() && isCurrent {
			shown = append(shown, r)
		}
	}
	return shown
}

// newRuledView returns the result of a ballot as the rulings have left it, with a note for each person whose seat they
// have changed.
func newRuledView(b count.Ballot, rulings elections.Rulings, isConfirmed bool) *CountedView {
	v := newCountedView(count.Result(rulings.Amend(elections.Tally(*b.Result))))
	v.addVerdict(b, isConfirmed)
	if rulings.Void() {
		v.Text = ""
	}
	v.Text += strings.Join(rulings.DescribeChanges(), "")

	for _, o := range v.Offices {
		announced := slicex.First(b.Result.Result.Offices, func(r rules.OfficeResult) bool {
			return r.Office == o.Office
		})
		for i, p := range o.Votes {
			o.Votes[i].Ruled = rulings.DescribeSeat(announced, p.Name)
		}
	}

	return v
}

// applyRulings updates the row's outcome for rulings that have declared the election, or a winner's seat, void.
func (r *ElectionRow) applyRulings(rulings elections.Rulings) {
	if r.Outcome != nil {
		r.Outcome = new(r.Outcome.afterRulings(rulings))
	}
}

// afterRulings returns the outcome as changed by rulings that declare the election wholly or partly void, or may have.
func (o BallotOutcome) afterRulings(rulings elections.Rulings) BallotOutcome {
	switch {
	case rulings.Void():
		return BallotOutcome{outcomeFailed, "选举无效"}
	case rulings.IsInDoubt() && (o.State == outcomeDecided || o.State == outcomeOpen):
		return BallotOutcome{outcomeUnconfirmed, elections.DoubtLabel}
	case o.State == outcomeDecided &&
		slices.ContainsFunc(rulings, func(r elections.Ruling) bool { return r.Scope != "" }):
		o.Label = "部分当选无效，缺额另行补选"
	}
	return o
}

// loadRulingsOn returns the rulings that the pages of an election show.
func (s *Service) loadRulingsOn(ctx context.Context, kase record.Case) (elections.Rulings, error) {
	all, err := s.Terms.Rulings(ctx)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	p, err := s.loadSchedule(ctx, kase)
	return rulingsOn(all, kase, p.unit), err
}

// loadResultNotes returns, by number, the sentences of the rulings that have changed the result of an ended election,
// or may have. Only a completed election has a result to change.
func (s *Service) loadResultNotes(ctx context.Context, ended []record.Case) (map[string]string, error) {
	all, err := s.Terms.Rulings(ctx)
	if err != nil && !damage.Is(err) {
		return nil, err
	}

	notes := map[string]string{}
	for _, c := range ended {
		changes := all.About(c.Number).DescribeChanges()
		if err != nil { // it is not known which election the unreadable ruling is about
			changes = []string{"相关办件的" + damage.Title + "，结果有无变动无法确认。"}
		}
		if len(changes) > 0 && c.State == procedure.Completed {
			notes[c.Number] = "以上为办结时的记录。" + strings.Join(changes, "")
		}
	}
	return notes, nil
}

// withRulingNotices returns an election's notices together with those of its rulings, in the order of publication.
// Residents look for both on the election's public page.
func (s *Service) withRulingNotices(
	ctx context.Context, rulings elections.Rulings, notices []record.Notice,
) ([]record.Notice, error) {
	for _, r := range rulings {
		more, err := s.Cases.CaseNotices(ctx, r.Case)
		if err != nil {
			return nil, err
		}
		notices = append(notices, more...)
	}

	slices.SortStableFunc(notices, func(a, b record.Notice) int { return a.From.Compare(b.From) })
	return notices, nil
}

// listRepeatPages returns, for each annulment among the rulings, the path of the public page of the latest election
// that repeats what it has voided. kind is that of the void election.
func (s *Service) listRepeatPages(
	ctx context.Context, kind procedure.Kind, rulings elections.Rulings,
) (paths []string, err error) {
	for _, r := range rulings {
		if r.Scope == "" {
			continue
		}

		filed, err := s.Reader.Mentioning(ctx, r.Communities[0], kind, byElectionKind)
		if err != nil {
			return nil, err
		}
		repeats := slicex.Filter(filed, func(f procedure.Filed) bool {
			var form struct{ Repeats string }
			stands := f.State.Open() || f.State == procedure.Completed
			return stands && json.Unmarshal(f.Form, &form) == nil && form.Repeats == r.Case
		})
		if len(repeats) > 0 {
			paths = append(paths, urlpath.PublicPage(repeats[len(repeats)-1].Number))
		}
	}
	return paths, nil
}
