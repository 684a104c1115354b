package store_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

var (
	firstDirector  = procedure.Holder{Unit: "0101", UnitName: "桂花社区", Role: procedure.CommunityDirector}
	secondDirector = procedure.Holder{Unit: "0102", UnitName: "银杏社区", Role: procedure.CommunityDirector}
)

// mornings runs the periodic work of a district in September 2026, whose first day is a Tuesday.
type mornings struct {
	t *testing.T
	storetest.Bundle
	recused map[string][]string
}

// newMornings adds to staff the directors gui and yin, the operator ops and the administrator root.
func newMornings(t *testing.T, b storetest.Bundle) *mornings {
	staff(t, b)
	m := &mornings{t: t, Bundle: b}
	storetest.SaveUsers(t, b, "gui", "yin", "ops", "root")
	m.appoint("gui", firstDirector)
	m.appoint("yin", secondDirector)
	m.appoint("ops", procedure.Holder{Unit: "XW-GV", Role: procedure.Operator})
	m.appoint("root", procedure.Holder{Unit: "XW-GV", Role: procedure.Admin})
	return m
}

func (m *mornings) appoint(user string, h procedure.Holder) {
	require.NoError(m.t, m.SavePost(m.t.Context(), record.Post{
		ID:   user + h.Unit,
		User: user,
		Unit: h.Unit,
		Role: h.Role,
		From: "2026-01-01",
	}))
}

func septemberTick(day, hour int) notify.Tick {
	at := time.Date(2026, 9, day, hour, 5, 0, 0, calendar.Zone)
	return notify.Tick{Engine: at, Case: at, Channels: notify.ExternalChannels()}
}

// run does the work of one moment in two processes at once.
func (m *mornings) run(at notify.Tick) {
	storetest.RunConcurrently(m.t, 2, func(int) error {
		if err := m.QueueIncidents(m.t.Context(), at.Case); err != nil {
			return err
		}
		return m.QueueDigests(m.t.Context(), at.Case, func(context.Context, []string) (map[string][]string, error) {
			return m.recused, nil
		})
	})
	fanOut(m.t, m.Bundle, at)
}

func (m *mornings) runDays(from, to int) {
	for day := from; day <= to; day++ {
		m.run(septemberTick(day, 9))
	}
}

// received returns a user's in-app messages of a kind, oldest first, and their days.
func (m *mornings) received(user string, k notify.Kind) (list []notify.Delivery, days []int) {
	page, err := m.Messages(m.t.Context(), user, false, "", 100)
	require.NoError(m.t, err)
	for i := len(page.Items) - 1; i >= 0; i-- {
		if d := page.Items[i]; d.Kind == k {
			list, days = append(list, d), append(days, calendar.DateOf(d.At).Day)
		}
	}
	return list, days
}

func (m *mornings) days(user string, k notify.Kind) []int {
	_, days := m.received(user, k)
	return days
}

// dueOn opens a task that is due at the end of a day; 0: it has no deadline.
func dueOn(s *storetest.Script, h procedure.Holder, day int) string {
	p := procedure.Opened{
		Task:   fmt.Sprintf("%s.%d", s.Number, len(s.Events)+1),
		Stage:  "confirm",
		Title:  "确认",
		Does:   "确认经费",
		Round:  1,
		Holder: h,
	}
	if day > 0 {
		last := calendar.Date{Year: 2026, Month: 9, Day: day}
		p.Due, p.Day = new(last.End()), last.String()
	}
	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", p)
	return p.Task
}

