package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
)

func TestAnIncidentTellsEachOfficerWhatHeCanDo(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		incident   notify.OpenIncident
		admin      bool
		does, page string
	}{
		{notify.OpenIncident{}, false, "打开「运行监控」", "/ops/7"},
		{notify.OpenIncident{}, true, "在「管理」的「账号与岗位」中任命", "/admin/users"},
		{notify.OpenIncident{ByName: true}, true, "联系运行监控人员改派", "/admin/users"},
		{notify.OpenIncident{Remedy: "清理磁盘"}, true, "清理磁盘", "/ops/7"},
	} {
		c.incident.ID, c.incident.Text = "7", "出了故障。"
		c.incident.Recipients = []notify.Officer{{Person: notify.Person{User: "li"}, Unit: "XW", Admin: c.admin}}
		m := c.incident.Messages(time.Time{})[0]
		require.Equal(t, procedure.Holder{Unit: "XW", User: "li"}, m.To)
		require.Contains(t, render(t, m, "李").Text, "李，出了故障。请"+c.does)
		require.Equal(t, c.page, m.Page)
	}
}
