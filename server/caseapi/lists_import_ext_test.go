package caseapi_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

func TestAListIsBrought(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.AddSampleLists()
	office := w.As("office")
	table := []byte("事项,类别,社区做什么\n下载率指标,负面,拒绝\n")

	r := office.Roll("/lists/XW/check", "清单.csv", table, nil)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	report := servertest.Read[caseapi.ListReport](t, r)
	require.Equal(t, "2026.3", report.Base)
	require.Len(t, report.Changes, 3, "one is new, two are taken off")
	require.Equal(t, 2, w.Rows("list_versions"), "a check stores nothing")

	servertest.RefusedWith(t, office.Roll("/lists/XW/versions", "清单.csv", table, map[string]string{"base": "2026.3"}),
		422, "list.accept")
	servertest.RefusedWith(t, office.Roll("/lists/XW/versions", "清单.csv", table, map[string]string{
		"accept": "true",
		"base":   "2026.2",
	}), 409, "list.moved")
	servertest.RefusedWith(t,
		office.Roll("/lists/XW/versions", "清单.csv", []byte("事项,类别\n甲,职责/协助\n"),
			map[string]string{"accept": "true", "base": "2026.3"}),
		422,
		"list.bad_lines",
	)
	servertest.RefusedWith(t, office.Roll("/lists/LH/check", "清单.csv", table, nil), 403, "list.district")
	require.Equal(t, 2, w.Rows("list_versions"))

	r = office.Roll("/lists/XW/versions", "清单.csv", table, map[string]string{"accept": "true", "base": "2026.3"})
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	require.Equal(t, 3, w.Rows("list_versions"))
	require.NotEmpty(t, w.ListOf("").By)
	require.Equal(t, []string{"下载率"}, w.ListOf("").Items[0].Keywords)
}

func TestWithoutAListThereIsNoAnswer(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	p := servertest.RefusedWith(t, w.As("street").Do(http.MethodGet, "/lists/XW/search?q=x", nil), 404,
		"list.not_found")
	require.Contains(t, p.Detail, "本区暂无清单")
	w.AddList("2026.1")
	servertest.RefusedWith(t, w.As("street").Do(http.MethodGet, "/lists/XW/search?q=x", nil), 404, "list.not_found")
}