func testDailyDigest(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	m.appoint("gui", storetest.StreetB)
	require.NoError(t, b.SaveDelegation(t.Context(), record.Delegation{
		ID:    "d",
		From:  "yin",
		To:    "gui",
		Begin: "2026-09-01",
		End:   "2026-09-30",
	}))
	s := storetest.NewScript("XW-ZR-2026-001")
	tasks := []string{dueOn(s, firstDirector, 2), dueOn(s, storetest.StreetB, 4), dueOn(s, secondDirector, 4)}
	s.Remind(tasks[0], procedure.RungRed)
	storetest.AppendAll(t, b, s)
	m.runDays(1, 3)
	m.run(septemberTick(4, 8))
	require.Empty(t, m.days("gui", notify.Daily), "not before 08:30")
	m.runDays(4, 7)
	m.runDays(11, 11) // after a stop
	list, days := m.received("gui", notify.Daily)
	require.Equal(t, []int{4, 7, 11}, days, "once on each working day, except on those of 今天到期 and of the red card")
	require.Equal(t, "今日汇总：1 件已超期，2 件今天到期", list[0].Subject)
	require.Contains(t, list[0].Text, "的「确认」已于 2026年9月2日（周三） 到期，请确认经费。")
	require.Contains(t, list[0].Text, "今天到期，请确认经费。您是示例-yin的代理人。")
	require.Equal(t, tasks, list[0].Message.ListedTasks())
	require.Equal(t, "/desk", list[0].Message.Page)
	require.Equal(t, 3+1, countUnread(t, b, "gui"), "the tasks, and the newest digest")

	for _, task := range tasks {
		s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(task))
	}
	storetest.AppendAll(t, b, s)
	m.runDays(14, 14)
	require.Equal(t, days, m.days("gui", notify.Daily))
}

func testDigestBounded(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	for i := range 13 {
		s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		dueOn(s, firstDirector, 14-i)
		storetest.AppendAll(t, b, s)
	}

	m.runDays(15, 15)
	list, _ := m.received("gui", notify.Daily)
	require.Equal(t, "今日汇总：13 件已超期", list[0].Subject)
	require.Len(t, list[0].Message.Lines, 10)
	require.Equal(t, "XW-ZR-2026-013", list[0].Message.Lines[0].Case, "oldest first")
	require.Contains(t, list[0].Text, "另有 3 件没有列出")

	list, _ = m.received("zhou", notify.Weekly)
	require.Equal(t, "本周汇总：12 件已超期", list[0].Subject, "the newest is reported to him today")
	require.Equal(t, "/cases?focus=late", list[0].Message.Page)
	m.runDays(21, 28)
	list, days := m.received("zhou", notify.Weekly)
	require.Equal(t, []int{15, 21}, days, "what was only counted has been reported too")
	require.Equal(t, "XW-ZR-2026-001", list[1].Message.Lines[0].Case, "what is new comes first")
}

// testSilentHolders: tasks without a deadline reach their holders, the superior and the applicant.
func testSilentHolders(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	dueOn(s, firstDirector, 0)
	dueOn(s, secondDirector, 0)
	storetest.AppendAll(t, b, s)
	m.runDays(1, 22)
	require.Equal(t, []int{15, 16, 17, 18, 20, 21}, m.days("gui", notify.Daily), "Sunday the 20th is a working day")
	weekly, days := m.received("zhou", notify.Weekly)
	require.Equal(t, []int{16}, days, "nothing has changed in the next week")
	require.Contains(t, weekly[0].Text, "「确认」预计 2026年9月15日（周二） 前完成，仍待桂花社区、银杏社区确认经费。")
	require.Equal(t, "/cases/XW-ZR-2026-001", weekly[0].Message.Page)
	delayed, days := m.received("sun", notify.Delayed)
	require.Equal(t, []int{16}, days)
	require.Contains(t, delayed[0].Text, "仍待桂花社区、银杏社区")
	require.Empty(t, m.days("sun", notify.Weekly))
	require.Empty(t, m.days("ops", notify.Weekly))

	m.runDays(23, 30)
	require.Equal(t, []int{15, 16, 17, 18, 20, 21, 28}, m.days("gui", notify.Daily),
		"after a week, on the first working day of each")

	m.runDays(30+14, 30+27)
	require.Equal(t, []int{16, 16}, m.days("zhou", notify.Weekly), "again on 16 October")
	require.Equal(t, []int{16}, m.days("sun", notify.Weekly), "a delay that has lasted a month")
}

