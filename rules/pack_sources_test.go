package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestADefaultKeepsItsReleasedNameForPrograms(t *testing.T) {
	t.Parallel()
	pack := load(t, electionPack)
	source := pack.Figures["postponement"].Source

	require.Equal(t, "本平台设定", source.Article)
	require.Equal(t, "本平台设定", pack.Local.Cite("postponement"))

	require.Equal(t, "系统默认", source.Citation())
	require.Equal(t, "系统默认", pack.Local.Citation("postponement"))
}

func TestALocalDocumentIsCitedByItsOwnName(t *testing.T) {
	t.Parallel()
	pack := loadIn(t, District{Province: "四川"}, electionPack)

	require.Equal(t, "四川省城市居民委员会选举条例第二十六条", pack.Local.Citation("staff"))
}
