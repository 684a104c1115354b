package workflows

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestSupplement_LapsesAWeekAfterTheWarning(t *testing.T) {
	for requested, want := range map[string][2]string{
		"2026-09-08 10:00": {"2026-12-13 09:00", "2026-12-21 00:00"},
		"2026-12-22 10:00": {"2026-12-23 09:00", "2026-12-31 00:00"}, // after the matter's last day
	} {
		t.Run(requested, func(t *testing.T) {
			c := trialHarness(t)
			c.say(requested, "formal-review", office, procedure.Supplement, "")

			require.Equal(t, procedure.Lapsed, c.play(Admission, e6()).State)
			require.Equal(t, want, [2]string{when(c.of(procedure.CaseCopied)[0]), when(c.events[len(c.events)-1])})
		})
	}
}

func TestSupplement_DoesNotLapseOnceItIsGiven(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-08 10:00", "formal-review", office, procedure.Supplement, "")
	c.say("2026-12-20 10:00", "correction", clerk, procedure.Submit, "")
	c.say("2026-12-28 10:00", "formal-review", office, procedure.Refuse, "")

	require.Equal(t, procedure.Refused, c.play(Admission, e6()).State)
}