// testSilentInquiry: a neglected inquiry reaches its holder and the superior, but not the applicant whom it examines.
func testSilentInquiry(t *testing.T, b storetest.Bundle) {
	inquiry := procedure.Stage{Name: "confirm", AgainstApplicant: true}
	examined := procedure.Procedure{Kind: storetest.Kind, Stages: []procedure.Stage{inquiry}}
	m := newMornings(t, b.Reopen(t, storetest.WithCatalog(examined)))
	s := storetest.NewScript("XW-ZR-2026-001")
	dueOn(s, firstDirector, 0)
	storetest.AppendAll(t, m.Bundle, s)

	m.runDays(15, 16)
	m.runDays(30+19, 30+19)

	require.Equal(t, []int{15, 16, 19}, m.days("gui", notify.Daily))
	require.Equal(t, []int{16, 19}, m.days("zhou", notify.Weekly))
	require.Empty(t, m.days("sun", notify.Delayed))
	require.Empty(t, m.days("sun", notify.Weekly))
}

// testWeeklyAfterReport: a superior's digest follows a report (上报) after a month. Without another person above,
// operators get it.
func testWeeklyAfterReport(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	m.appoint("zhou", secondDirector)
	s := storetest.NewScript("XW-ZR-2026-001")
	reported, own := dueOn(s, firstDirector, 1), dueOn(s, secondDirector, 1)
	storetest.AppendAll(t, b, s)
	m.runDays(1, 2)
	s.SetDay(9, 2, 9).Add(procedure.TaskReminded, procedure.SystemClock, "",
		procedure.Reminded{Task: reported, Rung: procedure.RungEscalate, To: &storetest.StreetA})
	storetest.AppendAll(t, b, s)
	fanOut(t, b, septemberTick(2, 10))
	m.runDays(3, 8)
	m.runDays(30+9, 30+9)
	list, days := m.received("zhou", notify.Weekly)
	require.Equal(t, []int{9}, days)
	require.Equal(t, []string{reported}, list[0].Message.ListedTasks())

	list, days = m.received("ops", notify.Weekly)
	require.Equal(t, []int{3, 9}, days)
	require.Equal(t, []string{own}, list[0].Message.ListedTasks())
}

// testLapsingNotLate: after a stop, a hearing that is about to be closed as unanswered is not called late.
func testLapsingNotLate(t *testing.T, b storetest.Bundle) {
	hearing := procedure.Procedure{
		Kind:   storetest.Kind,
		Stages: []procedure.Stage{{Name: "confirm", Silence: procedure.Noted}},
	}
	m := newMornings(t, b.Reopen(t, storetest.WithCatalog(hearing)))
	s := storetest.NewScript("XW-ZR-2026-001")
	dueOn(s, firstDirector, 2)
	storetest.AppendAll(t, m.Bundle, s)
	m.runDays(1, 4)
	require.Empty(t, m.days("gui", notify.Daily))
	require.Empty(t, m.days("sun", notify.Delayed))
}

// testDutyOfLapsingStage: a task that is still open after its red card is late, also where its stage
// usually ends by silence.
func testDutyOfLapsingStage(t *testing.T, b storetest.Bundle) {
	hearing := procedure.Procedure{
		Kind:   storetest.Kind,
		Stages: []procedure.Stage{{Name: "confirm", Silence: procedure.Noted}},
	}
	m := newMornings(t, b.Reopen(t, storetest.WithCatalog(hearing)))
	s := storetest.NewScript("XW-ZR-2026-001")
	task := dueOn(s, firstDirector, 2)
	s.SetDay(9, 3, 0).Add(procedure.TaskReminded, procedure.SystemClock, "",
		procedure.Reminded{Task: task, Rung: procedure.RungRed})
	storetest.AppendAll(t, m.Bundle, s)
	m.runDays(1, 4)
	require.Equal(t, []int{4}, m.days("gui", notify.Daily))
}

