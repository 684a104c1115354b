package refusal

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestParseJoinsTheLinesOfTheMatter(t *testing.T) {
	t.Parallel()
	f, err := Parse([]byte(`{"matter": "上门推销\n每周报数\n"}`))
	require.NoError(t, err)
	require.Equal(t, "上门推销 每周报数", f.Matter)
}

func TestADayWithAMistypedYearIsBlocked(t *testing.T) {
	t.Parallel()
	for years, want := range map[int]int{2: 0, 10: 1} {
		f := Form{Matter: "抄写水表", Department: "XW-SWJ", Demanded: today.AddDays(-365 * years).String()}
		found := Check(f, today, []string{"XW-SWJ"}, sampleItems())
		blocks := slicex.Filter(found, func(f procedure.Finding) bool { return f.Level == procedure.Block })
		require.Len(t, blocks, want, years)
	}
}
