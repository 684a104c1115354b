package purchase

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestThePageOfAPurchaseNamesOnlyAWinnerWhoIsAnnouncedAndStands(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	for _, row := range []struct {
		name   string
		log    caseLog
		winner string
	}{
		{"it names nobody while the first is only proposed", c.evaluated, ""},
		{"it names the winner once the result is public", c.awarded, "丙"},
		{"it names nobody after the winner has refused to sign", c.declined, ""},
		{"it names the second once he is announced", c.declined.award(2), "乙"},
	} {
		t.Run(row.name, func(t *testing.T) {
			unitName := func(code string) string { return code }
			source, err := Procedure().ReadMatterSource(encoded(t, row.log.form), unitName)
			require.NoError(t, err)
			source.Case, source.Entered = row.log.number, []string{Decided}

			matter, err := intakeOf(row.log).describeMatter(t.Context(), source)

			require.NoError(t, err)
			winner, _ := slicex.Find(matter.Facts, func(f procedure.MatterFact) bool {
				return f.Title == "成交供应商"
			})
			assert.Equal(t, row.winner, winner.Text)
		})
	}
}
