package system

import (
	"bytes"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/record"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// TestTheAccusedNeverSeesWhoReported: a complaint is given to the very street that it is about, and the program is
// killed on the way. A second report, whose resident has allowed it, is the control.
func TestTheAccusedNeverSeesWhoReported(t *testing.T) {
	t.Parallel()
	const phone = "13900000731"
	dir := t.TempDir()
	program, town := systemtest.StartDemo(t, nil, dir)
	report := func(form map[string]any) apiclient.ReportReceipt {
		form["what"] = "请处理"
		form["community"] = "0101"
		form["place"] = "服务大厅"
		form["phone"] = phone
		r, err := systemtest.Stranger(program.URL).FileReport(t.Context(), "xw-report", form)
		require.NoError(t, err)
		return r
	}
	open := func(number string) (task record.Task) {
		systemtest.Eventually(t, "an open task", time.Minute, func() bool {
			var d detail
			town.As(t, "ops.bai").Get(t, "/cases/"+number, &d)
			if len(d.Tasks) > 0 {
				task = d.Tasks[len(d.Tasks)-1]
			}
			return task.State == record.TaskOpen
		})
		return task
	}
	says := func(login, number string, body map[string]any) {
		body["action"] = "answer"
		town.As(t, login).Post(t, "/tasks/"+open(number).ID+"/actions", body, nil)
	}
	reads := func(login, number string) (all string) {
		c := town.As(t, login)
		for _, path := range []string{
			"/cases/" + number,
			"/cases/" + number + "/events",
			"/cases/" + number + "/archive",
			"/cases/" + number + "/deliveries",
			"/tasks",
			"/tasks/" + open(number).ID,
			"/me/messages",
			"/cases?text=" + phone,
		} {
			all += string(c.Do(t, request{Method: http.MethodGet, Path: path}).Body)
		}

		archive := c.Do(t, request{
			Method: http.MethodPost,
			Path:   "/cases/" + number + "/archive.zip",
			Body:   map[string]any{},
		})
		if archive.Status == http.StatusOK {
			all += fmt.Sprint(filetest.Unzip(t, archive.Body))
		}

		return all
	}

	complaint := report(map[string]any{"topic": "投诉单位或工作人员"})
	for _, login := range []string{"sq0101.tao", "jd01.jin"} {
		require.Equal(t,
			http.StatusNotFound,
			town.As(t, login).Do(t, request{Method: http.MethodGet, Path: "/cases/" + complaint.Number}).Status,
			"a complaint is nobody's until it is given to him",
		)
	}
	status := func(login, number string) int {
		return town.As(t, login).Do(t, request{Method: http.MethodGet, Path: "/cases/" + number}).Status
	}
	registers := func(login, topic string) string {
		var filed struct{ Number string }
		form := map[string]any{"topic": topic, "what": "请处理", "community": "0101", "place": "服务大厅", "phone": phone}
		town.As(t, login).Post(t, "/cases", map[string]any{"kind": "xw-report", "form": form}, &filed)
		open(filed.Number)
		return filed.Number
	}
	byGrid := registers("wg0101.gu", "投诉单位或工作人员")
	for login, want := range map[string]int{"sq0101.tao": 404, "jd01.jin": 404, "wg0101.gu": 200, "cy.ye": 200} {
		require.Equal(t, want, status(login, byGrid),
			"a complaint that the community's grid worker has entered, read by %s", login)
	}
	require.Contains(t, reads("wg0101.gu", byGrid), phone)

	byHotline, today := registers("cy.ye", "投诉单位或工作人员"), calendar.DateOf(open(byGrid).OpenedAt)
	town.As(t, "cy.ye").Post(t, "/delegations", map[string]any{
		"to":    "sq0101.tao",
		"begin": today.String(),
		"end":   today.AddDays(1).String(),
	}, nil)
	require.NotContains(t, reads("sq0101.tao", registers("cy.ye", "垃圾、卫生")), phone,
		"the deputy does not read what the hotline has entered and has no task in")
	require.Equal(t, http.StatusNotFound, status("sq0101.tao", byHotline), "nor a complaint about his own community")
	require.NotContains(t, reads("sq0101.tao", byHotline), byHotline+".", "nor is its task in his list")
	says("cy.ye", byHotline, map[string]any{
		"answer": "assign_street",
		"target": map[string]string{"unit": "XW-01", "role": "street.office"},
	})

	says("cy.ye", complaint.Number, map[string]any{
		"answer": "assign_street",
		"target": map[string]string{"unit": "XW-01", "role": "street.office"},
	})
	program.Kill()
	program, town = town.Restart(t, dir)
	says("jd01.jin", complaint.Number, map[string]any{"answer": "sign"})
	for login, sees := range map[string]bool{
		"jd01.jin":   false,
		"sq0101.tao": false,
		"ops.bai":    false,
		"admin.shui": false,
		"cy.ye":      true,
		"audit.dou":  true,
	} {
		require.Equal(t, sees, bytes.Contains([]byte(reads(login, complaint.Number)), []byte(phone)), login)
	}
	var found record.Page[record.Case]
	town.As(t, "jd01.jin").Get(t, "/cases?text="+phone, &found)
	require.Empty(t, found.Items, "nor can he try numbers")
	followed, err := systemtest.Stranger(program.URL).FollowReport(t.Context(), complaint.Code)
	require.NoError(t, err)
	require.Contains(t, fmt.Sprint(followed), "梧桐里街道：已签收")

	allowed := report(map[string]any{"topic": "垃圾、卫生", "share": true})
	require.Contains(t, reads("wg0101.gu", allowed.Number), phone)
	require.NotContains(t, reads("jd01.jin", allowed.Number), phone, "he sees the case, and does not handle it")
	require.Contains(t, reads("cy.ye", allowed.Number), "请处理", "the hotline sees what lower levels settle")
}
