package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// Nobody of ours is late, and still nothing moves: an outside body does not answer, or a clock stands.
func testOpsSilent(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	detector := ops.SilentDetector{Items: bundle.Reader()}
	basis := procedure.Basis{Text: "准入办法第九条", Tag: rules.ExcerptRead}
	engine := procedure.SystemEngine
	script := storetest.NewScript(storetest.CaseOwn)
	script.Add(procedure.WaitOpened, engine, "", procedure.Waiting{
		Wait:         "time",
		What:         "term",
		For:          "执行期届满",
		AwaitedParty: procedure.Time,
		Outside:      true,
		Basis:        basis,
	})
	script.Add(procedure.WaitOpened, engine, "", procedure.Waiting{
		Wait:         "votes",
		What:         "voting",
		For:          "投票",
		AwaitedParty: "居民代表",
		Outside:      true,
		Basis:        basis,
	})
	script.Add(procedure.WaitOpened, engine, "", procedure.Waiting{
		Wait:         "expert",
		What:         "opinion",
		For:          "鉴定意见",
		AwaitedParty: "区鉴定机构",
		Basis:        basis,
	})
	until := storetest.Now.AddDate(0, 1, 0)
	script.Add(procedure.WaitOpened, engine, "", procedure.Waiting{
		Wait:         "term",
		For:          "批复",
		AwaitedParty: "省民政厅",
		Basis:        basis,
		Until:        &until,
	})
	storetest.AppendAll(t, bundle, script)
	tenth := time.Date(2026, 9, 16, 0, 0, 0, 0, calendar.Zone) // the end of the tenth working day after 1 September

	storetest.Sweep(t, bundle, tenth.Add(-time.Minute), detector)
	require.Empty(t, storetest.Live(t, bundle), "patience first")
	storetest.Sweep(t, bundle, tenth, detector)
	i := one(t, bundle)
	require.Equal(t, "待 区鉴定机构 回复「鉴定意见」已 11 个工作日。", i.Sentence.Text)
	require.Equal(t, "区鉴定机构", i.Responsible)
	require.Equal(t, "XW-CZ", i.Unit, "whoever filed the case may ask")
	require.Equal(t, basis, i.Basis)
	storetest.Sweep(t, bundle, until, detector)
	require.Len(t, storetest.Live(t, bundle), 2, "the time that was given is over")
	for _, wait := range []string{"expert", "term"} {
		script.Add(procedure.WaitClosed, engine, "", procedure.Waiting{Wait: wait})
	}
	storetest.AppendAll(t, bundle, script)
	storetest.Sweep(t, bundle, until.Add(time.Minute), detector)
	require.Empty(t, storetest.Live(t, bundle))

	script = storetest.NewScript(storetest.CaseOther)
	clock := procedure.Clocked{
		Clock:    "approval",
		Title:    "审批时限",
		Basis:    basis,
		Deadline: calendar.Deadline{Anchor: storetest.Now},
	}
	script.Add(procedure.ClockStarted, engine, "", clock)
	paused := clock
	paused.Ground, paused.Wait = "review", "示例-李四"
	script.Add(procedure.ClockPaused, storetest.Officer, "", paused)
	supplement := clock
	supplement.Clock = "acceptance"
	supplement.Title = "受理时限"
	supplement.Ground = "supplement"
	supplement.Wait = procedure.Applicant
	script.Add(procedure.ClockStarted, engine, "", supplement)
	script.Add(procedure.ClockPaused, engine, "", supplement)
	storetest.AppendAll(t, bundle, script)
	at := until.Add(time.Hour)
	storetest.Sweep(t, bundle, at, detector)
	list := storetest.Live(t, bundle)
	require.Len(t, list, 2)
	require.Equal(t, "「审批时限」因专家评审暂停计时已 21 个工作日，待 示例区财政局（department.officer） 跟进。", list[0].Sentence.Text)
	require.Equal(t, "「受理时限」因补正材料暂停计时已 21 个工作日，待 示例区财政局（department.officer） 跟进。", list[1].Sentence.Text)
	require.Contains(t, list[1].Basis.Text, "暂停计时", "not the article of the paused period")
	resumed := clock
	resumed.Deadline.Pauses = []calendar.Pause{{From: storetest.Now, To: &at}}
	script.Add(procedure.ClockResumed, storetest.Officer, "", resumed)
	storetest.AppendAll(t, bundle, script)
	storetest.Sweep(t, bundle, at.Add(time.Minute), detector)
	require.Len(t, storetest.Live(t, bundle), 1)
	script.Add(procedure.CaseClosed, engine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Withdrawn},
	})
	storetest.AppendAll(t, bundle, script)
	storetest.Sweep(t, bundle, at.Add(2*time.Minute), detector)
	require.Empty(t, storetest.Live(t, bundle), "a closed case waits for nobody")
}

