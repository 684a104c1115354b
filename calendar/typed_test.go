package calendar_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestParseTyped(t *testing.T) {
	t.Parallel()
	for _, day := range []string{"1900-01-01", "1931-05-04", "2099-12-31"} {
		d, err := calendar.ParseTyped(day)
		require.NoError(t, err)
		require.Equal(t, day, d.String())
	}
	for _, day := range []string{"0001-01-01", "1899-12-31", "2100-01-01", "2926-10-26", "9999-12-31"} {
		_, err := calendar.ParseTyped(day)
		require.ErrorIs(t, err, &calendar.Error{Code: calendar.CodeRange}, day)
		var stored calendar.Date
		require.NoError(t, stored.UnmarshalText([]byte(day)), "what is stored still opens")
	}
	_, err := calendar.ParseTyped("2026-02-30")
	require.ErrorIs(t, err, &calendar.Error{Code: calendar.CodeDate})
}
