package casetests

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// While nobody has a task, the list says what a case waits for, with the figure that its page shows.
func TestAnIdleCaseNamesItsWait(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	number := w.FileCase(servertest.SampleCase())
	until := w.Now.AddDate(0, 0, 7)
	w.Record(
		number,
		procedure.WaitOpened,
		procedure.Waiting{Wait: "opinions", For: "询异届满", AwaitedParty: "时间", Until: &until},
	)
	row := func() caselist.CaseRow {
		page := servertest.Read[record.Page[caselist.CaseRow]](t, w.As("office").Do(http.MethodGet, "/cases", nil))
		i := slices.IndexFunc(page.Items, func(c caselist.CaseRow) bool { return c.Number == number })
		require.GreaterOrEqual(t, i, 0)
		return page.Items[i]
	}
	got := row()
	require.Equal(t, "询异届满", got.NextWho)
	detail := servertest.Read[cases.CaseDetail](t, w.As("office").Do(http.MethodGet, "/cases/"+number, nil))
	require.Equal(t, detail.Waits[0].Left, got.Left)
	require.NotNil(t, got.Left)

	w.Record(number, procedure.WaitClosed, procedure.Waiting{Wait: "opinions"})
	w.Record(number, procedure.WaitOpened, procedure.Waiting{Wait: "vote", For: "投票", AwaitedParty: "业主、居民"})
	got = row()
	require.Equal(t, "业主、居民", got.NextWho)
	require.Equal(t, "投票", got.NextTitle)
	require.Nil(t, got.Left)
}
