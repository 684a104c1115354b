package project

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheProposedTermFollowsTheSigningDay(t *testing.T) {
	t.Parallel()
	c := contextOf(t)
	c.Today = day(t, "2026-10-20")
	f := helping(t)
	f.From = c.Today // as it was proposed before the signing day was typed

	for signed, from := range map[string]string{"2026-10-09": "2026-10-12", "2026-10-15": "2026-10-15"} {
		f.SignedOn = day(t, signed)
		require.Equal(t, day(t, from), Check(f, Agreement.Name, c).Proposed["from"], signed)
	}
}

func TestAnAgreementWithATypedTermGetsTheOtherProposals(t *testing.T) {
	t.Parallel()
	f := Form{Fen: 50_000_00, From: day(t, "2026-11-01"), Until: day(t, "2026-11-21")}

	proposed := Check(f, Agreement.Name, contextOf(t)).Proposed
	require.Equal(t, day(t, "2026-11-11"), proposed["mid"])
	require.Equal(t, int64(10_000_00), proposed["rest"])
}
