package purchase

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestNoticeVoidsTheEarlierResult(t *testing.T) {
	t.Parallel()
	form, err := json.Marshal(homeCare(t))
	require.NoError(t, err)
	at := day(t, "2026-10-23").Start()
	posted := func(what string) procedure.Event {
		return procedure.NewEvent(procedure.NoticePosted, at, procedure.SystemEngine, "", procedure.Posted{What: what})
	}
	signed := procedure.NewEvent(procedure.StageLeft, at, procedure.SystemEngine, "", procedure.Left{Stage: Signed, Answer: procedure.Submit})
	says := func(what string, before ...procedure.Event) string {
		text, err := intake{}.WriteNotice(procedure.Posted{What: what}, form, before)
		require.NoError(t, err)
		return text.Body.String()
	}
	first := posted("result-1")
	require.Contains(t, says("result-2", first), "2026年10月23日（周五）公告的采购结果作废。")
	require.Contains(t, says(NoticeVoid, first, signed), "2026年10月23日（周五）公告的采购结果作废，据此签订的合同已经撤销。")
	require.NotContains(t, says(NoticeVoid), "作废")
	require.NotContains(t, says("result-2"), "作废")
	require.NotContains(t, says("result-1", first), "作废", "the same notice again")
	require.NotContains(t, says("result-2", first, posted(NoticeVoid)), "作废", "the end of that round has said it")
}

func TestVoidNoticeGivesTheReason(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Offers[0].Void = true
	left := func(s procedure.Stage, a procedure.Answer) procedure.Event {
		return procedure.NewEvent(procedure.StageLeft, f.Start.Start(), procedure.SystemEngine, "", procedure.Left{Stage: s.Name, Answer: a})
	}
	ruled := func(asks procedure.Answer) procedure.Event {
		return procedure.NewEvent(procedure.ChildEnded, f.Start.Start(), procedure.SystemEngine, "", procedure.Child{Outcome: &procedure.Outcome{Asks: asks}})
	}
	opened, reported := left(Opening, procedure.Submit), left(Evaluation, procedure.Submit)
	for want, events := range map[string][]procedure.Event{
		"单一来源的异议成立":     {left(Objections, Hold)},
		"合格的供应商不足":      {opened, ruled(procedure.NoAnswer)},
		"有效的响应不足，有 2 家": {opened, reported},
		"质疑或者投诉成立":      {opened, ruled(Anew), left(Evaluation, procedure.NoAnswer)},
		"都不能成交":         {opened, reported, left(Signature, Declined)},
	} {
		require.Contains(t, f.voidReason(folded(t, events...)), want)
	}
}

func TestReducedItemIsNotCalledGood(t *testing.T) {
	t.Parallel()
	require.Equal(t, "送餐：减价接收，少做一半；助浴：合格（准时）", verdictText([]Checked{{"送餐", true, "减价接收，少做一半"}, {"助浴", true, "准时"}}))
}
