package incidents

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/systemtest"
)

// TestIncidents: who is late and who is not there shows in the real program, through the engine's own workers, and is
// gone when mended.
func TestIncidents(t *testing.T) {
	t.Parallel()
	_, town := systemtest.Demonstration(t)
	systemtest.Eventually(t, "the schedule has not had anybody look", time.Minute, func() bool {
		var runs opsapi.RunsView
		town.As(t, "ops.bai").Get(t, "/incidents/runs", &runs)
		return len(runs.Runs) > 0
	})
	number := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("网点摸底登记", "0101", "0201"))
	town.Task(t, number, "formal-review", "office.qian")
	require.Empty(t, town.Incidents(t, "case="+number), "nothing is wrong yet")

	town.Jump(t, systemtest.Moment(t, "2026-09-14 10:00"))
	list := town.Incidents(t, "case="+number)
	require.Len(t, list, 1)
	late := list[0]
	require.Equal(t, ops.Overdue, late.Kind)
	require.Contains(t, late.Sentence.Text, "未办「形式审查」")
	require.NotEmpty(t, late.Basis.Text)
	require.Equal(t, number, late.Cases[0].Number)

	// Two people of the district hold the post; without both it is nobody's.
	administrator := town.As(t, "admin.shui")
	var people []admin.Person
	administrator.Get(t, "/users?text=office.", &people)
	holders := 0
	for _, p := range people {
		if slices.ContainsFunc(p.Posts, func(p record.Post) bool { return p.Role == procedure.AdmissionOffice }) {
			holders++
			require.Equal(t,
				http.StatusOK,
				administrator.Do(t, request{
					Method: "PUT",
					Path:   "/users/" + p.User,
					Body:   map[string]any{"disabled": true},
				}).Status,
			)
		}
	}
	require.Equal(t, 2, holders)
	list = town.Incidents(t, "case="+number)
	require.Len(t, list, 2)
	require.Equal(t, ops.Unmanned, list[0].Kind, "the more harmful kind comes first")
	require.Contains(t, list[0].Sentence.Text, "「形式审查」无人可办：")
	for _, p := range people {
		administrator.Do(t, request{Method: "PUT", Path: "/users/" + p.User, Body: map[string]any{"disabled": false}})
	}
	require.Len(t, town.Incidents(t, "case="+number), 1)

	town.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	require.Empty(t, town.Incidents(t, "case="+number))
	var page record.Page[opsapi.IncidentView]
	town.As(t, "audit.dou").Get(t, "/incidents?state=resolved&case="+number, &page)
	require.Len(t, page.Items, 2)
	require.Equal(t, "原因已消除", page.Items[0].How)
	var runs opsapi.RunsView
	town.As(t, "audit.dou").Get(t, "/incidents/runs", &runs)
	require.GreaterOrEqual(t, len(runs.Runs), 7)
	for _, r := range runs.Runs {
		require.Empty(t, r.Error, "%s", r.Title)
	}
}
