package reporting_test

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
)

func scores(w *servertest.World, login, query string) reporting.IndicatorsView {
	w.T.Helper()
	var v reporting.IndicatorsView
	shows(w, login, "/indicators"+query, &v)
	return v
}

func behind(w *servertest.World, login, indicator, query string) []indicators.Item {
	w.T.Helper()
	var page record.Page[indicators.Item]
	shows(w, login, "/indicators/items?indicator="+url.QueryEscape(indicator)+query, &page)
	return page.Items
}

func TestIndicators(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)
	require.NoError(t, world.Store.SaveUnit(t.Context(), record.Unit{
		Code:     "0102",
		Name:     "石榴巷社区",
		Level:    procedure.Community,
		Parent:   "XW-01",
		Path:     "/YT/XW/XW-01/0102/",
		District: "XW",
	}))
	world.Hires("city", "示例-市", "YT", procedure.Auditor)
	world.Pairs(1, "结对中", `{"name":"示例医院"}`)
	world.Pairs(2, "已解除", `{"name":"示例小学"}`)
	own := scores(world, "director", "")
	require.Equal(t, "0101", own.Unit)
	require.Equal(t, "2026-01", own.From)
	require.Equal(t, "2026-12", own.To)
	require.True(t, own.Default)
	require.False(t, own.MayChange)
	require.Equal(t, indicators.Score{
		Part:    1,
		Whole:   2,
		Counted: true,
		Percent: 50,
		Target:  3,
		Tenths:  26,
	}, own.Systems[0].Indicators[0].Score)
	require.Equal(t, indicators.Sum{Tenths: 26, Of: 8, Weight: 100, Without: 15}, own.Sum)
	require.Equal(t, 6, scores(world, "street", "").Systems[0].Indicators[0].Score.Target, "of two communities")
	require.Zero(t, scores(world, "street", "?from=2026-07&to=2026-08").Sum.Tenths)
	require.Equal(t, "XW", scores(world, "office", "").Unit)
	require.Equal(t, "HC", scores(world, "city", "").Unit)
	require.True(t, scores(world, "admin", "").MayChange)

	require.Len(t, behind(world, "director", "结对的驻区单位", ""), 2)
	for counts, want := range map[string]string{"yes": "示例医院", "no": "示例小学"} {
		items := behind(world, "director", "结对的驻区单位", "&counts="+counts)
		require.Len(t, items, 1)
		require.Equal(t, want, items[0].Title)
	}

	for _, path := range []string{"/indicators?", "/indicators/items?indicator=" + url.QueryEscape("结对的驻区单位") + "&"} {
		for login, unit := range map[string]string{
			"street2":  "0101",
			"director": "XW-01",
			"stranger": "XW",
			"city":     "YT",
			"admin":    "none",
		} {
			servertest.RefusedWith(t, world.As(login).Do(http.MethodGet, path+"unit="+unit, nil), 404, "unit.not_found")
		}
		for _, login := range []string{"street", "city"} {
			require.Equal(t, http.StatusOK, world.As(login).Do(http.MethodGet, path+"unit=0101", nil).Code)
		}
		servertest.RefusedWith(t, world.As("street").Do(http.MethodGet, path+"from=2026-09", nil), 422,
			"indicators.period")
	}
	servertest.RefusedWith(t, world.As("street").Do(http.MethodGet, "/indicators/items?indicator=x", nil), 404,
		"indicator.not_found")
}

func TestASourceThatTheDistrictHasNotBegunToUseHasNoData(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Kind.Kind = "xw-conference"
	counted := func(query string) []bool {
		lines := scores(w, "office", query).Systems[0].Indicators
		return []bool{lines[0].Score.Counted, lines[1].Score.Counted}
	}
	w.AppendScript(storetest.File(t, w.Store, "xw-conference", "HC", "HC", storetest.Now, `{}`))
	require.Equal(t, []bool{false, false}, counted(""), "another district's case does not count")
	require.Zero(t, scores(w, "office", "").Sum.Of)
	require.True(t, scores(w, "office", "").Systems[0].Indicators[0].Unused)

	w.Pairs(1, "已解除", `{"name":"示例小学"}`)
	require.Equal(t, []bool{true, false}, counted(""))
	w.AppendScript(storetest.File(t, w.Store, "xw-conference", "XW", "0101", storetest.Now, `{}`))
	require.Equal(t, []bool{true, true}, counted(""), "a case that has not ended shows that the procedure is in use")
	require.Equal(t, []bool{false, false}, counted("?from=2026-07&to=2026-08"), "before the first use")

	require.NoError(t, w.Store.SaveUnit(t.Context(), record.Unit{
		Code:     "0102",
		Name:     "石榴巷社区",
		Level:    procedure.Community,
		Parent:   "XW-01",
		Path:     "/YT/XW/XW-01/0102/",
		District: "XW",
		Disabled: true,
	}))
	require.Equal(t, []bool{true, true}, counted("?unit=0102"), "a community that did nothing scores 0")
}

