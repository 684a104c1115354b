package calendar

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestTheEndOfTheLastDayCanBeEncoded(t *testing.T) {
	t.Parallel()
	last := Date{Year: 9999, Month: time.December, Day: 31}
	_, err := last.End().MarshalJSON()
	require.NoError(t, err)
	require.Equal(t, last.Start(), last.AddDays(-1).End(), "every other day ends at 24:00")
}
