package byelection

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
)

func TestParticularsAndBirths_ArePrivateOnlyInTheLatestVersion(t *testing.T) {
	t.Parallel()
	for _, p := range []procedure.Procedure{election.Procedure(), Procedure()} {
		listed, err := p.Private()
		require.NoError(t, err)
		require.Contains(t, listed, "particulars", "the store encrypts what the catalogue calls private")
		require.True(t, elections.WithholdsBirths(p), "for code that does not know the version")

		latest := p.Versions().Latest()
		for version := procedure.StepsVersion(1); version <= latest; version++ {
			private, err := p.InVersion(version).Private()
			require.NoError(t, err)
			require.Equal(t, version == latest, private["particulars"] != nil, "%s %d", p.Kind, version)
			require.Equal(
				t,
				version == latest,
				elections.WithholdsBirths(p.InVersion(version)),
				"%s %d",
				p.Kind,
				version,
			)
		}
	}
}
