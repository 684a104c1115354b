package config

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
)

func TestPeriods(t *testing.T) {
	t.Parallel()
	c, err := Load(func(string) string { return "" })
	require.NoError(t, err)
	p, err := c.Periods()
	require.NoError(t, err)
	require.Equal(t, personal.Periods{Phones: 365, Names: 2190, Private: 1095}, p)
	p, err = Config{PhoneDays: "30", RollDays: "0"}.Periods()
	require.NoError(t, err)
	require.Equal(t, personal.Periods{Phones: 30}, p)
	for _, wrong := range []string{"6", "364", "-1", "六年", "36501"} {
		require.ErrorContains(t, Config{RollDays: wrong}.Check(true, true), "GONGZHI_ROLL_DAYS", wrong)
	}
}