func testDigestLeavesOut(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	require.NoError(t, b.SaveDelegation(t.Context(), record.Delegation{
		ID:    "d",
		From:  "li",
		To:    "zhao",
		Begin: "2026-09-01",
		End:   "2026-09-30",
	}))

	m.appoint("gui", storetest.Office)
	filing := procedure.Filing{
		Kind:      storetest.Kind,
		District:  "XW",
		Initiator: storetest.Initiator,
		KeptFrom:  firstDirector.Unit,
	}

	s := storetest.Begin("XW-ZR-2026-001", storetest.Initiator, procedure.Started{Filing: filing, Title: "投诉"})
	m.recused = map[string][]string{dueOn(s, storetest.Office, 2): {"li"}}
	storetest.AppendAll(t, b, s)
	suspended := storetest.NewScript("XW-ZR-2026-002")
	dueOn(suspended, secondDirector, 2)
	suspended.Add(procedure.CaseSuspended, storetest.Officer, "", procedure.Suspended{Since: storetest.Now})
	storetest.AppendAll(t, b, suspended)
	m.runDays(4, 4)
	require.Len(t, m.days("wang", notify.Daily), 1)

	for user, why := range map[string]string{
		"li":   "recused",
		"zhao": "his deputy",
		"gui":  "kept from his community",
		"yin":  "suspended",
	} {
		require.Empty(t, m.days(user, notify.Daily), why)
	}

	require.Empty(t, m.days("zhou", notify.Weekly))
}

func (m *mornings) claimMail(at notify.Tick) (list []notify.Delivery) {
	claimed, err := m.ClaimDeliveries(m.t.Context(), at, at.Engine.AddDate(1, 0, 0), 100)
	require.NoError(m.t, err)
	for _, d := range claimed {
		if d.Kind != notify.Opened {
			list = append(list, d)
		}
	}
	return list
}

// testHeldDigest: a digest that waits for the end of quiet hours loses the tasks that close meanwhile, and
// expires with its day.
func testHeldDigest(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	choice := mailing()
	choice.To = "11:00"
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "gui", choice))
	s := storetest.NewScript("XW-ZR-2026-001")
	first, second := dueOn(s, firstDirector, 1), dueOn(s, firstDirector, 8)
	storetest.AppendAll(t, b, s)
	m.runDays(7, 8)
	require.Empty(t, m.claimMail(septemberTick(8, 10)), "yesterday's is outdated, and today's is held")
	storetest.AppendAll(t, b, s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(first)))
	sent := m.claimMail(septemberTick(8, 11))
	require.Len(t, sent, 1)
	require.Equal(t, "今日汇总：1 件今天到期", sent[0].Subject)

	m.runDays(10, 10)
	storetest.AppendAll(t, b, s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(second)))
	require.Empty(t, m.claimMail(septemberTick(10, 11)))
	require.Len(t,
		storetest.QueryRows(t, b.Raw(t), "SELECT id FROM deliveries WHERE kind = 'daily' AND state = 'dropped'"), 2)
}

// testHeldDigestWithRest: a digest is sent although all that it lists has ended, if it has counted more.
func testHeldDigestWithRest(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	choice := mailing()
	choice.To = "11:00"
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "gui", choice))

	var scripts []*storetest.Script
	for i := range 12 {
		s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		task := dueOn(s, firstDirector, i+1)
		storetest.AppendAll(t, b, s)
		scripts = append(scripts, s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(task)))
	}

	m.runDays(15, 15)
	for _, s := range scripts[:10] {
		storetest.AppendAll(t, b, s)
	}
	sent := m.claimMail(septemberTick(15, 11))
	require.Len(t, sent, 1)
	require.Equal(t, "今日汇总：2 件已超期", sent[0].Subject)
}

// testEarlyInDigest: for who has chosen so, an early reminder leaves the platform once, in the next digest.
func testEarlyInDigest(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	choice := mailing()
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "wang", choice))
	choice.Digest = true
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", choice))
	s := storetest.NewScript("XW-ZR-2026-001")
	s.Remind(dueOn(s, storetest.Office, 18), procedure.RungEarly)
	storetest.AppendAll(t, b, s)

	var sent []string
	for day := 1; day <= 4; day++ {
		m.runDays(day, day)
		for _, d := range m.claimMail(septemberTick(day, 10)) {
			sent = append(sent, fmt.Sprint(day, " ", d.Person.User, " ", d.Kind))
			if d.Kind == notify.Daily {
				require.Equal(t, "今日汇总：1 件即将到期", d.Subject)
			}
		}
	}

	require.Equal(t, []string{"1 wang early", "2 li daily"}, sent)
	require.Len(t, m.days("li", notify.Early), 1)
}

