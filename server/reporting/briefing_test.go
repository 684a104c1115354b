package reporting_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/reporting"
)

func TestTheBriefingsTemplateFitsItsPlaceholders(t *testing.T) {
	t.Parallel()
	documenttest.Check(t, reporting.BriefingKind())
}

func TestAStreetCountsACommunityWhoseNameBeginsWithItsOwn(t *testing.T) {
	t.Parallel()
	w := busyDistrict(t, 2)
	community := record.Unit{Code: "0209", Name: "望潮街道新桥社区", Level: procedure.Community}
	units, err := w.Store.Units(t.Context())
	require.NoError(t, err)
	street, _ := slicex.Find(units, func(u record.Unit) bool { return u.Code == "XW-02" })
	require.NoError(t, w.Store.SaveUnit(t.Context(), community.PlacedUnder(street)))

	by := procedure.Actor{User: "clerk", Unit: "XW-TJ", Role: procedure.DepartmentClerk}
	s := storetest.Begin("XW-ZR-2026-200", by, procedure.Started{
		Title:  "入户登记",
		Filing: procedure.Filing{Kind: "admission", Version: 1, District: "XW", Initiator: by},
	})
	s.Task(procedure.Holder{Unit: community.Code, Role: procedure.CommunityDirector}, 1)
	s.Task(storetest.StreetB, 1)
	w.AppendScript(s)

	late := func(path string) map[string]int {
		var v reporting.BriefingView
		shows(w, "office", path, &v)
		counts := map[string]int{v.Total.Name: v.Total.Late}
		for _, row := range v.Units {
			if row.Late > 0 {
				counts[row.Name] = row.Late
			}
		}
		return counts
	}
	require.Equal(t, map[string]int{"合计": 3, "望潮街道办事处": 3}, late("/briefing"))
	require.Equal(t, map[string]int{"合计": 3, "望潮街道办事处本级": 3, community.Name: 1}, late("/briefing?area=XW-02"))

	text := documenttest.TextOf(t, w.As("office").Do(http.MethodGet, "/briefing.docx?area=XW-02", nil).Body.Bytes())
	require.Contains(t, text, "当前超期 3 件")
	require.Contains(t, text, "望潮街道新桥社区、望潮街道办事处")
}

func TestABriefingIsOnlyOfTheReadersOwnUnits(t *testing.T) {
	t.Parallel()
	w := busyDistrict(t, 2)
	w.Hires("top", "示例-主要领导", "XW-02", "own.street.主要领导")

	var own, other reporting.BriefingView
	shows(w, "top", "/briefing", &own)
	shows(w, "head", "/briefing", &other)
	require.Equal(t, []any{"望潮街道办事处", 2}, []any{own.Name, own.Figures.Late})
	require.Equal(t, []any{"梧桐里街道办事处", 0}, []any{other.Name, other.Figures.Late})
	require.Nil(t, own.Figures.Percent, "no case has ended")

	for _, path := range []string{"/briefing?area=XW-02", "/briefing.docx?area=XW"} {
		require.Equal(t, http.StatusNotFound, w.As("head").Do(http.MethodGet, path, nil).Code, path)
	}
}
