package ballot_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
	"gongzhi/verify"
)

func TestAVoteUnderADistrictsShareIsRecounted(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load("local.xw.consent")
	require.NoError(t, err)
	twoThirds := pack.WithValues(map[string]int64{rules.ResidentShare: 3}).LocalConsentRules()[0]

	for yes, want := range map[int]rules.Outcome{8: rules.Passed, 7: rules.Rejected} {
		s := vote(t, 12)
		s.poll.LegalKind, s.poll.Rule = ballot.Resident, twoThirds
		for i := range yes {
			s.cast(i, ballot.Yes)
		}
		s.count(t, checkpointer(s))
		var file bytes.Buffer
		require.NoError(t, ballot.Export(t.Context(), &file, s, secret, number))

		report, err := verify.Known{Key: verifierKey(t)}.Verify(&file)
		require.NoError(t, err)
		for _, c := range report.Checks {
			require.NotEqual(t, verify.Failed, c.State, "%s: %s", c.Code, c.Detail)
		}
		require.Equal(t, string(want), report.Outcome)
		require.Equal(t, "全体三分之二以上同意", report.Rule)
	}
}
