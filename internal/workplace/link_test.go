package workplace_test

import (
	"fmt"
	"log/slog"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
	"gongzhi/internal/workplace"
	"gongzhi/test/pgtest"
	mock "gongzhi/test/workplacetest"
)

func TestLinkSQLite(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, storetest.SQLiteCopies(t), linkSuite)
}

func TestLinkPostgres(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, pgtest.Copies(t, store.Migrate), linkSuite)
}

var linkSuite = map[string]func(*testing.T, storetest.Bundle){
	"CardOpensTheTask":     testCardOpensTheTask,
	"InvalidUser":          testInvalidUser,
	"LimitPerPerson":       testLimitPerPerson,
	"SameWordsTwice":       testSameWordsTwice,
	"DroppedMessage":       testDroppedMessage,
	"Quota":                testQuota,
	"WrongSetup":           testWrongSetup,
	"TodoFollowsItsTask":   testTodoFollowsItsTask,
	"TodoFollowsItsPerson": testTodoFollowsItsPerson,
	"LostAnswers":          testLostAnswers,
}

// office is a case with a task for the post that li and wang hold, on the real store and behind the real sender.
type office struct {
	*vendor
	t      *testing.T
	store  storetest.Bundle
	link   *workplace.Link
	script *storetest.Script
	task   string
}

func newOffice(t *testing.T, b storetest.Bundle, name string) *office {
	o := &office{vendor: newVendor(t, name), t: t, store: b, script: storetest.NewScript("XW-ZR-2026-001")}
	require.NoError(t, b.EncryptWith(t.Context(), [32]byte{1}))
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "li", "wang", "zhou")

	for user, account := range map[string]string{"li": "Li", "wang": "Wang", "zhou": "Zhou"} {
		post := record.Post{
			ID:       user,
			User:     user,
			Unit:     storetest.Office.Unit,
			Role:     storetest.Office.Role,
			RoleName: "岗位",
			From:     "2026-01-01",
		}
		if user == "zhou" {
			post.Unit, post.Role = "XW-01", procedure.StreetOffice
		}
		require.NoError(t, b.SavePost(t.Context(), post))
		o.bind(user, account)
	}

	o.restart()
	o.task = o.script.Task(storetest.Office, 3)
	return o
}

func (o *office) bind(user, account string) {
	require.NoError(o.t, o.store.ChangeContact(o.t.Context(), user, record.ContactChange{Workplace: &account}))
}

// restart replaces the link by one that knows only what the store does.
func (o *office) restart() {
	var err error
	o.link, err = workplace.Open(o.config, outbound.Proxy{}, o.store.Store, "https://g.example/base", o.now,
		slog.New(slog.DiscardHandler))
	require.NoError(o.t, err)
	workplace.Unpaced(o.link.App)
}

// run records the script, sends what is due and follows it up after a while.
func (o *office) run(wait time.Duration) {
	o.t.Helper()
	storetest.AppendAll(o.t, o.store, o.script)
	n := activities.Notifier{
		Outbox:    o.store.Store,
		Senders:   map[notify.Channel]notify.Sender{notify.Workplace: o.link},
		Now:       o.now,
		Clock:     procedure.RealClock,
		PublicURL: o.link.PublicURL,
	}

	_, err := n.FanOutMessages(o.t.Context())
	require.NoError(o.t, err)
	_, err = n.SendDeliveries(o.t.Context())
	require.NoError(o.t, err)
	o.after(wait)
	require.NoError(o.t, o.link.FollowUp(o.t.Context(), "2026-09-01"))
}

func (o *office) event(kind procedure.EventType, payload any) {
	o.script.Add(kind, storetest.Officer, "", payload)
	o.run(time.Minute)
}

// urge sends li the same words n times.
func (o *office) urge(n int) {
	for i := range n {
		require.NoError(o.t, o.store.QueueMessages(o.t.Context(), []notify.Message{{
			Source:    fmt.Sprint("urged", i),
			To:        procedure.Holder{Unit: "XW-BG", User: "li"},
			Kind:      notify.Urged,
			At:        o.now(),
			Case:      o.script.Number,
			Title:     "摸底",
			Task:      o.task,
			TaskTitle: "会审",
			From:      "示例-钱二",
		}}))
	}
}

