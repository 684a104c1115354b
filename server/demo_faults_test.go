package server_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/server"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// A program that is no demonstration cannot be broken through its API, by nobody.
func TestFaults_OnlyInADemonstration(t *testing.T) {
	t.Parallel()
	real := servertest.New(t, func(o *servertest.Config) {
		o.Demo = false
		o.DemoClock = nil
		o.DemoFaults = nil
	})
	for _, login := range []string{"operator", "admin"} {
		c := real.As(login)
		status, code := http.StatusNotFound, "not_found"
		if login == "admin" {
			status, code = http.StatusForbidden, "auth.forbidden"
		}
		servertest.RefusedWith(t, c.Do(http.MethodGet, "/demo/faults", nil), status, code)
		servertest.RefusedWith(t, c.Do(http.MethodPut, "/demo/faults/workers", `{"on":true}`), status, code)
	}

	c := servertest.New(t).As("operator")
	require.Empty(t, servertest.Read[[]server.Fault](t, c.Do(http.MethodGet, "/demo/faults", nil)))
	want := []server.Fault{{Fault: "code", Case: "XW-ZR-2026-014"}}
	require.Equal(t,
		want,
		servertest.Read[[]server.Fault](t,
			c.Do(http.MethodPut, "/demo/faults/code", `{"on":true,"case":"XW-ZR-2026-014"}`)),
	)
	require.Equal(t, want, servertest.Read[[]server.Fault](t, c.Do(http.MethodGet, "/demo/faults", nil)))
	require.Equal(t, http.StatusUnprocessableEntity, c.Do(http.MethodPut, "/demo/faults/wish", `{"on":true}`).Code)
	require.Empty(t, servertest.Read[[]server.Fault](t,
		c.Do(http.MethodPut, "/demo/faults/code", `{"on":false,"case":"XW-ZR-2026-014"}`)))
}

// What did not arrive is sent again from the list: every delivery of the case that was given up, and nothing else.
func TestRemedy_Redeliver(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	const number = "XW-ZR-2026-014"
	lost := w.Stuck(ops.Undelivered, "XW-CZ", number)
	w.Chooses("member", notify.SMS) // which does not arrive
	w.Urged("member", number, "one")
	w.Mend(lost)
	c := w.As("operator")
	page := servertest.Read[opsapi.IncidentPage](t, c.Do(http.MethodGet, "/incidents/"+lost, nil))
	require.Equal(t, ops.Redeliver, page.Remedies[0].Remedy)
	require.True(t, page.Remedies[0].Allowed)
	r := servertest.Read[opsapi.RemedyResult](t,
		c.Do(http.MethodPost, "/incidents/"+lost+"/remedies", `{"remedy":"redeliver","version":1,"reason":"号码已更正"}`))
	require.Equal(t, []opsapi.CaseRemedied{{Case: number, Title: "摸底登记", Done: true, Text: "已重新发送。"}}, r.Results)
	require.Equal(t, 1, w.Number("SELECT count(*) FROM deliveries WHERE state = 'queued'"))

	again := w.Stuck(ops.Undelivered, "XW-CZ", number)
	r = servertest.Read[opsapi.RemedyResult](t,
		c.Do(http.MethodPost, "/incidents/"+again+"/remedies", `{"remedy":"redeliver","version":1,"reason":"再发"}`))
	require.False(t, r.Results[0].Done)
	require.Contains(t, r.Results[0].Text, "暂无待重发的通知")
}
