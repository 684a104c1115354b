package refusal

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

var today = calendar.Date{Year: 2026, Month: 9, Day: 7}

func sampleItems() []rules.Item {
	return []rules.Item{
		{No: "1", Kind: rules.Assist, Title: "协助做好防汛防台和群众转移"},
		{No: "2", Kind: rules.Assist, Title: "协助最低生活保障申请的入户调查"},
		{No: "3", Kind: rules.Negative, Title: "下达APP下载、公众号关注指标"},
		{No: "4", Kind: rules.Negative, Title: "招商引资", Keywords: []string{"招商"}},
	}
}

func TestAReceiptStatesTheChosenGround(t *testing.T) {
	t.Parallel()
	const invitation = "可以申请社区工作准入"
	for _, c := range []struct {
		matter  string
		reason  Reason
		items   []rules.Item
		ground  string
		invites bool
	}{
		{"协助招商", "", sampleItems(), "属于负面清单「招商引资」", false},
		{"协助招商", OffList, sampleItems(), OffList.Text(), false},
		{"协助招商", Unfunded, sampleItems(), Unfunded.Text(), false},
		{"每户推广医保公众号", Negative, sampleItems(), "属于负面清单", false},
		{"每户推广医保公众号", OffList, sampleItems(), OffList.Text(), false},
		{"抄写水表", "", sampleItems(), OffList.Text(), true},
		{"抄写水表", Negative, sampleItems(), "属于负面清单", false},
		{"抄写水表", Unfunded, sampleItems(), Unfunded.Text(), false},
		{"协助做好防汛防台和群众转移", OffList, sampleItems(), OffList.Text(), false},
		{"抄写水表", "", nil, OffList.Text(), true},
		{"抄写水表", Negative, nil, "属于负面清单", false},
	} {
		f := Form{Matter: c.matter, Department: "XW-SWJ", Reason: c.reason}
		isBlock := func(f procedure.Finding) bool { return f.Level == procedure.Block }
		require.False(t, slices.ContainsFunc(Check(f, today, []string{"XW-SWJ"}, c.items), isBlock), c)

		text := Receipt(f.Normalized(c.items, today), c.items, "槐荫社区", "区商务局", today)
		require.Contains(t, text, "本社区认为该工作"+c.ground+"，予以拒绝")
		if c.invites {
			require.Contains(t, text, invitation)
		} else {
			require.NotContains(t, text, invitation)
		}
	}
}

func TestTheCheckNamesWhatTheListsSay(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		matter     string
		reason     Reason
		code, says string
	}{
		{"汛期转移低洼地带群众", OffList, "refusal.list", "协助清单「协助做好防汛防台和群众转移」"},
		{"低保入户核查", "", "refusal.list", "协助清单「协助最低生活保障申请的入户调查」"},
		{"每户推广医保公众号", Negative, "refusal.near_negative", "负面清单「下达APP下载、公众号关注指标」"},
		{"让居民下载反诈APP", OffList, "refusal.near_negative", "可选择「属于负面清单」"},
		{"协助做好防汛防台和群众转移", OffList, "refusal.listed", "准入办可以撤销"},
		{"抄写水表", Negative, "refusal.not_found", "回执不引用具体事项"},
	} {
		f := Form{Matter: c.matter, Department: "XW-SWJ", Reason: c.reason}
		found := Check(f, today, []string{"XW-SWJ"}, sampleItems())
		require.Len(t, found, 1, c.matter)
		require.Equal(t, "warn "+c.code, fmt.Sprint(found[0].Level, " ", found[0].Code))
		require.Contains(t, found[0].Message, c.says)
	}
}

func TestNoGroundIsProposedForListedWork(t *testing.T) {
	t.Parallel()
	f := Form{Matter: "协助做好防汛防台和群众转移", Department: "XW-SWJ"}
	require.Equal(t, "refusal.reason", Check(f, today, []string{"XW-SWJ"}, sampleItems())[0].Code)
}