// testEarlyIsNotLost: a kept reminder outlasts a morning without a run and a digest that is full. A stored template of
// the kind digest does not word the daily one.
func testEarlyIsNotLost(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	edited := notify.Default(notify.Digest)
	edited.Subject = "快到期了"
	require.NoError(t, b.SaveNotifyTemplate(t.Context(), edited, "root", storetest.Now))
	choice := mailing()
	choice.Digest = true
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", choice))

	for i := range 12 {
		s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		s.Remind(dueOn(s, storetest.Office, 18), procedure.RungEarly)
		storetest.AppendAll(t, b, s)
	}

	m.runDays(1, 1)
	m.runDays(4, 9)
	list, days := m.received("li", notify.Daily)
	require.Equal(t, []int{4, 7}, days)
	require.Equal(t, []string{"今日汇总：12 件即将到期", "今日汇总：2 件即将到期"}, []string{list[0].Subject, list[1].Subject})
	require.Equal(t, []string{"XW-ZR-2026-011", "XW-ZR-2026-012"}, list[1].Message.ListedCases())
}

// testDigestAfterLapses: who has let two rounds end by silence is reminded of the third on its last day.
func testDigestAfterLapses(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	last := calendar.Date{Year: 2026, Month: 9, Day: 4}
	for round := 1; round <= 3; round++ {
		task := fmt.Sprintf("%s.%d", s.Number, len(s.Events)+1)
		s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
			Task:   task,
			Stage:  "confirm",
			Title:  "确认",
			Round:  round,
			Holder: firstDirector,
			Due:    new(last.End()),
			Day:    last.String(),
		})
		if round < 3 {
			s.Add(procedure.TaskClosed, procedure.SystemClock, "", procedure.Dropped{
				Task:  task,
				Cause: procedure.DropSilent,
				Why:   procedure.WhySilent,
			})
		}
	}

	s.Remind(dueOn(s, firstDirector, 2), procedure.RungRed)
	storetest.AppendAll(t, b, s)
	m.runDays(2, 4)
	daily, _ := m.received("gui", notify.Daily)
	require.Len(t, daily, 1)
	require.Equal(t, "今日汇总：1 件已超期，1 件今天到期", daily[0].Subject)

	weekly, _ := m.received("zhou", notify.Weekly)
	require.Equal(t, "本周汇总：1 件多次未反馈", weekly[0].Subject)
}

// testDigestWork: recusals are read once a day, and only for the cases that are due.
func testDigestWork(t *testing.T, b storetest.Bundle) {
	newMornings(t, b)
	for number, day := range map[string]int{"XW-ZR-2026-001": 2, "XW-ZR-2026-002": 9} {
		s := storetest.NewScript(number)
		dueOn(s, firstDirector, day)
		storetest.AppendAll(t, b, s)
	}

	var asked []string
	readRecused := func(_ context.Context, numbers []string) (map[string][]string, error) {
		asked = append(asked, numbers...)
		return nil, nil
	}
	for _, hour := range []int{9, 10} {
		require.NoError(t, b.QueueDigests(t.Context(), septemberTick(4, hour).Case, readRecused))
	}

	require.Equal(t, []string{"XW-ZR-2026-001"}, asked)
}

// fixedDetector reports the same findings at every sweep.
type fixedDetector struct {
	kind     ops.Kind
	findings []ops.Finding
}

func (d fixedDetector) Kind() ops.Kind { return d.kind }

func (d fixedDetector) Detect(context.Context, time.Time) ([]ops.Finding, error) {
	return d.findings, nil
}

