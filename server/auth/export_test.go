package auth

import (
	"context"
	"time"

	"gongzhi/internal/record"
)

// What the external tests of this package need of its internals.

const (
	CodeStep     = codeStep
	Hashers      = maxConcurrentHashes
	KeyAgent     = keyAgent
	KeyFirst     = keyFirst
	KeyFrom      = keyFrom
	KeyID        = keyID
	KeyProved    = keyProved
	MaxAttempts  = maxAttempts
	MaxCodes     = maxCodes
	RulesSetting = rulesSetting
	SessionIdle  = sessionIdle
	SessionLife  = sessionLife
	SeenEvery    = lastUsedPrecision
	Slowest      = maxDelay
	VouchedFor   = ssoCodeTimeout
)

var (
	ErrFactorLost = errFactorLost
	ReadSession   = decodeSession
)

const SSOLogoutPath = ssoLogoutPath

func (s *Service) AcceptCode(ctx context.Context, user string, f record.Factor, code string) error {
	return s.acceptCode(ctx, user, f, code)
}
func (s *Service) SetPause(pause func(context.Context, time.Duration) error) { s.pause = pause }
func (s *Service) HashSlots() chan struct{}                                  { return s.hasher.slots }
func (s *Service) SetCompare(compare func(password, hash string) (bool, error)) {
	s.hasher.compare = compare
}

func (h StoredSession) Values() map[string]any { return h.values }
