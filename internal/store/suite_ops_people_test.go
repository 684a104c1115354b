package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// stage knows the stage of the scripts.
func stage(kind procedure.Kind, name string) (procedure.Stage, bool) {
	if kind != storetest.Kind {
		return procedure.Stage{}, false
	}
	titles := map[string]string{
		"review":     "形式审查",
		"correction": "补正材料",
		"handover":   "经费到位确认",
		"funding":    "拨付经费",
		"decision":   "审定",
	}
	basis := procedure.Basis{Text: "准入办法第八条", Tag: rules.TextRead}
	return procedure.Stage{Title: titles[name], Basis: basis}, titles[name] != ""
}

// Nobody is blamed for a delay that a failure or a vacancy explains. Whoever was late before the vacancy
// stays on the list.
func testOpsOverdueExplained(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	first, second := s.Task(storetest.Office, 2), s.Task(storetest.StreetA, 2)
	storetest.AppendAll(t, b, s)
	now := storetest.Now.AddDate(0, 0, 7)

	late := func(kind ops.Kind, cases ...ops.Affected) (tasks []string) {
		other := fixed{kind: kind}
		if len(cases) > 0 {
			other.found = []ops.Finding{{Cause: "other", Cases: cases}}
		}
		now = now.Add(time.Hour)
		storetest.Sweep(t, b, now, other, ops.OverdueDetector{Items: b.Reader(), Stages: stage})
		for _, i := range storetest.Incidents(t, b, ops.Filter{Kind: ops.Overdue}) {
			tasks = append(tasks, i.Cause)
		}
		return tasks
	}
	require.Empty(t, late(ops.Code, ops.Affected{Number: storetest.CaseOwn}))

	vacancy := ops.Affected{Number: storetest.CaseOwn, Task: first}
	require.Empty(t, late(ops.Unmanned, vacancy))
	late(ops.Code) // a failure ends once it has been absent for a while
	require.Equal(t, []string{second}, late(ops.Code))
	require.ElementsMatch(t, []string{first, second}, late(ops.Unmanned))
	require.ElementsMatch(t, []string{first, second}, late(ops.Unmanned, vacancy))
}

// A suspended task is overdue only if it was so before, or if its period is a legal one.
func testOpsOverdueSuspended(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	late, timely := s.Task(storetest.Office, 1), s.Task(storetest.StreetA, 2)
	s.Remind(late, procedure.RungRed)
	s.Add(procedure.CaseSuspended, storetest.Officer, "", procedure.Suspended{Since: storetest.Now})
	storetest.AppendAll(t, b, s)

	for tag, want := range map[rules.Confidence][]string{rules.Default: {late}, rules.TextRead: {late, timely}} {
		stages := func(procedure.Kind, string) (procedure.Stage, bool) {
			return procedure.Stage{Basis: procedure.Basis{Text: "期限", Tag: tag}}, true
		}
		found, err := ops.OverdueDetector{Items: b.Reader(), Stages: stages}.
			Detect(t.Context(), storetest.Now.AddDate(0, 0, 7))
		require.NoError(t, err)
		require.ElementsMatch(t, want, slicex.Map(found, func(f ops.Finding) string { return f.Cause }), tag)

		_, namesHolder := found[0].AwaitedHolder()
		require.False(t, namesHolder, "its holder cannot act")
		require.Contains(t, found[0].Sentence.Text, "已挂起")
	}
}