func testIncidentMessages(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	storetest.SaveUsers(t, b, "far")
	m.appoint("far", procedure.Holder{Unit: "LH-CZ", Role: procedure.Operator})
	found := func(kind ops.Kind, unit, text string) fixedDetector {
		return fixedDetector{kind, []ops.Finding{{Cause: "c", Unit: unit, Sentence: wording.Sentence{Text: text}}}}
	}
	storetest.Sweep(t,
		b,
		storetest.Now,
		found(ops.Unmanned, "0201", "岗位空缺。"),
		found(ops.Code, "", "程序出错。"),
		found(ops.Overdue, "0101", "超期。"),
	)
	m.runDays(1, 2)
	for user, want := range map[string][]int{"ops": {1, 1}, "root": {1}, "far": {1}, "zhou": nil} {
		require.Equal(t, want, m.days(user, notify.Incident), user)
	}
	vacancy, _ := m.received("root", notify.Incident)
	require.Equal(t, "示例-root，岗位空缺。请在「管理」的「账号与岗位」中任命人员。", vacancy[0].Text)
	require.Equal(t, "/admin/users", vacancy[0].Message.Page)

	m.runDays(3, 8)
	storetest.Sweep(t, b, septemberTick(8, 12).Case, fixedDetector{kind: ops.Unmanned})
	m.runDays(14, 14)
	list, days := m.received("ops", notify.Weekly)
	require.Equal(t, []int{7, 14}, days)
	require.Equal(t, "本周汇总：2 项岗位空缺或故障尚未解决", list[0].Subject)
	require.Len(t, list[1].Message.Lines, 1)
	require.Regexp(t, "^/ops/.+", list[1].Message.Page)
	require.Equal(t, []int{7}, m.days("root", notify.Weekly))
	require.Empty(t, m.days("ops", notify.Daily))
}

// testStorageMessages: what a server reports of its disks reaches operator and administrator once, however
// the figure changes.
func testStorageMessages(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	now := storetest.Now
	detector := ops.ReportedDetector{Of: ops.Storage, Settings: b.Store, Engine: func() time.Time { return now }}
	report := func(day int, troubles ops.Troubles) {
		require.NoError(t, detector.Report(t.Context(), "first", troubles))
		require.NoError(t, detector.Report(t.Context(), "healthy", nil))
		storetest.Sweep(t, b, septemberTick(day, 1).Case, detector)
		m.runDays(day, day)
	}
	report(1, ops.Troubles{"disk.data": "只剩 9 MB。"})
	report(2, ops.Troubles{"disk.data": "只剩 8 MB。"})
	incident := one(t, b)
	require.Equal(t, "只剩 8 MB。", incident.Sentence.Text)
	for _, user := range []string{"ops", "root"} {
		told, _ := m.received(user, notify.Incident)
		require.Len(t, told, 1, user)
		require.Contains(t, told[0].Text, "只剩 9 MB。请通知运维人员处理。")
		require.Equal(t, "/ops/"+incident.ID, told[0].Message.Page)
	}
	report(3, nil)
	require.Empty(t, storetest.Live(t, b))

	require.NoError(t, detector.Report(t.Context(), "removed", ops.Troubles{"disk.files": "只剩 7 MB。"}))
	report(4, nil)
	require.Len(t, storetest.Live(t, b), 1)
	now = now.Add(5 * time.Minute)
	report(5, nil)
	require.Empty(t, storetest.Live(t, b), "a server that reports no more")
}

// testAcknowledgedVacancy: after 知悉 only the administrator, who can appoint, is reminded of a vacancy.
func testAcknowledgedVacancy(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	storetest.AppendAll(t, b, storetest.NewScript("XW-ZR-2026-001"))
	finding := ops.Finding{
		Cause:    "c",
		Unit:     "0101",
		Sentence: wording.Sentence{Text: "岗位空缺。"},
		Cases:    []ops.Affected{{Number: "XW-ZR-2026-001"}},
	}

	storetest.Sweep(t, b, storetest.Now, fixedDetector{ops.Unmanned, []ops.Finding{finding}})
	i := one(t, b)
	_, err := b.ActOnIncident(t.Context(), district, i.ID, ops.Act{
		What:    ops.Acknowledge,
		Version: i.Version,
		By:      "ops",
		At:      storetest.Now,
	})
	require.NoError(t, err)
	m.runDays(7, 7)
	require.Empty(t, m.days("ops", notify.Weekly))

	list, _ := m.received("root", notify.Weekly)
	require.Len(t, list, 1)
	require.Contains(t, list[0].Text, "岗位空缺。受影响的办件包括 XW-ZR-2026-001。")
}

