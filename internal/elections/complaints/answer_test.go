package complaints

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAnswer_ExistsOnceDecidedAndIsPrivate(t *testing.T) {
	t.Parallel()
	kind := Answers()
	documenttest.Check(t, kind)
	c := document.Case{
		Case:  record.Case{State: procedure.Running},
		Form:  []byte(`{"by":"王五","received":"2026-11-23"}`),
		Tasks: []record.Task{{ID: "own"}, {ID: "advice", Added: "after"}},
		Events: []procedure.Event{
			{Type: procedure.TaskAnswered, Data: []byte(`{"task":"own"}`), Note: "计票当众进行"},
			{Type: procedure.TaskAnswered, Data: []byte(`{"task":"advice"}`), Note: "内部意见"},
		},
	}
	listed, err := kind.List(t.Context(), c)
	require.NoError(t, err)
	require.False(t, listed[0].Exists())

	decided := time.Date(2026, 12, 1, 10, 0, 0, 0, calendar.Zone)
	c.Events = append(c.Events, procedure.Event{
		Type: procedure.NoticePosted,
		At:   decided,
		Data: []byte(`{"what":"complaint_decided","title":"潮声社区选举：公告","text":"收到申诉。经调查，申诉不成立。","signed":"望潮街道办事处"}`),
	})
	listed, err = kind.List(t.Context(), c)
	require.NoError(t, err)
	require.Equal(t, decided, listed[0].At)
	data, err := listed[0].Data(t.Context())
	require.NoError(t, err)
	text := documenttest.Text(t, kind, data)
	for _, want := range []string{"王五：", "潮声社区选举", "2026年11月23日", "经调查，申诉不成立。", "计票当众进行", "望潮街道办事处"} {
		require.Contains(t, text, want)
	}
	require.NotContains(t, text, "内部意见")

	require.NoError(t, kind.MayRead(t.Context(), c))
	c.Hidden = []string{"by", "phone"}
	require.Error(t, kind.MayRead(t.Context(), c))
}
