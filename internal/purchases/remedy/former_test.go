package remedy

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestOnlyAStoredLetterMayHaveTheFormerSwitches(t *testing.T) {
	t.Parallel()
	const letter = `{"purchase": "XW-CG-1", "by": "乙", "received": "2026-11-02", "about": "outcome", "points": "评分有误", `
	letters, now := ChallengeIntake(world{t: t}), time.Date(2026, 11, 3, 9, 0, 0, 0, calendar.Zone)
	who := procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "XW-01"}}

	for _, former := range []string{`"any_letter": true}`, `"holds": false}`} {
		stored := []byte(letter + former)
		_, err := letters.Check(t.Context(), stored, who, now)
		require.Equal(t, "form.malformed", procedure.AsError(err).Code, former)

		corrected, _, err := Challenges().WithValues(stored, []byte(`{"points": "得分有误"}`))
		require.NoError(t, err)
		correcting := procedure.Past{Case: "XW-ZY-1"}.Context(t.Context())
		check, err := letters.Check(correcting, corrected, who, now)
		require.NoError(t, err)
		require.Empty(t, check.Findings)

		filing, _, err := letters.File(correcting, corrected, who, now)
		require.NoError(t, err)
		require.Contains(t, string(filing.Facts), `"holds":true`, "a timely challenge holds its purchase")
	}
}
