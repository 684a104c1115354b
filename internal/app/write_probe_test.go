package app

import (
	"database/sql/driver"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOneLostProbeIsNotReadOnly(t *testing.T) {
	t.Parallel()
	var p writeProbe
	for i, step := range []struct {
		err      error
		readOnly bool
	}{
		{driver.ErrBadConn, false},
		{nil, false},
		{driver.ErrBadConn, false},
		{driver.ErrBadConn, true},
		{nil, false},
		{syscall.ENOSPC, true},
	} {
		p.note(step.err)
		require.Equal(t, step.readOnly, p.isReadOnly(), "step %d", i)
	}
}
