package admissions

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/record"
)

// knownMatters keeps what the ledger has read of admissions and of refusals.
type knownMatters struct {
	matters  knownCases[*burden.Matter]
	refusals knownCases[*burden.Refusal]
}

// loadMatters returns the matters that a scope sees and whose cases had not ended before a day, by first day and
// number. unreadable are the numbers of damaged cases.
func (s *Service) loadMatters(
	ctx context.Context, scope record.Scope, since calendar.Date,
) (matters []*burden.Matter, unreadable []string, err error) {
	heads, err := s.Reader.CaseHeads(ctx, scope, admissions.Kind, since.Start())
	if err != nil {
		return nil, nil, err
	}

	read := func(stored *record.CaseProgress, head record.CaseHead) (*burden.Matter, error) {
		return s.readMatter(ctx, stored, head.IsSettled)
	}
	matters, unreadable, err = s.known.matters.load(ctx, s.Reader, heads, s.source().Stages(), read)
	slices.SortFunc(matters, compareMatters)
	return matters, unreadable, err
}

// readMatter returns the matter of a case.
func (s *Service) readMatter(ctx context.Context, stored *record.CaseProgress, isSettled bool) (*burden.Matter, error) {
	return s.source().Read(ctx, *stored, isSettled)
}

func (s *Service) source() burden.Source {
	return burden.Source{Hooks: s.Hooks, Events: s.Reader, Debts: s.Debts}
}

func compareMatters(a, b *burden.Matter) int {
	if a.Start != b.Start {
		return a.Start.Compare(b.Start)
	}
	return strings.Compare(a.Number, b.Number)
}
