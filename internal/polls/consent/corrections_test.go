package consent

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// progressAt returns a case that has passed all the stages but the last, which it has entered.
func progressAt(stages ...procedure.Stage) (p procedure.Progress) {
	for i, s := range stages {
		p.Entries = append(p.Entries, procedure.StageEntry{Entered: procedure.Entered{Stage: s.Name}})
		if i < len(stages)-1 {
			p.Exits = append(p.Exits, procedure.StageExit{
				Left: procedure.Left{Stage: s.Name, Answer: s.Options[0].Answer},
			})
		}
	}
	return p
}

func TestWhenAFieldOfAVoteIsFinal(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		field string
		at    procedure.Progress
		why   string
	}{
		{"counting", progressAt(RollObjections), ""},
		{"counting", progressAt(RollObjections, Scheme), "清册已按原填报内容确定"},
		{"cost", progressAt(Scheme), ""},
		{"cost", progressAt(Scheme, Certify), "表决公告期已结束"},
		{"question", progressAt(Scheme, Count), "表决公告已发布"},
		{"title", progressAt(Scheme, Count), ""},
		{"vote_only", progressAt(Scheme, Permit), ""},
		{"vote_only", progressAt(Scheme, Permit, Works), "已登记开工"},
	} {
		why := ""
		for _, final := range slices.Backward(corrections().Finals) {
			if slices.Contains(final.Fields, c.field) && final.Once(c.at) {
				why = final.Why
			}
		}
		require.Equal(t, c.why, why, c.field)
	}
}

func TestThePathDependsOnTheLegalKindAfterTheAdviceOrForAnOwnersCommittee(t *testing.T) {
	t.Parallel()
	filed := progressAt(Advice)
	require.False(t, hasFollowedLegalKind(filed))
	require.True(t, hasFollowedLegalKind(progressAt(Advice, Roll)))
	filed.Pinned.Initiator.Role = procedure.OwnersCommittee
	require.True(t, hasFollowedLegalKind(filed))
}

func TestTheDraftOfANoticeHasWhatCanStillBeCorrected(t *testing.T) {
	t.Parallel()
	facts := Facts{Title: "外墙改造", Host: "听雨花园业主委员会", Proposer: ByStreet}
	for what, want := range map[string][2]string{
		NoticeRoll:        {"外墙改造：清册公示", facts.BareRollNotice("", "").Text},
		NoticeVote:        {"外墙改造：表决公告", "提议人：街道办事处、乡镇人民政府"},
		NoticeProgress:    {"外墙改造", ""},
		NoticeResult:      {"外墙改造：表决结果公告", ""},
		"of another kind": {"", ""},
	} {
		draft := facts.draftNotice(procedure.Posted{What: what})
		require.Equal(t, want[0], draft.Title, what)
		require.Equal(t, want[1]+"\n落款：听雨花园业主委员会", draft.Text, what)
	}
}

func TestACorrectedOrganiserIsQuotedWhereANoticeNamesIt(t *testing.T) {
	t.Parallel()
	was, is := Facts{Host: "听语花园业主委员会"}, Facts{Host: "听雨花园业主委员会"}
	provisional := was.ProvisionalResultNotice("通过", "2026-11-02")
	require.Contains(t, is.draftNotice(provisional).Text, "11月2日（周一） 24:00以前向听雨花园业主委员会提出")
	ruling := was.RulingNotice(Annul, "街道办事处", "")
	require.Equal(t, was.draftNotice(ruling), is.draftNotice(ruling), "the street signs it")
	require.Equal(t, ruling.Title, was.draftNotice(ruling).Title)
}

func TestACorrectedTitleIsQuotedWhereTheNoticeOfAnExtensionNamesTheMatter(t *testing.T) {
	t.Parallel()
	corrected := Facts{Title: "外墙改造"}
	named := procedure.Posted{What: NoticeExtended, Title: "外强改造：延长表决期公告"}
	require.Equal(t, "外墙改造：延长表决期公告", corrected.draftNotice(named).Title)
	former := procedure.Posted{What: NoticeExtended, Title: "延长表决期公告"}
	require.Empty(t, corrected.draftNotice(former).Title)
}
