package consent

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

// coolOffFindings checks a form after a vote on the scheme of good(), whose 90 days end on 18 November.
func coolOffFindings(t *testing.T, form Form, today string) []string {
	t.Helper()
	rejected := polls.FailedVote{
		Number:  "BJ-1",
		Title:   good().Scheme(),
		Content: good().Question + "改建车棚18万元",
		Ended:   day("2026-08-20").Start(),
	}
	in := Intake(community{failed: []polls.FailedVote{rejected}})
	check, err := in.Check(t.Context(), encode(t, form), filerIn(procedure.CommunityDirector), day(today).Start())
	require.NoError(t, err)
	return findingsOf(codeCoolOff, check.Findings)
}

func TestARejectedSchemeIsOnlyWarnedOfDuringTheAdvisedInterval(t *testing.T) {
	t.Parallel()
	const text = "同一方案在 BJ-1 中未通过，建议先协商修改，或自2026年11月19日（周四）起再次表决。"
	require.Equal(t, []string{finding(procedure.Warn, "title", text)}, coolOffFindings(t, good(), "2026-11-18"))
	require.Empty(t, coolOffFindings(t, good(), "2026-11-19"))

	other := good()
	other.Title = "车库照明"
	require.Empty(t, coolOffFindings(t, other, "2026-11-18"))
}

func TestTheCheckFailsIfTheRejectedVotesCannotBeRead(t *testing.T) {
	t.Parallel()
	reads := community{broken: errors.New("the store is down")}
	_, err := Intake(reads).Check(t.Context(), encode(t, good()), procedure.Filer{}, day("2026-11-18").Start())
	require.ErrorIs(t, err, reads.broken)
}

func TestASchemeIsRecognisedAlsoIfItWasStoredWithItsEstateTwice(t *testing.T) {
	t.Parallel()
	f := good()
	f.Title = f.Estate + "增设充电桩"
	require.Equal(t, f.Title, f.Scheme(), "the estate is named once")
	require.True(t, f.repeats(Earlier{Scheme: f.Title}))
	require.True(t, f.repeats(Earlier{Scheme: f.Estate + "：" + f.Title}))
}

func TestAChangedSchemeMayKeepItsTitle(t *testing.T) {
	t.Parallel()
	for content, isWarned := range map[[2]string]bool{
		{"改建车棚", "9万元"}: false, {"修补车棚", "18万元"}: false, {"改建车棚", "18 万元"}: true, {"", ""}: true,
	} {
		form := good()
		form.Effect, form.Cost = content[0], content[1]
		require.Equal(t, isWarned, len(coolOffFindings(t, form, "2026-11-18")) > 0, content)
	}
}

func TestOtherCandidatesInTheQuestionReviseAScheme(t *testing.T) {
	t.Parallel()
	form := Form{Question: "是否选甲为委员？", Effect: "成立业委会"}
	require.False(t, form.revises(Earlier{Content: "是否选甲为委员？成立业委会"}))
	require.True(t, form.revises(Earlier{Content: "是否选乙为委员？成立业委会"}))
}
