package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func localConsentRules(t *testing.T, choice int64) []ConsentRule {
	t.Helper()
	setting := Setting{Pack: "local.xw.consent", Key: ResidentShare, Value: choice, Document: "改造办法", Number: "3号"}
	pack, err := District{Settings: []Setting{setting}}.Load(setting.Pack)
	require.NoError(t, err)
	return pack.LocalConsentRules()
}

func TestEachLocalShareNeedsWhatItsWordsSay(t *testing.T) {
	t.Parallel()
	neededOf300 := map[string]int64{
		"过半数": 151, "60%以上": 180, "三分之二以上": 200, "70%以上": 210,
		"80%以上": 240, "85%以上": 255, "90%以上": 270, "95%以上": 285,
	}
	choices := load(t, "local.xw.consent").Figures[ResidentShare].Choices
	require.Len(t, choices, len(neededOf300)+1)

	for i, words := range choices[1:] {
		offered := localConsentRules(t, int64(i+1))
		ofAll, ofParticipants := offered[0], offered[1]
		require.Equal(t, "全体"+words+"同意", ofAll.Title)
		require.Equal(t, neededOf300[words], ofAll.Tests[0].Ratio.Least(300), words)
		require.Equal(t, Everybody, ofAll.Tests[0].Whole)
		require.True(t, ofParticipants.Tests[0].Quorum())
		require.Equal(t, consentTest(Heads, Participants, ofAll.Tests[0].Ratio), ofParticipants.Tests[1])
	}
}

func TestNoLocalShareIsOfferedByDefault(t *testing.T) {
	t.Parallel()
	require.Empty(t, load(t, "local.xw.consent").LocalConsentRules())
	require.Empty(t, localConsentRules(t, 0))
}

func TestALocalRuleStatesItsShareAndItsDocument(t *testing.T) {
	t.Parallel()
	rule := localConsentRules(t, 3)[0]
	notice, err := rule.Notice(ByHousehold)
	require.NoError(t, err)
	require.Contains(t, notice, "经清册全体三分之二以上同意后实施")
	require.Contains(t, notice, "同意的户数须不少于全体户数的2/3。")
	require.Equal(t, "改造办法（3号）", rule.Sources[0].Article)
}

func TestARuleFileFromBeforeTheLocalShareStillImports(t *testing.T) {
	t.Parallel()
	district, err := District{}.Import([]byte(`{"format": "gongzhi.rules/1",
		"versions": {"local.xw.consent": "2026-1"},
		"settings": [{"pack": "local.xw.consent", "key": "cool_off", "value": 60, "document": "办法", "number": "3号"}]}`))
	require.NoError(t, err)
	objections, err := district.Check()
	require.NoError(t, err)
	require.Empty(t, objections)
}
