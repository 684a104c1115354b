package admin_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

// loneStreet adds the street DG without a district, its community and its administrator dg.admin.
func loneStreet(t *testing.T, w *servertest.World) {
	t.Helper()
	street, err := admin.Place(admin.NewUnit{Code: "DG", Name: "东关街道", Level: procedure.Street}, nil)
	require.NoError(t, err)
	require.NoError(t, w.AddUnit(t.Context(), street))
	w.Hires("dg.admin", "示例-东一", "DG", procedure.Admin)
	r := w.As("dg.admin").Do(http.MethodPost, "/units",
		`{"code":"DG01","name":"新华社区","level":"community","parent":"DG"}`)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	require.Equal(t, "DG", servertest.Read[record.Unit](t, r).District)
}

func TestAStreetAloneIsItsOwnDistrict(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	loneStreet(t, w)
	w.Hires("dg.clerk", "示例-东二", "DG", procedure.DepartmentClerk)
	r := w.As("dg.clerk").Do(http.MethodPost, "/cases", `{"kind":"admission","form":{}}`)
	require.Equal(t, http.StatusCreated, r.Code, r.Body.String())
	require.Equal(t, "DG", w.Sent[0].Filing.District)
	r = w.As("dg.admin").Do(http.MethodPost, "/definitions", `{"template":"report"}`)
	require.Less(t, r.Code, 300, r.Body.String())

	_, err := admin.Place(admin.NewUnit{Code: "X", Name: "无属社区", Level: procedure.Community}, nil)
	require.ErrorContains(t, err, "社区的上级应为街道")
}

func TestAStreetFoundsItsDistrictAndJoinsIt(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	loneStreet(t, w)
	own, district := w.As("dg.admin"), `{"code":"LH","name":"临河区","level":"district"}`
	servertest.RefusedWith(t, w.As("admin").Do(http.MethodPost, "/units", district), http.StatusUnprocessableEntity,
		"unit.parent")
	require.Equal(t, http.StatusOK, own.Do(http.MethodPost, "/units", district).Code)

	servertest.RefusedWith(t, own.Do(http.MethodPost, "/units/DG/reorganisation", `{"action":"move","to":"XW"}`),
		http.StatusForbidden, "unit.outside")
	for _, step := range [][2]string{{"/preview", "DG"}, {"", "LH"}} {
		r := own.Do(http.MethodPost, "/units/DG/reorganisation"+step[0], `{"action":"move","to":"LH"}`)
		require.Equal(t, "「东关街道」划到「临河区」", servertest.Read[record.Reorganised](t, r).Summary, r.Body.String())
		u, err := w.Unit(t.Context(), "DG01")
		require.NoError(t, err)
		require.Equal(t, step[1], u.District)
	}

	require.Equal(t, http.StatusOK,
		own.Do(http.MethodPost, "/units", `{"code":"XG","name":"西关街道","level":"street","parent":"LH"}`).Code)
	require.Equal(t, http.StatusOK,
		own.Do(http.MethodPost, "/units", `{"code":"XG01","name":"新华社区","level":"community","parent":"XG"}`).Code)
	units := servertest.Read[[]admin.UnitView](t, own.Do(http.MethodGet, "/units", nil))
	require.Equal(t, []string{"新华社区", "东关街道新华社区"}, []string{units[2].Name, units[2].Label})
}

// TestTheSuccessorAnswersTheTaskOfAMergedUnit: the answer is given in the merged unit's post, which the
// workflow expects.
func TestTheSuccessorAnswersTheTaskOfAMergedUnit(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	w.Hires("successor", "示例-李四", "XW-SG", procedure.AdmissionMember)
	w.Exec("INSERT INTO case_holders (case_number, unit, role, user_id) VALUES (?, 'XW-CZ', 'admission.member', '')",
		servertest.PollNumber)

	answer := func() int {
		return w.As("successor").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions",
			`{"action":"answer","answer":"agree"}`).Code
	}
	require.NotEqual(t, http.StatusOK, answer())

	servertest.Expect(t, http.StatusOK,
		w.As("admin").Do(http.MethodPost, "/units/XW-CZ/reorganisation", `{"action":"merge","to":"XW-SG"}`))
	require.Equal(t, http.StatusOK, answer())
	by := w.Sent[len(w.Sent)-1].Actor
	require.Equal(t, []string{"XW-CZ", "示例-李四（successor）"}, []string{by.Unit, by.Name})
}
