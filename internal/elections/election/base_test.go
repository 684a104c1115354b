package election

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func byRepresentatives(voters int64, names string) edit {
	return func(f *Form) {
		f.Mode = rules.ResidentReps
		f.Voters = voters
		f.Representatives = list(names)
	}
}

func TestRoll_ListedRepresentativesAreTheVoters(t *testing.T) {
	t.Parallel()
	c := newCase(t)
	assert.EqualValues(t, 2, c.check(Roll, byRepresentatives(600, "代甲 代乙")).Derived["voters"])
	assert.EqualValues(t, 2, c.check(Roll, byRepresentatives(40, "代甲 代乙")).Derived["voters"])

	c.importRoll("")
	assert.EqualValues(t, 7, c.check(Roll, byRepresentatives(8, but("委戊"))).Derived["voters"])
	c.expect(Roll, byRepresentatives(8, "主甲 代乙"), "warn election.representatives representatives 居民代表代乙不在选民名单上")
	c.expect(Roll, byRepresentatives(8, ""), "block election.voters representatives 请列出居民代表")
	c.expect(Roll, byRepresentatives(8, "一 二 三 四 五 六 七 八 九"),
		"block election.voters representatives 导入的名单只有 8 人")
}

func TestCorrectRoll_PutsRightAnElectionThatCountsAllResidents(t *testing.T) {
	t.Parallel()
	c := newCase(t).submit(Roll, func(f *Form) { f.Voters = 600 })
	c.form = c.edited(byRepresentatives(600, "主甲 主乙"))
	assert.EqualValues(t, 2, c.check(CorrectRoll, nil).Derived["voters"])

	c.importRoll("")
	assert.EqualValues(t, 2, c.check(CorrectRoll, byRepresentatives(8, "主甲 主乙")).Derived["voters"])
}

func relisting(names string) edit { return func(f *Form) { f.Representatives = list(names) } }

func TestCorrectRoll_FewerRepresentativesNeedAReasonAndAreDoubted(t *testing.T) {
	t.Parallel()
	const doubt = "doubt election.voters representatives 由已公布的 3 人减为 1 位"
	c := newCase(t).importRoll("").submit(Roll, byRepresentatives(8, "主甲 主乙 副甲"))
	c.expect(CorrectRoll, relisting("主甲"), "block form.required roll_note 人数变动原因", doubt)
	c.expect(CorrectRoll, relisting("主甲 主乙 副乙"))

	explained := both(relisting("主甲"), func(f *Form) { f.RollNote = "两人迁出" })
	c.expect(CorrectRoll, explained, doubt)
	c.submit(CorrectRoll, explained).expectNotice(NoticeRollChanged, "两人迁出")
}

func TestCorrection_OfFewerRepresentativesIsConfirmedByTheStreet(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("").submit(Roll, byRepresentatives(8, "主甲 主乙 副甲"))
	history, err := elections.Fold(c.events)
	require.NoError(t, err)
	isConfirmed := func(change edit) bool {
		p := procedure.Progress{History: history.History, Form: c.form, Corrected: c.edited(change)}
		return slices.ContainsFunc(Intake(c).Corrections.Consequences, func(q procedure.Consequence) bool {
			return slices.Contains(q.Fields, "representatives") && q.Once(p) && q.Confirmer.Role == street.Role
		})
	}
	assert.True(t, isConfirmed(relisting("主甲")))
	assert.False(t, isConfirmed(relisting("主甲 主乙 副乙")))
}

func TestCorrectRoll_OnlyAnAnswerWithTheListLowersAPublishedNumber(t *testing.T) {
	t.Parallel()
	for _, version := range []procedure.StepsVersion{1, versions.Latest()} {
		c := fileCase(t, version, nil).importRoll("").enrol()
		c.record(Objections, procedure.Publish, c.edited(byRepresentatives(8, but("委戊"))))

		assert.EqualValues(t, 8, c.submit(CorrectRoll, relisting("")).stored().Voters, version)
		c.submit(CorrectRoll, func(f *Form) { f.RollNote = "一人不是代表" })
		assert.EqualValues(t, 7, c.stored().Voters, version)
	}
}

func TestCorrectRoll_FromTheRollsPageKeepsTheListedBase(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("").submit(Roll, byRepresentatives(8, "主甲 主乙")).strike("委戊")
	assert.EqualValues(t, 2, c.submit(CorrectRoll, relisting("")).stored().Voters)
}

func TestCorrectRoll_OnPaperOnlyTheListChangesTheBase(t *testing.T) {
	t.Parallel()
	c := newCase(t).submit(Roll, byRepresentatives(2, "代甲 代乙"))
	striking := func(f *Form) { f.StruckVoters = []StruckVoter{{Name: "代乙", Ground: "moved"}} }
	c.expect(CorrectRoll, striking, "block election.struck representatives 代乙已除名",
		"warn election.representatives representatives 仍为列出的 2 位")
	assert.EqualValues(t, 2, c.submit(CorrectRoll, func(f *Form) { f.AddedVoters = list("李新 王新") }).stored().Voters)
	assert.EqualValues(t, 3, c.submit(CorrectRoll, relisting("代甲 代乙 李新")).stored().Voters)
}

func TestRepeat_CountsTheListAndSaysSo(t *testing.T) {
	t.Parallel()
	void := newCase(t).listed().elect(nil)
	void.form = void.edited(byRepresentatives(600, "代甲 代乙"))
	c := void.annul(elections.FromVote)
	f := Form{Community: "0101", Repeats: rulingNumber, Day: day(t, "2026-12-13")}.InTodaysSteps()
	ruling, err := f.FindRepeatedRuling(t.Context(), c)
	require.NoError(t, err)

	require.NoError(t, f.CopyFromVoidElection(t.Context(), c, *ruling))
	found, err := f.CheckRepeat(t.Context(), c, c.streetFiler(), c.now)

	require.NoError(t, err)
	assert.Equal(t, elections.Base{Mode: rules.ResidentReps, Voters: 2, Representatives: list("代甲 代乙")}, f.base())
	assertFindings(t, found, "warn election.representatives day 原选举按 600 人计算")
}

func TestRoll_EachRepresentativeIsOnePerson(t *testing.T) {
	t.Parallel()
	const repeated = "block election.name representatives 重复"
	const ambiguous = "block election.namesake representatives 2 位王芳"
	c := newCase(t)
	c.expect(Roll, byRepresentatives(2, "王芳 王芳"), "warn election.no_roll voters 尚未导入", repeated)

	c.importRoll("王芳 王芳")
	c.expect(Roll, byRepresentatives(10, "主甲 主甲（3）"), repeated)
	c.expect(Roll, byRepresentatives(10, "主甲 王芳"), ambiguous)
	c.expect(Roll, byRepresentatives(10, "王芳 王芳"), ambiguous)
	c.expect(Roll, byRepresentatives(10, "主甲 王芳（2）"))
	c.expect(Roll, byRepresentatives(10, "主甲（党员） 王芳（2）"), "block election.namesake representatives 备注")
}
