package sim

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
)

func TestADelayReachesTheOwnLeaderAndNamesItsHolder(t *testing.T) {
	Story(t, func(w *World) {
		office := AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
		leader := w.Appoint(SocialWorkOffice, procedure.DepartmentClerk)
		government := w.Actor("LH-ZFB", procedure.GovernmentOffice)
		w.Place(office, record.Placement{Superior: leader.User}).Must()
		contact := "/users/" + office.User + "/contact"
		require.True(t, w.Admin.Do(http.MethodPut, contact, Object{"office_phone": "13800000001"}).
			Says("contact.office_phone"))
		w.Admin.Do(http.MethodPut, contact, Object{"phone": "13800000001", "office_phone": "0551-62345678"}).Must()

		c := Apply(w, AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk))
		task := c.OpenTasks()[0]
		w.Advance(AtHour(AddWorkingDays(c.lastDayOf(task), 1), 10))
		w.RunPeriodicWork()
		require.Len(t, MessagesOf(leader, notify.Escalated), 1)
		require.Empty(t, MessagesOf(government, notify.Escalated))
		require.False(t, leader.Get("/cases/"+c.Number+"/events?limit=500").Mentions("上报上级：区政府办"))
		Act(leader, task.ID, Object{"action": procedure.ActUrge}).Must()

		var list record.Page[opsapi.IncidentView]
		listed := w.Operator.Get("/incidents?kind=overdue&case=" + c.Number)
		listed.Into(&list)
		require.Len(t, list.Items[0].People, 1)
		require.NotEmpty(t, list.Items[0].People[0].Name)
		require.Equal(t, "0551-62345678", list.Items[0].People[0].OfficePhone)
		require.False(t, listed.Mentions("13800000001"))

		w.Advance(AtHour(AddWorkingDays(c.lastDayOf(task), 3), 10))
		w.RunPeriodicWork()
		require.Empty(t, MessagesOf(government, notify.Weekly))
		w.Advance(AtHour(AddWorkingDays(c.lastDayOf(task), 4), 10))
		w.RunPeriodicWork()
		require.Len(t, MessagesOf(government, notify.Weekly), 1)
	})
}
