package api

import (
	"context"
	"maps"
	"slices"
	"sync"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// officeCache holds the last offices of each community. Every count of an administrator's desk needs them, and they are derived
// from whole logs.
type officeCache struct {
	byCommunity sync.Map // of cachedOffices
}

type cachedOffices struct {
	day     string
	seqs    map[string]int64 // by case
	offices []electing.Office
}

// loadCachedOffices is loadOffices. Its result is reused until the day ends, or one of the cases or disputes has a new event.
func (s *Service) loadCachedOffices(ctx context.Context, community string, cases, disputes []record.Case) ([]electing.Office, error) {
	today := s.Clock.Today()
	seqs := procedure.Index(slices.Concat(cases, disputes), func(c record.Case) (string, int64) { return c.Number, c.Seq })
	stored, _ := s.offices.byCommunity.Load(community)
	if old, known := stored.(cachedOffices); known && old.day == today && maps.Equal(old.seqs, seqs) {
		return old.offices, nil
	}
	offices, err := s.loadOffices(ctx, community, cases)
	if err == nil {
		s.offices.byCommunity.Store(community, cachedOffices{today, seqs, offices})
	}
	return offices, err
}
