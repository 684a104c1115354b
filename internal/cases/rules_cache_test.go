package cases

import (
	"errors"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestPinnedRulesAreReadOncePerCase(t *testing.T) {
	t.Parallel()
	var c pinnedCache
	reads := 0
	days := func(kase record.Case, filedWith int64) int64 {
		f, err := c.get(kase, func() (procedure.Filing, error) {
			reads++
			return procedure.Filing{
				Case:    kase.Number,
				Pack:    "admission",
				Figures: map[string]int64{"days": filedWith},
			}, nil
		})
		require.NoError(t, err)
		return f.Figures["days"]
	}
	first := record.Case{Number: "1"}
	second := record.Case{Number: "2"}
	refiled := record.Case{Number: "1", StartedAt: time.Unix(1, 0)}
	lost := errors.New("lost")
	_, err := c.get(first, func() (procedure.Filing, error) { return procedure.Filing{}, lost })
	require.ErrorIs(t, err, lost)
	require.Equal(t, []int64{3, 5, 3, 5, 3}, []int64{
		days(first, 3), days(second, 5), days(first, 0), days(second, 0), days(refiled, 3),
	})
	require.Equal(t, 3, reads)
	require.Len(t, c.distinct, 2)

	for i := range int64(3 * maxPinnedRules) {
		require.Equal(t, i, days(record.Case{Number: "x" + strconv.FormatInt(i, 10)}, i))
		require.LessOrEqual(t, len(c.distinct), maxPinnedRules)
	}
}