// A person is late from the moment of the deadline on, whether or not a card was recorded, until the task is done.
func testOpsOverdue(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	detector := ops.OverdueDetector{Items: b.Reader(), Stages: stage}
	s, closed := storetest.NewScript(storetest.CaseOwn), storetest.NewScript(storetest.CaseOther)
	task := s.Task(storetest.Office, 2) // due on Thursday, 3 September 10:00
	blocked := s.Task(storetest.StreetA, 2)
	s.Add(procedure.TaskBlocked, procedure.SystemEngine, "", procedure.Tasked{Task: blocked})
	undated := s.Task(storetest.StreetB, 2)
	s.Add(procedure.TaskRedated, procedure.SystemEngine, "", procedure.Redated{Task: undated})
	done := closed.Task(storetest.Office, 2)
	closed.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(done))
	storetest.AppendAll(t, b, s)
	storetest.AppendAll(t, b, closed)
	due := storetest.Now.Add(time.Hour).AddDate(0, 0, 2)

	storetest.Sweep(t, b, due.Add(-time.Minute), detector)
	require.Empty(t, storetest.Live(t, b))
	storetest.Sweep(t, b, due, detector)
	require.Equal(t, "示例区准入办（准入办）超期未办「形式审查」，应于9月3日（周四）前完成，尚未查看。", one(t, b).Sentence.Text)
	storetest.Sweep(t, b, due.AddDate(0, 0, 1), detector) // Friday
	i := one(t, b)
	require.Equal(t, "示例区准入办（准入办）超期 1 个工作日未办「形式审查」，应于9月3日（周四）前完成，尚未查看。", i.Sentence.Text)
	require.Equal(t, due.UTC(), i.Since)
	require.Equal(t, "XW-BG", i.Unit)
	require.Equal(t, procedure.Basis{Text: "准入办法第八条", Tag: rules.TextRead}, i.Basis)
	require.Equal(t, task, i.Facts["task"])
	require.Equal(t, []ops.Affected{
		{Number: storetest.CaseOwn, Title: "养老服务\t统计表进社区 𠮷", Task: task},
	}, firstOf(t, b, i.ID))
	storetest.Sweep(t, b, due.AddDate(0, 0, 3), detector) // Sunday: no further working day
	require.Contains(t, one(t, b).Sentence.Text, "超期 1 个工作日")

	s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{Task: task, Rung: procedure.RungRed})
	s.Add(procedure.TaskRead, storetest.Officer, "", procedure.Tasked{Task: task})
	storetest.AppendAll(t, b, s)
	storetest.Sweep(t, b, due.AddDate(0, 0, 4), detector)
	require.Contains(t, one(t, b).Sentence.Text, "超期 2 个工作日")
	require.Contains(t, one(t, b).Sentence.Text, "最近一次查看：9月1日（周二） 16:00")
	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(task))
	storetest.AppendAll(t, b, s)
	storetest.Sweep(t, b, due.AddDate(0, 0, 4).Add(time.Minute), detector)
	require.Empty(t, storetest.Live(t, b))
	require.Equal(t, "原因已消除", storetest.Incidents(t, b, ops.Filter{State: ops.Resolved})[0].How)
}

func firstOf(t *testing.T, b storetest.Bundle, id string) []ops.Affected {
	t.Helper()
	first, err := b.FirstCases(t.Context(), storetest.Everything, []string{id}, 10)
	require.NoError(t, err)
	return first[id]
}

