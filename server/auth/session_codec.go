package auth

import (
	"maps"
	"sync"
	"time"

	"github.com/alexedwards/scs/v2"
)

// sessionCodec is the gob codec with a cache of decoded sessions: gob compiles its types on every call, which costs
// more than reading the row. Every request still reads its session from the database.
type sessionCodec struct {
	scs.GobCodec

	mu    sync.Mutex
	known map[string]decodedSession // by what is stored
}

type decodedSession struct {
	deadline time.Time
	values   map[string]any // texts and numbers, which nobody can change in place
}

// maxKnownSessions limits the cache, which is emptied when full.
const maxKnownSessions = 2_000

// Decode returns the deadline and a copy of the values of a stored session, from the cache if possible.
func (c *sessionCodec) Decode(stored []byte) (_ time.Time, _ map[string]any, err error) {
	c.mu.Lock()
	s, known := c.known[string(stored)]
	c.mu.Unlock()

	if !known {
		if s.deadline, s.values, err = c.GobCodec.Decode(stored); err != nil {
			return time.Time{}, nil, err
		}
		c.mu.Lock()
		if c.known == nil || len(c.known) == maxKnownSessions {
			c.known = map[string]decodedSession{}
		}
		c.known[string(stored)] = s
		c.mu.Unlock()
	}

	return s.deadline, maps.Clone(s.values), nil
}