// A notice that was not published in time, or hangs too briefly, whatever the procedure is.
func testOpsClock(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	basis := procedure.Basis{Text: "居务公开办法第三条", Tag: rules.TextRead}
	shows := procedure.Procedure{
		Kind: storetest.Kind,
		Displays: []procedure.Display{
			{What: "scheme", Title: "方案公示", Basis: basis, Before: []string{"review", "voting"}, MayBeOnPaper: true},
			{What: "result", Title: "结果公示", Basis: basis, Before: []string{"permit"}},
		},
	}
	detector := ops.ClockDetector{
		Displays:   b.Reader(),
		Procedures: func() []procedure.Procedure { return []procedure.Procedure{shows} },
	}
	script := storetest.NewScript(storetest.CaseOwn)
	storetest.AppendAll(t, b, script)
	minute := 0
	look := func() []ops.Incident {
		minute++
		storetest.AppendAll(t, b, script)
		storetest.Sweep(t, b, script.Next.Add(time.Duration(minute)*time.Minute), detector)
		return storetest.Live(t, b)
	}
	post := func(what, title string, days int, least calendar.Period) {
		until := calendar.DateOf(script.Next).AddDays(days).String()
		script.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
			Notice: fmt.Sprint(script.Number, ".n", len(script.Events)+1),
			What:   what,
			Title:  title,
			Text:   "正文",
			From:   script.Next,
			Until:  until,
			Least:  &least,
			Basis:  basis,
		})
	}
	require.Empty(t, look())
	script.Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{
		Stage: "review",
		Title: "会审",
		Round: 1,
	})
	script.Add(procedure.ClockStarted, procedure.SystemEngine, "", procedure.Clocked{
		Clock:    "voting",
		Title:    "表决期",
		Deadline: calendar.Deadline{Anchor: storetest.Now},
	})
	list := look()
	require.Len(t, list, 1, "one notice is missing, whatever has begun without it")
	require.Equal(t, "「养老服务\t统计表进社区 𠮷」的方案公示未按时公布，「会审」已开始（依据：居务公开办法第三条）。", list[0].Sentence.Text)
	require.Equal(t, "XW-CZ", list[0].Unit)
	require.Equal(t, map[string]string{ops.FactNotice: "scheme", ops.FactTitle: "方案公示"}, list[0].Facts)

	script.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
		Notice: "paper",
		What:   "scheme",
		Title:  "方案公示",
		Text:   "已在系统外公示",
		From:   script.Next,
	})
	require.Empty(t, look(), "the notice of a display on paper has no period")

	fifteen := calendar.Days(15)
	post("scheme", "方案公示", 14, fifteen)
	list = look()
	require.Len(t, list, 1)
	require.Equal(t, "「方案公示」公示仅 14 日，少于 15 日（依据：居务公开办法第三条）。", list[0].Sentence.Text)
	require.Equal(t, "15", list[0].Facts[ops.FactLeast])
	require.Equal(t, "养老服务\t统计表进社区 𠮷", firstOf(t, b, list[0].ID)[0].Title)
	require.Equal(t, basis, list[0].Basis)
	post("scheme", "方案公示（重新公示）", 15, fifteen)
	require.Empty(t, look(), "published again for long enough, under another title")

	post("list", "名单公示", 6, calendar.Workdays(5)) // Tuesday, 1 September, to Monday
	script.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
		Notice: "plain",
		Title:  "方案公示",
		Text:   "正文",
		From:   script.Next,
		Until:  "2026-09-02",
	})
	list = look()
	require.Len(t, list, 1, "no rule says how long the plain one must hang")
	require.Equal(t, "「名单公示」公示仅 4 个工作日，少于 5 个工作日（依据：居务公开办法第三条）。", list[0].Sentence.Text)
	require.Equal(t, "7", list[0].Facts[ops.FactLeast], "five working days from today")
	post("list", "名单公示", 7, calendar.Workdays(5))
	require.Empty(t, look())

	post("result", "结果公示", 1, fifteen)
	require.Len(t, look(), 1)
	script.Ends(procedure.Completed)
	require.Empty(t, look(), "a case that has ended")
}