// A post that nobody holds today is one line with all that waits for it; an appointment mends it at once,
// whatever the record says.
func testOpsUnmanned(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	storetest.SaveUsers(t, bundle, "li", "zhao")
	ctx := t.Context()
	detector := ops.UnmannedDetector{Tasks: bundle.Reader()}
	post := record.Post{
		ID:       "1",
		User:     "li",
		Unit:     "XW-BG",
		Role:     "admission.office",
		RoleName: "准入办",
		From:     "2026-01-01",
	}
	require.NoError(t, bundle.SavePost(ctx, post))
	script, other := storetest.NewScript(storetest.CaseOwn), storetest.NewScript(storetest.CaseOther)
	first := script.Task(storetest.Office, 5)
	other.Task(storetest.Office, 5)
	closed := script.Task(storetest.StreetB, 5) // nobody holds it, and it is done
	script.Add(procedure.TaskClosed, procedure.SystemEngine, "", procedure.Dropped{Task: closed, Why: "由他人办理"})
	storetest.AppendAll(t, bundle, script)
	storetest.AppendAll(t, bundle, other)
	minute := func(n int) time.Time { return storetest.Now.Add(time.Duration(n) * time.Minute) }
	storetest.Sweep(t, bundle, minute(0), detector)
	require.Empty(t, storetest.Live(t, bundle), "manned")

	require.NoError(t, bundle.ChangeUser(ctx, "li", record.UserChange{Disabled: new(true)}))
	storetest.Sweep(t, bundle, minute(1), detector)
	i := one(t, bundle)
	require.Equal(t, "「形式审查」无人可办："+storetest.Office.UnitName+"的「准入办」岗位的示例-li已停用，涉及 2 项待办。",
		i.Sentence.Text)
	require.Equal(t, 2, i.Count)
	require.Equal(t, minute(1).UTC(), i.Since, "nobody knows since when: since it is seen")
	storetest.Sweep(t, bundle, minute(2), detector)
	require.Equal(t, minute(1).UTC(), one(t, bundle).Since)
	require.NoError(t, bundle.ChangeUser(ctx, "li", record.UserChange{Disabled: new(false)}))
	storetest.Sweep(t, bundle, minute(3), detector)
	require.Empty(t, storetest.Live(t, bundle))

	// A vacancy that comes about later, although the record says nothing of it.
	require.NoError(t, bundle.EndPost(ctx, "1", "2026-09-01"))
	storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 0).Add(4*time.Minute), detector)
	require.Empty(t, storetest.Live(t, bundle), "the last day of a term counts")
	storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 1), detector)
	require.Equal(t, "「形式审查」无人可办：示例区准入办的「准入办」岗位空缺，涉及 2 项待办。", one(t, bundle).Sentence.Text)
	script.Add(procedure.TaskUnmanned, procedure.SystemEngine, "", procedure.Tasked{Task: first})
	storetest.AppendAll(t, bundle, script)
	storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 1).Add(time.Minute), detector)
	require.Equal(t, storetest.Now.Add(time.Hour).UTC(), one(t, bundle).Since, "the record knows it from the opening")

	// Handed to somebody by name who does not hold the post: another line, until he does.
	require.NoError(t, bundle.SavePost(ctx, record.Post{
		ID:       "2",
		User:     "li",
		Unit:     "XW-BG",
		Role:     "admission.office",
		RoleName: "准入办",
		From:     "2026-09-01",
	}))
	script.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   first,
		How:    procedure.ActTransfer,
		Holder: storetest.Helper,
	})
	storetest.AppendAll(t, bundle, script)
	storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 2), detector)
	require.Equal(t, "「形式审查」无人可办：示例-赵六（示例区准入办）已不在原岗位。", one(t, bundle).Sentence.Text)
	require.NoError(t, bundle.SavePost(ctx, record.Post{
		ID:       "3",
		User:     "zhao",
		Unit:     "XW-GV",
		Role:     "supervision",
		RoleName: "督查",
		From:     "2026-09-01",
	}))
	storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 2).Add(time.Second), detector)
	require.Len(t, storetest.Live(t, bundle), 1, "a post elsewhere does not help")
	require.NoError(t, bundle.SavePost(ctx, record.Post{
		ID:       "3",
		User:     "zhao",
		Unit:     "XW-BG",
		Role:     "admission.office",
		RoleName: "准入办",
		From:     "2026-09-01",
	}))
	storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 2).Add(time.Minute), detector)
	require.Empty(t, storetest.Live(t, bundle))

	// Held by a party, with nobody above.
	script.Add(procedure.TaskUnmanned, procedure.SystemEngine, "", procedure.Tasked{Task: first, Recused: true})
	storetest.AppendAll(t, bundle, script)
	storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 2).Add(2*time.Minute), detector)
	require.Contains(t, one(t, bundle).Sentence.Text, "应当回避，且上级无人可接办")

	desks, err := bundle.OpenDesks(ctx, []string{storetest.CaseOwn, storetest.CaseOther})
	require.NoError(t, err)
	require.Len(t, desks, 2)
	filers, err := bundle.Filers(ctx, []string{storetest.CaseOwn, storetest.CaseOther})
	require.NoError(t, err)
	for _, d := range desks {
		require.Len(t, d.Tasks, 1, "without the task that is closed")
		require.Equal(t, d.Case.Filer(), filers[d.Case.Number])
	}
}