func TestIndicatorsTellOfAnUnreadableCaseOfTheirPeriod(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Kind.Kind = "xw-conference"
	s := storetest.File(t, w.Store, w.Kind.Kind, "XW", "0101", storetest.Now, `{}`).Ends(procedure.Completed)
	w.AppendScript(s)
	require.Empty(t, scores(w, "director", "").Partial)

	require.NoError(t, w.Store.Suspect(t.Context(), []string{s.Number, servertest.SampleNumber}))
	require.Contains(t, scores(w, "director", "").Partial, "有 1 件办件的数据无法读取")
	require.Empty(t, scores(w, "director", "?from=2025-01&to=2025-12").Partial)
}

// A deputy does not oversee the delegator's unit.
func TestIndicatorsOfADeputy(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Delegates(servertest.Delegation("g1", "street", "street2"))
	require.Equal(t, http.StatusNotFound, w.As("street2").Do(http.MethodGet, "/indicators?unit=0101", nil).Code)
}

// The default scorecard counts a template once the district has published it.
func TestIndicatorsOfAProcedureThatIsNotThere(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	s := storetest.File(t, w.Store, "xw-conference", "XW", "0101", storetest.Now, `{}`).Ends(procedure.Completed)
	w.AppendScript(s)
	one := scores(w, "director", "").Systems[0].Indicators[1]
	require.True(t, one.Absent)
	require.Equal(t, 0, one.Score.Whole)
	require.False(t, one.Score.Counted)
	require.Empty(t, behind(w, "director", one.Title, ""))
	w.Kind.Kind = "xw-conference"
	one = scores(w, "director", "").Systems[0].Indicators[1]
	require.False(t, one.Absent)
	require.Equal(t, 1, one.Score.Part)
	require.Equal(t, s.Number, behind(w, "director", one.Title, "")[0].Case)
}

func TestIndicatorSheet(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("admin2", "示例-海", "HC", procedure.Admin)
	w.Pairs(1, "", `{"name":"示例医院"}`)
	const path = "/indicators/sheets/XW"
	var e reporting.IndicatorEditing
	shows(w, "admin", path, &e)
	require.Equal(t, e.Default, e.Sheet.Systems)
	require.Equal(t, storetest.Partners, e.Registers[0].Title)
	require.Len(t, e.Procedures[0].Stages, 1, "a stage without a choice has no share")
	scorecard := e.Sheet
	scorecard.Systems[0].Indicators[0].Source = indicators.Source{Way: indicators.Cases, Kind: "admission"}
	auditEntries := func() int { return w.Number("SELECT count(*) FROM deeds WHERE kind = 'indicators'") }

	servertest.RefusedWith(t, w.As("street").Do(http.MethodPut, path, scorecard), 403, "auth.forbidden")
	servertest.RefusedWith(t, w.As("admin2").Do(http.MethodPut, path, scorecard), 404, "unit.not_found")
	servertest.RefusedWith(t, w.As("admin2").Do(http.MethodGet, path, nil), 404, "unit.not_found")
	admin, key := w.As("admin"), servertest.NewKey()
	servertest.RefusedWith(
		t,
		admin.Do(http.MethodPut, "/indicators/sheets/XW-01", scorecard),
		404,
		"district.not_found",
	)
	servertest.RefusedWith(t, admin.Do(http.MethodPut, path, indicators.Scorecard{
		Systems: append(e.Default[:1:1], e.Default[0]),
	}), 422, indicators.CodeScorecard)
	require.True(t, scores(w, "director", "").Default)

	for range 2 {
		require.Equal(t, http.StatusNoContent, admin.Keyed(key, http.MethodPut, path, scorecard).Code)
	}
	require.Equal(t, 1, auditEntries())
	require.Contains(t, servertest.Ask[string](w, "SELECT changes FROM deeds WHERE kind = 'indicators'"),
		"「社区工作准入」办结的件数")
	v := scores(w, "director", "")
	require.False(t, v.Default)
	require.Equal(t, 1, v.Systems[0].Indicators[0].Score.Part)
	require.Contains(t, v.Systems[2].Indicators[2].From, "+ 已超期而尚无", "a saved sheet shows the formula too")
	require.True(t, scores(w, "stranger", "").Default, "another district")

	servertest.RefusedWith(t, admin.Do(http.MethodPut, path, indicators.Scorecard{Systems: e.Default}), 409,
		indicators.CodeMoved)
	scorecard.Version = 1
	require.Equal(t, http.StatusNoContent, admin.Do(http.MethodPut, path, scorecard).Code)
	require.Equal(t, 1, auditEntries(), "nothing has changed")
	require.Equal(t, http.StatusNoContent,
		admin.Do(http.MethodPut, path, indicators.Scorecard{Version: 1, Systems: e.Default}).Code)
	require.Equal(t, 2, auditEntries())

	for district, want := range map[string]int{"XW": 1, "HC": 0} {
		w.Kind.District = district
		var choices reporting.IndicatorEditing
		shows(w, "admin", path, &choices)
		require.Len(t, choices.Procedures, want, "what another district has published is no source here")
	}
}
