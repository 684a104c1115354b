package ballot

import (
	"context"
	"io"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// numbered is a roll of the lines 1 … n, which cannot be read beyond a line.
type numbered struct {
	Reader
	n, readable int
}

func (r numbered) RollLines(_ context.Context, _ string, _ int, after string, limit int) (lines []Line, _ error) {
	last, _ := strconv.Atoi(after)
	if last > r.readable {
		return nil, io.ErrUnexpectedEOF
	}
	for i := last + 1; i <= min(r.n, last+limit); i++ {
		lines = append(lines, Line{Code: strconv.Itoa(i)})
	}
	return lines, nil
}

func TestRollLines_EachOnceOrAnError(t *testing.T) {
	t.Parallel()
	read := func(r numbered) (n int, _ error) {
		for l, err := range iterateRollLines(t.Context(), r, "A", 1) {
			if err != nil {
				return n, err
			}
			n++
			require.Equal(t, strconv.Itoa(n), l.Code)
		}
		return n, nil
	}

	for _, n := range []int{0, 1, pageSize - 1, pageSize, pageSize + 1, 3 * pageSize} {
		got, err := read(numbered{n: n, readable: n})
		require.NoError(t, err)
		require.Equal(t, n, got)
	}

	got, err := read(numbered{n: 3 * pageSize, readable: pageSize})
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
	require.Equal(t, 2*pageSize, got)
}
