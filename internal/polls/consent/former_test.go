package consent

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestAFormerNoticeIsRecognisedByItsTitle(t *testing.T) {
	t.Parallel()
	filed := procedure.Filing{Figures: figures(t), Facts: encode(t, Facts{LegalKind: Owners278})}
	read := func(title string) procedure.Posted {
		notice, err := intake{}.ReadFormerNotice(filed, procedure.Posted{Title: "外墙改造：" + title})
		require.NoError(t, err)
		return notice
	}

	for title, want := range map[string]struct {
		what string
		days int
	}{
		"清册公示": {NoticeRoll, 15}, "表决公告": {NoticeVote, 15}, "初步统计结果": {NoticeProvisional, 7},
		"表决结果公告": {NoticeResult, 30}, "居民会议决定公告": {NoticeMeeting, 30}, "决算公告": {NoticeAccounts, 30},
	} {
		notice := read(title)
		require.Equal(t, want.what, notice.What, title)
		require.Equal(t, &calendar.Period{N: want.days, Unit: calendar.Day}, notice.Least, title)
		require.NotEmpty(t, notice.Basis.Text, title)
	}

	require.Equal(t, procedure.Posted{Title: "外墙改造：施工进展公开"}, read("施工进展公开"))
	extended, err := intake{}.ReadFormerNotice(filed, procedure.Posted{Title: "延长表决期公告"})
	require.NoError(t, err)
	require.Equal(t, NoticeExtended, extended.What)
	filed.Figures = nil
	require.Nil(t, read("清册公示").Least, "the filing lacks the figure")
}

// Running cases compare these texts with the recorded ones, so not one character may change.
func TestFormerNoticesKeepTheirWording(t *testing.T) {
	t.Parallel()
	for kind, subjects := range map[string]string{Owners278: "单元、面积、业主或表决人", Resident: "户、居民或表决人"} {
		require.Equal(t, "清册已核定，现予公示。对"+subjects+"有异议的，请在公示期内向组织者提出，由组织者在表决前复核并答复。",
			Facts{LegalKind: kind}.BareRollNotice("", "").Text)
	}
	for more, change := range map[string]func(*Facts){
		"": func(*Facts) {},
		"参与不足规定比例的，表决期延长一次，共 1 日。":              func(f *Facts) { f.Extension = 1 },
		"本次表决在省平台进行，结果以该平台出具的为准。":               func(f *Facts) { f.Platform = "省平台" },
		"网上表决提交后不能更改。":                          func(f *Facts) { f.Revisable = false },
		"事项涉及全体居民，表决通过以后由居民会议或者居民代表会议决定。":       func(f *Facts) { f.Meeting = true },
		"表决票无法送达的，在小区内公告（业主大会和业主委员会指导规则第二十二条）。": func(f *Facts) { f.LegalKind = Owners278 },
	} {
		facts := goodFacts(t)
		facts.LegalKind, facts.Revisable = Resident, true
		change(&facts)
		rule, err := facts.Rule.Notice(facts.Options.Counting)
		require.NoError(t, err)
		notice, err := facts.UndatedVoteNotice("2026-11-17")
		require.NoError(t, err)
		require.Equal(t, "提议人：业委会或者物管会。表决问题：「是否同意？」。"+rule+more, notice.Text)
	}
}
