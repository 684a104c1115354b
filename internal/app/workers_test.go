package app

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

// hand is a worker that says what it does.
type hand struct {
	name  string
	said  *[]string
	fails error
}

func (h hand) Start() error { *h.said = append(*h.said, "start "+h.name); return h.fails }
func (h hand) Stop()        { *h.said = append(*h.said, "stop "+h.name) }

// Each time the workers are others; who comes last goes first, and where one cannot start none is left.
func TestCrew(t *testing.T) {
	t.Parallel()
	var said []string
	hired := 0
	var fails error
	c := &workers{
		create: func() []runner {
			hired++
			return []runner{hand{name: "cases", said: &said}, hand{name: "sweeps", said: &said, fails: fails}}
		},
	}
	require.NoError(t, c.Start())
	require.NoError(t, c.Start(), "they work already")
	c.Stop()
	c.Stop()
	require.Equal(t, []string{"start cases", "start sweeps", "stop sweeps", "stop cases"}, said)
	require.NoError(t, c.Start())
	require.Equal(t, 2, hired)
	c.Stop()

	said, fails = nil, errors.New("no engine")
	require.ErrorIs(t, c.Start(), fails)
	require.Equal(t, []string{"start cases", "start sweeps", "stop cases"}, said)
	require.NoError(t, (&workers{}).Start(), "a program without workers")
}
