package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestNobodyOfTheCommunityAuditsOrReviewsIt(t *testing.T) {
	t.Parallel()
	parties := Form{Community: "0101"}.Parties()
	recused := func(s procedure.Stage, units ...string) bool {
		return procedure.NewRecusal(procedure.Actor{Unit: "01"}, false, s.Excludes, parties).
			Reason(procedure.Person{User: "wu", Units: units}, "01") != ""
	}
	for _, s := range []procedure.Stage{Audit, Vetting, Revetting, Review, Bar} {
		require.True(t, recused(s, "01", "0101"), s.Name)
		require.False(t, recused(s, "01", "0102"), s.Name)
	}
	require.False(t, recused(Nomination, "0101"))
}
