package admin_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

// TestUnitIsRenamed: what is left out stays, and the new name is in force at once.
func TestUnitIsRenamed(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin := w.As("admin")
	before, err := w.Unit(t.Context(), "XW-01")
	require.NoError(t, err)
	r := admin.Do(http.MethodPut, "/units/XW-01", `{"name":"梧桐里街道"}`)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())

	want := before
	want.Name = "梧桐里街道"
	require.Equal(t, want, servertest.Read[record.Unit](t, r))
	units := record.TreeOf(servertest.Read[[]record.Unit](t, w.As("street").Do(http.MethodGet, "/units", nil)))
	require.Equal(t, []string{want.Name, before.Name}, []string{
		units["XW-01"].Name,
		units["XW-01"].NameAt(servertest.Monday),
	})

	servertest.RefusedWith(t, admin.Do(http.MethodPut, "/units/none", `{"name":"x"}`), http.StatusNotFound,
		"unit.not_found")
	servertest.RefusedWith(t, admin.Do(http.MethodPut, "/units/XW-01", `{"name":""}`), http.StatusUnprocessableEntity,
		"input.invalid")
}

// TestUnitOutOfUse: it takes nothing new, and what runs goes on.
// TestNamesSaySomething: a name is more than the spaces that somebody has typed, and is kept without them.
func TestNamesSaySomething(t *testing.T) {
	t.Parallel()
	admin := servertest.New(t).As("admin")
	for _, ask := range []struct{ method, path, body string }{
		{http.MethodPost, "/users", `{"id":"newbie","password":"Lingqi-2026-ab","name":"%s"}`},
		{http.MethodPut, "/users/clerk", `{"name":"%s"}`},
		{http.MethodPost, "/units", `{"code":"0909","level":"community","parent":"XW-01","name":"%s"}`},
		{http.MethodPut, "/units/XW-01", `{"name":"%s"}`},
	} {
		servertest.RefusedWith(t, admin.Do(ask.method, ask.path, fmt.Sprintf(ask.body, "　 ")),
			http.StatusUnprocessableEntity, "name.blank")
		require.Equal(t,
			"示例",
			servertest.Read[struct{ Name string }](t,
				admin.Do(ask.method, ask.path, fmt.Sprintf(ask.body, " 示例　"))).Name,
		)
	}
}

func TestUnitOutOfUse(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	admin := w.As("admin")
	set := func(code, body string) record.Unit {
		t.Helper()
		return servertest.ReadOK[record.Unit](t, admin.Do(http.MethodPut, "/units/"+code, body))
	}
	post := `{"user":"office","unit":"XW-CZ","role":"admission.member","from":"2026-09-01"}`
	start := `{"kind":"admission","form":{}}`
	transfer := func(unit, user string) string {
		return `{"action":"transfer","opinion":"请接手","target":{"unit":"` + unit + `","user":"` + user + `"}}`
	}
	// The control: in use, everything is taken.
	require.Equal(t, http.StatusOK, admin.Do(http.MethodPost, "/posts", post).Code)
	require.Equal(t, http.StatusCreated, w.As("clerk").Do(http.MethodPost, "/cases", start).Code)

	require.True(t, set("XW-TJ", `{"disabled":true}`).Disabled)
	require.Equal(t, "区财政局", set("XW-CZ", `{"disabled":true}`).Name)
	servertest.RefusedWith(t, admin.Do(http.MethodPost, "/posts", post), http.StatusConflict, "unit.disabled")
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, "/cases", start), http.StatusForbidden, "unit.disabled")
	card := servertest.Read[[]caseapi.ProcedureCard](t, w.As("clerk").Do(http.MethodGet, "/procedures", nil))[0]
	require.False(t, card.MayStart)
	require.Contains(t, card.WhyNot, "已停用")
	task := w.TaskPath(w.TaskID) + "/actions"
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodPost, task, transfer("XW-CZ", "colleague")),
		http.StatusConflict, "unit.disabled")
	child := `{"code":"0103","name":"听雨社区","level":"community","parent":"XW-CZ"}`
	servertest.RefusedWith(t, admin.Do(http.MethodPost, "/units", child), http.StatusConflict, "unit.disabled")

	// A colleague takes it over, and decides.
	require.Equal(t, http.StatusOK, w.As("member").Do(http.MethodPost, task, transfer("XW-CZ", "colleague")).Code)
	require.Equal(t, http.StatusOK,
		w.As("member").Do(http.MethodPost, task, `{"action":"answer","answer":"agree"}`).Code)

	require.False(t, set("XW-TJ", `{"disabled":false}`).Disabled)
	require.Equal(t, http.StatusCreated, w.As("clerk").Do(http.MethodPost, "/cases", start).Code)
}

// TestAStandingClockNamesTheUnit: the record says «申请单位»; who reads is told the unit's name, as it is now.
func TestAStandingClockNamesTheUnit(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	n := "XW-ZR-2026-014"
	pause := procedure.Clocked{Clock: "approval", Ground: "supplement", Wait: procedure.Applicant}
	w.Record(n, procedure.ClockPaused, pause)
	d := servertest.Read[cases.CaseDetail](t, w.As("office").Do(http.MethodGet, "/cases/"+n, nil))
	require.Contains(t, d.Sentence.Text, "已暂停计时：等待 区统计局 补正")
	require.NotContains(t, d.Sentence.Text, procedure.Applicant)
	require.Equal(t, "区统计局", d.Deadlines[0].WaitFor)

	pause.Wait = "专家组" // any other name stays
	w.Record(n, procedure.ClockPaused, pause)
	d = servertest.Read[cases.CaseDetail](t, w.As("office").Do(http.MethodGet, "/cases/"+n, nil))
	require.Contains(t, d.Sentence.Text, "已暂停计时：等待 专家组 补正")
}

// TestUnitsInUseStandTogether: no unit in use stands below one that is not.
func TestUnitsInUseStandTogether(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin := w.As("admin")
	off, on := `{"disabled":true}`, `{"disabled":false}`
	servertest.RefusedWith(t, admin.Do(http.MethodPut, "/units/XW-01", off), http.StatusConflict, "unit.above")
	require.Equal(t, http.StatusOK, admin.Do(http.MethodPut, "/units/0101", off).Code)
	require.Equal(t, http.StatusOK, admin.Do(http.MethodPut, "/units/XW-01", off).Code)
	servertest.RefusedWith(t, admin.Do(http.MethodPut, "/units/0101", on), http.StatusConflict, "unit.below")
	require.Equal(t, http.StatusOK, admin.Do(http.MethodPut, "/units/XW-01", on).Code)
	require.Equal(t, http.StatusOK, admin.Do(http.MethodPut, "/units/0101", on).Code)
}
