package admin_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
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
	r := w.As("dg.admin").Do(http.MethodPost, "/units", `{"code":"DG01","name":"新华社区","level":"community","parent":"DG"}`)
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
	require.ErrorContains(t, err, "社区的上级应是街道")
}