// A case that is sent back three times between the same two stages goes in circles; what is taken back does not count,
// and communities asked side by side count once.
func testOpsCircling(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	detector := ops.CirclingDetector{Cases: bundle.Reader(), Stages: stage}
	script := storetest.NewScript(storetest.CaseOwn)
	enter := func(s *storetest.Script, stage string, round int) {
		s.Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{
			Stage:   stage,
			Title:   stage,
			Segment: "受理",
			Round:   round,
		})
	}
	// opens a task of a stage in a round, whose answer leads to another stage.
	task := func(s *storetest.Script, stage string, round int, h procedure.Holder, next string) string {
		id := s.Number + "/" + stage + time.Duration(len(s.Events)).String()
		s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
			Task:   id,
			Stage:  stage,
			Title:  stage,
			Round:  round,
			Holder: h,
			Options: []procedure.Option{
				{Answer: procedure.Submit, Label: "提交", Then: []string{next}},
				{Answer: procedure.Return, Label: "退回"},
			},
		})
		return id
	}
	answer := func(
		s *storetest.Script, id, stage string, round int, h procedure.Holder, a procedure.Answer, to string,
	) {
		s.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{
			Task:     id,
			Stage:    stage,
			Round:    round,
			Holder:   h,
			Answer:   a,
			ReturnTo: to,
		})
	}
	minute := 0
	look := func() []ops.Incident {
		minute++
		storetest.Sweep(t, bundle, storetest.Now.AddDate(0, 0, 10).Add(time.Duration(minute)*time.Minute), detector)
		return storetest.Live(t, bundle)
	}
	var first time.Time
	for round := 1; round <= 3; round++ { // 补正: the answer goes to a stage where the case was before
		enter(script, "review", round)
		r := task(script, "review", round, storetest.Office, "correction")
		answer(script, r, "review", round, storetest.Office, procedure.Submit, "")
		enter(script, "correction", round)
		c := task(script, "correction", round, storetest.StreetA, "review")
		if round == 1 {
			first = script.Next
		}

		answer(script, c, "correction", round, storetest.StreetA, procedure.Submit, "")
		storetest.AppendAll(t, bundle, script)
		if round < 3 {
			require.Empty(t, look(), "round %d", round)
			continue
		}

		require.Len(t, look(), 1)
		i := one(t, bundle)
		require.Equal(t, "在「形式审查」与「补正材料」之间退回 3 次。", i.Sentence.Text)
		require.Equal(t, first.UTC(), i.Since)
		require.Equal(t, "XW-CZ", i.Unit)

		// Taken back (撤回): two are left, until it is answered again.
		script.Add(procedure.TaskReopened, storetest.Officer, "", procedure.Tasked{Task: c})
		storetest.AppendAll(t, bundle, script)
		require.Empty(t, look())
		answer(script, c, "correction", round, storetest.StreetA, procedure.Submit, "")
		storetest.AppendAll(t, bundle, script)
		require.Len(t, look(), 1)
	}
	script.Ends(procedure.Withdrawn)
	storetest.AppendAll(t, bundle, script)
	require.Empty(t, look(), "a closed case goes nowhere")

	// 退回 to a chosen stage, and four communities that each say once that the money is missing.
	script = storetest.NewScript(storetest.CaseOther)
	enter(script, "funding", 1)
	enter(script, "handover", 1)
	for range 4 {
		answer(script, task(script, "handover", 1, storetest.StreetB, "funding"), "handover", 1, storetest.StreetB,
			procedure.Submit, "")
	}
	storetest.AppendAll(t, bundle, script)
	require.Empty(t, look(), "side by side is one round")
	for round := 1; round <= 3; round++ {
		answer(script, task(script, "decision", round, storetest.Office, ""), "decision", round, storetest.Office,
			procedure.Return, "review")
	}
	storetest.AppendAll(t, bundle, script)
	require.Equal(t, "在「形式审查」与「审定」之间退回 3 次。", look()[0].Sentence.Text)
	rows := storetest.Dump(t, bundle, "cases")
	rebuild(t, bundle)
	require.Equal(t, rows, storetest.Dump(t, bundle, "cases"), "the count follows from the record")
}
