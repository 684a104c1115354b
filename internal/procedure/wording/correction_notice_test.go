package wording

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestListDifferences(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ before, after, want string }{
		"a changed sentence": {"标题\n甲得 7 票。乙得 9 票。", "标题\n甲得 70 票。乙得 9 票。", "原为：甲得 7 票\n现为：甲得 70 票"},
		"an added one":       {"甲。", "甲。乙。", "原为：（无此项）\n现为：乙"},
		"a removed one":      {"甲。甲。乙。", "甲。乙。", "原为：甲\n现为：（删去）"},
	} {
		require.Equal(t, c.want+"\n其余内容不变。", ListDifferences(c.before, c.after).String(), name)
	}
}

// FuzzListDifferences: every sentence that is new is in the list.
func FuzzListDifferences(f *testing.F) {
	f.Add("甲。乙。", "甲。丙。丁")
	f.Add("", "甲\n乙")
	f.Fuzz(func(t *testing.T, before, after string) {
		list := ListDifferences(before, after).String()
		for _, sentence := range splitSentences(after) {
			if !strings.Contains(before, sentence) {
				require.Contains(t, list, sentence)
			}
		}
	})
}

func TestCorrectionNoticeHasTheReadersOfItsNoticeAndNoPeriod(t *testing.T) {
	t.Parallel()
	from := time.Date(2026, 11, 2, 9, 0, 0, 0, calendar.Zone)
	got := CorrectionNotice(procedure.Posted{
		Notice:     "N.n3",
		Title:      "名单",
		From:       from,
		Local:      true,
		Signed:     "街道",
		Until:      "2026-11-09",
		Objections: "2026-11-09",
	})
	require.Equal(t, procedure.Posted{
		What:     procedure.NoticeOfCorrection,
		Corrects: "N.n3",
		Title:    "更正公告：名单",
		Text:     "2026年11月2日发布的《名单》，现作如下修改。",
		Local:    true,
		Signed:   "街道",
	}, got)
}