// testOptionalTaskMessage: the message about an optional task says that it may be left.
func testOptionalTaskMessage(t *testing.T, b storetest.Bundle) {
	optional := procedure.Procedure{Kind: storetest.Kind, Stages: []procedure.Stage{{Name: "confirm", Optional: true}}}
	m := newMornings(t, b.Reopen(t, storetest.WithCatalog(optional)))
	s := storetest.NewScript("XW-ZR-2026-001")
	dueOn(s, firstDirector, 0)
	s.Task(firstDirector, 3)
	storetest.AppendAll(t, m.Bundle, s)
	m.runDays(1, 1)
	list, _ := m.received("gui", notify.Opened)
	require.Len(t, list, 2)
	require.Contains(t, list[0].Text, "本项为可选")
	require.NotContains(t, list[1].Text, "本项为可选")
}

// testReturningIncident: a failure that comes and goes for an hour of the night is told at once, and then ever more
// rarely.
func testReturningIncident(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	night := septemberTick(1, 23)
	for minute := range 61 {
		failing := fixedDetector{ops.Storage, nil}
		if minute%2 == 0 {
			failing = fixedDetector{ops.Storage, []ops.Finding{{Cause: "c", Sentence: wording.Sentence{Text: "已满。"}}}}
		}

		at := night.Case.Add(time.Duration(minute) * time.Minute)
		storetest.Sweep(t, b, at, failing)
		require.NoError(t, m.QueueIncidents(t.Context(), at))
	}
	fanOut(t, b, septemberTick(2, 0))

	var minutes []float64
	asleep := notify.Choice{Quiet: true, From: "21:00", To: "08:00"}
	told, _ := m.received("ops", notify.Incident)
	for _, d := range told {
		at := d.Message.At
		minutes = append(minutes, at.Sub(night.Case).Minutes())
		require.Equal(t, at, asleep.EarliestSendTime(d.Message, notify.Mail, at))
	}
	require.Equal(t, []float64{0, 6, 16, 36}, minutes)
}

// testIncidentDistrict: a failure of cases is told to the operators of their district, by its routes.
func testIncidentDistrict(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	storetest.SaveUsers(t, b, "far")
	m.appoint("far", procedure.Holder{Unit: "LH-CZ", Role: procedure.Operator})
	storetest.AppendAll(t, b, storetest.NewScript("XW-ZR-2026-001"))

	finding := ops.Finding{
		Cause:    "c",
		Sentence: wording.Sentence{Text: "程序出错。"},
		Cases:    []ops.Affected{{Number: "XW-ZR-2026-001"}},
	}

	storetest.Sweep(t, b, storetest.Now, fixedDetector{ops.Code, []ops.Finding{finding}})
	m.runDays(1, 7)
	told, _ := m.received("ops", notify.Incident)
	require.Len(t, told, 1)
	require.Equal(t, "XW-GV", told[0].Message.To.Unit)
	require.Empty(t, m.days("far", notify.Incident))
	require.Empty(t, m.days("far", notify.Weekly))
}

func testAdviceForATaskByName(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	left := ops.Finding{
		Cause:    "user/sun",
		Unit:     "0201",
		Facts:    map[string]string{"user": "sun"},
		Sentence: wording.Sentence{Text: "已不在原岗位。"},
	}
	storetest.Sweep(t, b, storetest.Now, fixedDetector{ops.Unmanned, []ops.Finding{left}})
	m.runDays(1, 1)
	told, _ := m.received("root", notify.Incident)
	require.Contains(t, told[0].Text, "已不在原岗位。请联系运行监控人员改派；")
	require.NotContains(t, told[0].Text, "任命")
}
