package noticedoc

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/record"
)

func TestAPosterPrintsOnceWhatItsNoticesShare(t *testing.T) {
	t.Parallel()
	first := Listed{
		Notice: record.Notice{
			Title:  "救助公示",
			Text:   "拟救助丁一。",
			From:   time.Date(2026, 3, 2, 9, 0, 0, 0, calendar.Zone),
			Until:  "2026-03-09",
			Signed: "甲社区",
		},
	}
	second := first
	second.Text = "拟救助于二。"
	printed := func() string {
		list, err := ListOf([]Listed{first, second}, nil)
		require.NoError(t, err)
		return documenttest.TextOf(t, documenttest.Fill(t, ListKind(), nil, list).Word())
	}

	text := printed()
	for _, once := range []string{"救助公示名单", "2026年3月2日至2026年3月9日", "1 | 拟救助丁一。", "2 | 拟救助于二。", "向甲社区反映"} {
		require.Equal(t, 1, strings.Count(text, once), "%s in %s", once, text)
	}
	require.NotContains(t, text, "二维码")

	second.Title = "津贴公示"
	second.Until = "2026-03-10"
	second.Signed = "乙社区"
	second.Link = "https://example.org/bs"
	second.Corrections = []record.Notice{{Text: "应为于三。"}}
	text = printed()
	require.Contains(t, text, "救助公示\n拟救助丁一。\n公示期：2026年3月2日至2026年3月9日\n公示单位：甲社区")
	require.Contains(t, text, "津贴公示\n拟救助于二。\n更正：应为于三。\n公示期：2026年3月2日至2026年3月10日\n公示单位：乙社区")
	require.Contains(t, text, "甲社区\n乙社区")
	require.Contains(t, text, "序号 2")
	require.NotContains(t, text, "序号 1", "the first notice takes no objections")
}

func TestTheQuotedValuesAreTheColumnsOfAPoster(t *testing.T) {
	t.Parallel()
	units := record.Tree{"A": {Name: "东湖社区"}, "B": {Name: "东湖"}, "C": {Name: "东关街道"}}
	wording := Wording{
		Text: "拟给予{community}{name}救助 {sum}。如有异议，请在公示期内提出。",
		Quotes: map[string]Quote{
			"community": {Title: "社区", IsUnit: true},
			"name":      {Title: "姓名"},
			"sum":       {Title: "金额"},
		},
	}
	notice := func(middle, signed string) Listed {
		text := "拟给予" + middle + "。如有异议，请在公示期内提出。"
		return Listed{Notice: record.Notice{Title: "救助公示", Text: text, Signed: signed}, Wording: wording}
	}
	corrected := notice("东湖社区王三救助 3 元", "甲")
	corrected.Corrections = []record.Notice{{Text: "应为 4 元。"}}
	reworded := notice("东湖社区陈六补助 6 元", "甲")
	reworded.Wording.Text = strings.Replace(wording.Text, "救助", "补助", 1)

	list, err := ListOf([]Listed{
		notice("东关街道东湖社区丁*救助 1 元", "甲"),
		notice("东湖于二救助 2 元", "乙"),
		corrected,
		notice("西湖社区刘四救助 4 元", "甲"),
		notice("东湖社区救助 站救助 5 元", "甲"),
		reworded,
	}, units)
	require.NoError(t, err)

	text := documenttest.Text(t, ListKind(), list)
	for _, once := range []string{
		"拟给予〔社区〕〔姓名〕救助 〔金额〕。\n",
		"序号 | 社区 | 姓名 | 金额 | 公示单位\n1 | 东关街道东湖社区 | 丁* | 1 元 | 甲\n2 | 东湖 | 于二 | 2 元 | 乙\n",
		"3 | " + corrected.Text + "\n更正：应为 4 元。\n公示单位：甲\n4 | 拟给予西湖社区刘四",
		"5 | 拟给予东湖社区救助 站",
		"6 | " + reworded.Text,
	} {
		require.Equal(t, 1, strings.Count(text, once), "%s in %s", once, text)
	}
}
