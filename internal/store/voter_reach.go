package store

import (
	"context"
	"errors"
	"time"

	"gongzhi/internal/notify"
)

// VoterReach returns where a reminder to some voters of a poll goes at a case time. It runs outside of any transaction.
type VoterReach func(ctx context.Context, number string, voters []string, now time.Time) (notify.Reach, error)

// SetVoterReach sets the function that ReachVoters calls. The store has only one, because only polls queue reminders
// to voters.
func (s *Store) SetVoterReach(reach VoterReach) { s.voterReach.Store(&reach) }

// ReachVoters calls the VoterReach. Do not call it in a transaction.
func (s *Store) ReachVoters(ctx context.Context, number string, voters []string, now time.Time) (notify.Reach, error) {
	reach := s.voterReach.Load()
	if reach == nil {
		return notify.Reach{}, errors.New("no feature has the voters' phone numbers")
	}
	return (*reach)(ctx, number, voters, now)
}
