package casetests

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestAnUnmannedTaskNamesItsCause(t *testing.T) {
	t.Parallel()
	post := procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector, RoleName: "社区主任"}
	person := procedure.Holder{Unit: "0101", UnitName: "槐荫社区", User: "director", UserName: "示例-郑八"}
	ofPost, ofPerson := "槐荫社区的社区主任岗位空缺或账号停用", person.Title()+"的账号已停用或已没有岗位"
	shut, left := (*servertest.World).Shuts, (*servertest.World).Leaves
	for _, c := range []struct {
		holder                   procedure.Holder
		happens                  func(*servertest.World, string)
		recorded, line, sentence string
	}{
		{post, shut, ofPost, "槐荫社区的社区主任账号已停用。", "「社区主任」账号已停用，"},
		{post, left, ofPost, "槐荫社区的社区主任岗位空缺。", "「社区主任」岗位空缺，"},
		{person, shut, ofPerson, person.Title() + "的账号已停用。", "的账号已停用，"},
		{person, left, ofPerson, person.Title() + "已不在原岗位。", " 已不在原岗位，"},
		// he is back: either may have been the cause
		{post, func(*servertest.World, string) {}, ofPost, ofPost + "。", "无人可办"},
	} {
		w := votetest.New(t)
		const task = servertest.PollNumber + ".2"
		w.Record(servertest.PollNumber, procedure.TaskOpened, procedure.Opened{
			Task:   task,
			Stage:  consent.Scheme.Name,
			Title:  consent.Scheme.Title,
			Holder: c.holder,
		})
		w.Record(servertest.PollNumber, procedure.TaskUnmanned, procedure.Tasked{Task: task, Text: c.recorded})
		c.happens(w, "director")
		reader, path := w.As("street"), "/cases/"+servertest.PollNumber
		require.Contains(t, reader.Do(http.MethodGet, path+"/events", nil).Body.String(), `"`+c.line+`"`)
		w.CloseCase(servertest.PollNumber, procedure.Withdrawn)
		require.Contains(t, reader.Do(http.MethodGet, path+"/events", nil).Body.String(), `"`+c.recorded+`。"`,
			"a closed case does not follow the posts")

		pages := servertest.New(t, servertest.HeldBy(c.holder))
		pages.Record(servertest.SampleNumber, procedure.TaskUnmanned, procedure.Tasked{Task: pages.TaskID})
		c.happens(pages, "director")
		reader = pages.As("operator")
		require.Contains(t,
			servertest.Read[cases.CaseDetail](t, reader.Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil)).Sentence.Text,
			c.sentence,
		)
		require.Contains(t,
			servertest.Read[cases.TaskDetail](t,
				reader.Do(http.MethodGet, pages.TaskPath(pages.TaskID), nil)).Sentence.Text,
			c.sentence,
		)
	}
}

func TestACasePageSaysThatThePostOnlyReads(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("leader", "示例-领导", "XW", procedure.DistrictReader)
	for login, want := range map[string]bool{"leader": true, "office": false} {
		require.Equal(t,
			want,
			servertest.Read[cases.CaseDetail](t,
				w.As(login).Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil)).ReadsOnly,
			login,
		)
	}
}

func TestADelegatorIsToldFromHisNamesake(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("twin", "示例-李四", "XW-TJ", procedure.DepartmentClerk)
	w.Delegates(servertest.Delegation("g1", "member", "street2"))
	c := w.As("street2")
	require.Equal(t, "示例-李四（区财政局）",
		servertest.Read[cases.TaskDetail](t, c.Do(http.MethodGet, w.TaskPath(w.TaskID), nil)).Task.For)
	code, text := w.Answer(c, servertest.NewKey(), map[string]any{"answer": "agree"})
	require.Equal(t, 200, code, text)
	require.Equal(t, "示例-吴七 代 示例-李四（区财政局）", w.Sent[0].Actor.Title())
}

func TestAHaltedCaseBlamesNobody(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	page := func() cases.CaseDetail {
		return servertest.Read[cases.CaseDetail](t, w.As("office").Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil))
	}
	require.False(t, page().Halted)
	w.Stuck(ops.Code, "", "XW-ZR-2026-014")
	require.True(t, page().Halted)
	require.Contains(t, page().Sentence.Text, "非办理人原因所致")
}
