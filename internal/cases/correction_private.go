package cases

import (
	"context"

	"gongzhi/internal/slicex"
)

// A resident cannot correct an application, so a post does it in the resident's place (see ownersOf). This file lets
// that post read the application's private fields in the views of corrections, and nowhere else.

// findRevealed returns the hidden fields that the user reads because they are the user's to correct.
func (s *Service) findRevealed(ctx context.Context, p casePast) ([]string, error) {
	if len(p.hidden) == 0 || p.Proc.Definition == "" || p.isPartyToCase() || p.isUnrecorded {
		return nil, nil
	}
	version, err := s.Definitions.Published(ctx, p.Proc.Kind, p.Proc.Version)
	if err != nil {
		return nil, err
	}

	return slicex.Filter(p.hidden, func(field string) bool {
		entries := p.entriesOf(field)
		if len(entries) == 0 || !version.Definition.IsReadToCorrect(field) {
			return false
		}
		_, no := p.correctorOf(entries[0], "")
		return no == nil && p.intake.Corrections.FindFinal([]string{field}, nil, p.progress) == nil
	}), nil
}

// loadFilingToCorrect returns the application with the fields that are revealed to the user, or nil if there are none.
func (s *Service) loadFilingToCorrect(ctx context.Context, p casePast) (*FilingView, error) {
	if len(p.revealed) == 0 {
		return nil, nil
	}
	filing, err := s.loadFilingView(ctx, p.Loaded)
	if err != nil {
		return nil, err
	}

	filing, err = s.filterFiling(ctx, p.Loaded, filing, p.hidden)
	return &filing, err
}