func (o *office) deliveries(user string) (list []notify.Delivery) {
	page, err := o.store.CaseDeliveries(o.t.Context(), o.script.Number, "", 200)
	require.NoError(o.t, err)
	for _, d := range page.Items {
		if d.Channel == notify.Workplace && d.Person.User == user {
			list = append(list, d)
		}
	}
	return list
}

func (o *office) received(account string) (list []mock.Message) {
	for _, m := range o.Now().Messages {
		if m.To == account && m.Dropped == "" && m.Link != o.link.PublicURL+"/desk" {
			list = append(list, m)
		}
	}
	return list
}

func (o *office) hasTodos(accounts ...string) {
	o.t.Helper()
	var open []string
	for _, t := range o.Now().Todos {
		if !t.Done {
			open = append(open, t.To)
		}
	}
	require.ElementsMatch(o.t, accounts, open)
}

func (o *office) troubles() map[workplace.Part]string {
	list, _, err := o.link.Troubles(o.t.Context())
	require.NoError(o.t, err)
	all := map[workplace.Part]string{}
	for _, t := range list {
		all[t.Part] = t.Text
	}
	return all
}

func testCardOpensTheTask(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.WeCom)
	o.run(0)
	require.Len(t, o.received("Li"), 1)
	require.Equal(t, "https://g.example/base/cases/XW-ZR-2026-001?act="+url.QueryEscape(o.task),
		o.received("Li")[0].Link)
	require.Equal(t, notify.Sent, o.deliveries("li")[0].State)
	require.Empty(t, o.troubles())
}

func testInvalidUser(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.WeCom)
	o.bind("li", "Hidden")
	o.run(0)
	require.Equal(t, notify.Failed, o.deliveries("li")[0].State)
	require.Contains(t, o.deliveries("li")[0].Reason, "可见范围")
	require.Equal(t, notify.Sent, o.deliveries("wang")[0].State)
}

func testLimitPerPerson(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.WeCom)
	o.urge(34)
	o.run(time.Minute)
	require.Len(t, o.received("Li"), 30)
	o.restart()
	o.run(0)
	require.Len(t, o.received("Li"), 35)
	for _, m := range o.Now().Messages {
		require.Empty(t, m.Dropped)
	}
}

func testSameWordsTwice(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.DingTalk)
	o.urge(2)
	o.run(time.Minute)
	require.Len(t, o.received("Li"), 3)
	o.hasTodos("Li", "Wang")
}

func testDroppedMessage(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.DingTalk)
	o.bind("wang", "Nobody")
	o.fail(mock.Faults{Flooded: true})
	o.run(time.Minute)
	d := o.deliveries("li")[0]
	require.Equal(t, notify.Failed, d.State)
	require.Contains(t, d.Reason, "143105")
	require.Contains(t, o.deliveries("wang")[0].Reason, "无此账号")

	o.fail(mock.Faults{})
	require.NoError(t, b.RetryDelivery(t.Context(), d.Case, d.ID, o.now()))
	o.run(time.Minute)
	require.Equal(t, notify.Sent, o.deliveries("li")[0].State)
	require.Len(t, o.received("Li"), 1)
	require.Empty(t, o.troubles())
}

func testQuota(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.DingTalk)
	o.run(time.Minute)
	_, calls, err := o.link.Troubles(t.Context())
	require.NoError(t, err)
	require.Equal(t, o.Now().Calls, calls)
	require.Empty(t, o.troubles())
	o.link.Quota = calls + 1
	require.Contains(t, o.troubles()[workplace.Calls], fmt.Sprintf("已调用 %d 次", calls))

	o.fail(mock.Faults{Exhausted: true})
	o.urge(1)
	o.run(time.Minute)
	require.Contains(t, fmt.Sprint(o.deliveries("li")), "已用尽")
	require.Contains(t, o.troubles()[workplace.Calls], "已用尽")
	o.event(procedure.TaskClosed, procedure.Dropped{Task: o.task})
	require.Contains(t, o.troubles()[workplace.Todos], "2 条")

	o.fail(mock.Faults{})
	o.run(30 * 24 * time.Hour)
	o.hasTodos()
	o.link.Quota = 100
	require.Empty(t, o.troubles())
}

