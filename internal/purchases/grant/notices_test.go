package grant

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
)

func TestNoticeVoidsTheEarlierList(t *testing.T) {
	t.Parallel()
	for _, what := range []string{NoticeList, NoticeNobody} {
		for answer, want := range map[procedure.Answer]string{
			purchase.Hold:   "因异议成立，此前公示的拟资助名单作废。",
			procedure.Agree: "",
		} {
			left := procedure.NewEvent(procedure.StageLeft, time.Time{}, procedure.SystemEngine, "",
				procedure.Left{Stage: Objections.Name, Answer: answer})
			text, err := intake{}.WriteNotice(procedure.Posted{What: what}, []byte(`{}`), []procedure.Event{left})
			require.NoError(t, err)
			require.Equal(t, want, text.Body.String())
		}
	}
}

func noticeText(t *testing.T, notice procedure.Posted, f Form, before ...procedure.Event) string {
	t.Helper()
	raw, err := json.Marshal(f)
	require.NoError(t, err)
	pack := contextOf(t, "2026-08-05").Pack
	started := procedure.NewEvent(procedure.CaseStarted, time.Time{}, procedure.SystemEngine, "",
		procedure.Started{Filing: procedure.Filing{Case: "CT-1", Pack: PackID, Figures: pack.Values()}})
	text, err := intake{}.WriteNotice(notice, raw, append([]procedure.Event{started}, before...))
	require.NoError(t, err)
	return text.Body.String()
}

func TestCallSaysWhoMayApplyWhereAndHowItIsScored(t *testing.T) {
	t.Parallel()
	f := neighbours(t)
	f.Needs = append(f.Needs, Need{"0101", "青少年", "放学没人管"})
	c := contextOf(t, "2026-08-05")
	c.Served = []string{"东社区", "西社区"}
	f.Served, _ = Check(f, Notice.Name, c).Derived["served"].([]string)
	require.Len(t, f.needRows().Layout()[0].Rows, 3, "the needs are one table")

	call := procedure.Posted{What: NoticeCall}
	require.Contains(t, noticeText(t, call, f), "申报条件：在本区开展服务。")
	f.Social = true

	text := noticeText(t, call, f)
	for _, words := range []string{
		"1. 东社区 · 为老：", "2. 西社区 · 助残：", "3. 东社区 · 青少年：", "申报条件：仅限民政部门登记的社会组织。在本区", "预计资助 2 个项目", "资金来源：社区公益金",
		"评分表：需求 60 分，方案 40 分。", "低于 60 分的不予资助", " /gys/cg/CT-1 ", "征集编号：CT-1",
	} {
		require.Contains(t, text, words)
	}

	f.Served = nil // an earlier release took the answer
	require.Contains(t, noticeText(t, call, f), "2. 助残：")
	require.Contains(t, noticeText(t, procedure.Posted{What: NoticeChange}, f), "项目时间：2026年10月12日（周一）至 2027年10月11日")
}

func TestListStatesItsDisplayPeriod(t *testing.T) {
	t.Parallel()
	list := procedure.Posted{What: NoticeList, From: day(t, "2026-09-17").Start(), Until: "2026-09-24"}
	require.Contains(t, noticeText(t, list, neighbours(t)), "公示期：2026年9月17日（周四）至 2026年9月24日")
}

func TestSuccessionNamesWhoDeclined(t *testing.T) {
	t.Parallel()
	f := neighbours(t)
	f.Grants = []Grant{{Name: "乙", Fen: 50_000_00}, {Name: "甲", Fen: 60_000_00}, {Name: "丙"}}

	ended := func(key string, asks procedure.Answer) procedure.Event {
		return procedure.NewEvent(procedure.ChildEnded, time.Time{}, procedure.SystemEngine, "", procedure.Child{
			Key:     key,
			Outcome: &procedure.Outcome{Asks: asks},
		})
	}

	text := noticeText(t,
		procedure.Posted{What: NoticeNext + "-3"},
		f,
		ended("1", procedure.NoAnswer),
		ended("2", purchase.Next),
	)
	require.Contains(t, text, "放弃资助：第 2 名 甲《陪聊》\n递补：第 3 名 丙《义诊》，资助 40,000.00 元")
	require.NotContains(t, text, "乙")
}