func testWrongSetup(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.WeCom)
	o.fail(mock.Faults{Untrusted: true})
	o.run(time.Minute)
	require.Contains(t, o.troubles()[workplace.Messages], "60020")
	o.fail(mock.Faults{})
	o.run(0)
	require.Len(t, o.received("Li"), 1, "nobody had to send it again")
	require.Empty(t, o.troubles())
}

func testTodoFollowsItsTask(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.DingTalk)
	o.run(time.Minute)
	o.hasTodos("Li", "Wang")
	require.Equal(t, o.received("Li")[0].Link, o.Now().Todos[0].Link)
	require.Contains(t, o.Now().Todos[0].Subject, "形式审查")

	later := o.now().AddDate(0, 1, 0)
	o.event(procedure.TaskRedated, procedure.Redated{Task: o.task, Due: &later, Day: "2026-10-01"})
	require.Equal(t, later.Add(-time.Second).UnixMilli(), o.Now().Todos[0].Due)
	calls := o.Now().Calls
	o.run(time.Minute)
	require.Equal(t, calls, o.Now().Calls, "what has not changed costs nothing")

	o.event(procedure.TaskMoved, procedure.Moved{
		Task:   o.task,
		How:    procedure.ActTransfer,
		Holder: procedure.Holder{Unit: "XW-01", User: "zhou"},
	})
	o.hasTodos("Zhou")
	o.restart()
	o.event(procedure.TaskAnswered, procedure.Answered{Task: o.task, Answer: procedure.Agree})
	o.hasTodos()
	o.event(procedure.TaskReopened, procedure.Tasked{Task: o.task})
	o.hasTodos("Zhou")
	o.script.Add(procedure.TaskClosed, procedure.SystemEngine, "", procedure.Dropped{Task: o.task}).
		Ends(procedure.Completed)
	o.run(time.Minute)
	o.hasTodos()
}

func testTodoFollowsItsPerson(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.DingTalk)
	require.NoError(t, b.SaveDelegation(t.Context(), record.Delegation{
		ID:    "d",
		From:  "li",
		To:    "zhou",
		Begin: "2026-09-01",
		End:   "2026-09-02",
	}))

	o.run(time.Minute)
	o.run(time.Minute)
	o.hasTodos("Li", "Wang", "Zhou")
	require.NoError(t, o.link.FollowUp(t.Context(), "2026-09-03"))
	o.hasTodos("Li", "Wang")
	o.bind("wang", "")
	o.run(time.Minute)
	o.hasTodos("Li")
	require.NoError(t, b.ChangeUser(t.Context(), "li", record.UserChange{Disabled: new(true)}))
	o.run(time.Minute)
	o.hasTodos()
}

func testLostAnswers(t *testing.T, b storetest.Bundle) {
	o := newOffice(t, b, mock.DingTalk)
	o.fail(mock.Faults{Lose: true})
	o.run(time.Minute)
	require.Len(t, o.Now().Todos, 1)
	o.fail(mock.Faults{})
	o.restart()
	o.run(time.Minute)
	o.hasTodos("Li", "Wang")
	require.Len(t, o.received("Li"), 1)
	require.Equal(t, notify.Sent, o.deliveries("li")[0].State)
	o.event(procedure.TaskClosed, procedure.Dropped{Task: o.task})
	o.hasTodos()

	o.fail(mock.Faults{Lose: true}) // and the task ends before the next attempt
	o.task = o.script.Task(storetest.Office, 3)
	o.run(time.Minute)
	require.Len(t, o.Now().Todos, 3)
	o.fail(mock.Faults{})
	o.event(procedure.TaskClosed, procedure.Dropped{Task: o.task})
	o.hasTodos()
}
