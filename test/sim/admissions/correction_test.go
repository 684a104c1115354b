package admissions

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/cases"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// admitUntil gives the first forward answer to every task of an admission until a stage is open.
func admitUntil(c *sim.Case, stage string) *sim.Case {
	for !c.At(stage) {
		task := c.OpenTasks()[0]
		answerStage(c, task.Stage, task.Options[0].Answer)
	}
	return c
}

// beginWork takes an admission to its first reporting period.
func beginWork(c *sim.Case) *sim.Case {
	admitUntil(c, "handover")
	for c.At("handover") {
		answerStage(c, "handover", procedure.Received)
	}
	c.W.Advance(sim.AtHour(admissionFormOf(c).Start, 11))
	return c
}

func openTaskUnits(c *sim.Case) []string {
	return slicex.Map(c.OpenTasks(), func(t cases.TaskView) string { return t.Holder.Unit })
}

func admissionStory(t *testing.T, script func(w *sim.World, c *sim.Case)) {
	t.Helper()
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) { script(w, sim.FileSampleAdmission(w, false)) })
}

func TestAnApplicationIsCorrectedFreelyUntilSomebodyHasAnswered(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		task := sim.OpenTask(c, "formal-review").ID
		sim.Correct(c, sim.ApplicantOf(c), sim.Object{
			"title":       "协助网点核对",
			"fen":         96_000,
			"communities": []string{"0102"},
		}).Must()
		require.Equal(t, "协助网点核对", c.Case.Title)
		require.Equal(t, []string{"formal-review"}, sim.OpenStageNames(c))
		require.Equal(t, task, sim.OpenTask(c, "formal-review").ID)
		answerStage(c, "formal-review", procedure.Accept)
		require.ElementsMatch(t, []string{w.StreetOf("0102"), "0102"}, openTaskUnits(c))

		admitUntil(c, "decision")
		sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{
			Opinion: "经费须足额。",
			Form:    sim.WholeForm(c, sim.Object{"fen": 100_000}),
		}).Must()
		require.True(t, c.At("publication"), "the meeting chooses among the corrected communities")
	})
}

func TestTheContactIsCorrectedWithoutATaskButAcceptedWorkIsNotMadeHeavier(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		r := sim.Correct(c, sim.ApplicantOf(c), sim.Object{"contact": sim.Object{"0": "孙老师"}})
		require.Equal(t, http.StatusUnprocessableEntity, r.Status, "an object in place of a text: %s", r)
		for _, stage := range []string{"joint-review", "funding", "handover"} {
			tasks := len(admitUntil(c, stage).Tasks)
			sim.Correct(c, sim.ApplicantOf(c), sim.Object{"contact": "孙老师 " + stage}).Must()
			require.Equal(t, "孙老师 "+stage, c.Form()["contact"])
			require.Len(t, c.Tasks, tasks)
		}

		answerStage(c, "handover", procedure.Received)
		days, fen := c.Form()["person_days"].(float64), c.Form()["fen"].(float64)
		for _, heavier := range []sim.Object{{"person_days": days + 1}, {"fen": fen - 1}} {
			require.True(t, sim.Correct(c, sim.ApplicantOf(c), heavier).Says("correction.final"), heavier)
		}
		sim.CorrectAndConfirm(c, sim.Object{"person_days": days - 1})
	})
}

func TestClericalChangesRepeatNoHearingAfterAStraightReturn(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		task := sim.OpenTask(admitUntil(c, "decision"), "decision")
		sim.Act(w.Actor(task.Holder.Unit, task.Holder.Role), task.ID, sim.Object{
			"action":    procedure.ActAnswer,
			"answer":    procedure.Return,
			"return_to": "formal-review",
			"mode":      procedure.Straight,
			"opinion":   "联系人不对。",
		}).Must()
		answerStage(c, "formal-review", procedure.Supplement)
		sim.SendAnswer(c, "correction", procedure.Submit, sim.Reply{
			Opinion: "已补正。",
			Form:    sim.WholeForm(c, sim.Object{"contact": "孙老师"}),
		}).Must()
		sim.CorrectAndConfirm(c, sim.Object{"title": "协助网点核对"})
		answerStage(c, "formal-review", procedure.Accept)
		require.Equal(t, []string{"decision"}, sim.OpenStageNames(c))

		sim.CorrectAndConfirm(c, sim.Object{"communities": []string{"0101", "0102", "0201"}})
		require.Equal(t, []string{"0102"}, openTaskUnits(c), "the skipped hearings still stand")
	})
}

func TestTheOrderOfASupplementedListIsCorrectedOnlyFromThatEntry(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		answerStage(c, "formal-review", procedure.Supplement)
		supplemented := sim.WholeForm(c, sim.Object{"communities": []string{"0101", "0102", "0201"}})
		sim.SendAnswer(c, "correction", procedure.Submit, sim.Reply{Opinion: "已补正。", Form: supplemented}).Must()

		sim.CorrectAndConfirm(c, sim.Object{"communities": []string{"0101", "0201", "0102"}})

		require.Equal(t, []any{"0101", "0201", "0102"}, c.Form()["communities"])
	})
}

func TestTheMeetingConfirmsAnAmountAndTheFundingFollows(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		admitUntil(c, "funding")
		start := admissionFormOf(c).Start.AddDays(3)
		right := sim.Object{"fen": 960_050, "start": start}
		roles := sim.ConfirmingRoles(sim.PreviewCorrection(c, sim.ApplicantOf(c), right))
		require.Equal(t, []procedure.Role{procedure.JointMeeting}, roles)
		sim.CorrectAndConfirm(c, right)
		require.Equal(t, []string{"funding"}, sim.OpenStageNames(c))
		require.Equal(t, "2 个社区，合计 19,201.00 元", sim.OpenTask(c, "funding").Subject)
		require.Equal(t, start.String(), sim.OpenTask(c, "funding").Day)

		answerStage(c, "funding", procedure.Paid)
		answerStage(c, "handover", procedure.Missing)
		answerStage(c, "handover", procedure.Received)
		sim.CorrectAndConfirm(c, sim.Object{"start": start.AddDays(2)})
		require.Equal(t, []string{"funding"}, sim.OpenStageNames(c))
		require.Equal(t, start.AddDays(2).String(), sim.OpenTask(c, "funding").Day)
		require.True(t, c.Waiting("start").Until.Equal(start.AddDays(2).Start()))

		rows := sim.PaymentsOf(c, sim.ApplicantOf(c))
		states := slicex.Map(rows, func(row payments.Row) payments.State { return row.State })
		require.Equal(t, []payments.State{payments.Returned, payments.Paid, payments.Due}, states)
		require.Equal(t, rows[0].Payee, rows[2].Payee, "the community that misses its money is paid again")
		require.EqualValues(t, 960_050, rows[2].Fen)
	})
}

func TestOnlyTheNewCommunitiesAndStreetsAreHeard(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		sim.CorrectAndConfirm(c, sim.Object{"communities": []string{"0101"}})
		due := sim.OpenTask(admitUntil(c, "decision"), "decision").Day
		passWorkingDays(w, 2)
		sim.CorrectAndConfirm(c, sim.Object{"communities": []string{"0101", "0201"}})
		require.ElementsMatch(t, []string{w.StreetOf("0201"), "0201"}, openTaskUnits(c))
		w.LoseEngine()
		answerStage(c, "street-hearing", procedure.Agree)
		answerStage(c, "community-hearing", procedure.Agree)
		require.Equal(t, []string{"decision"}, sim.OpenStageNames(c))
		require.Equal(t, due, sim.OpenTask(c, "decision").Day)
	})
}

func TestPublishedWorkLeavesTheListUntilANewCommunityIsHeard(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "funding")
		sim.CorrectAndConfirm(c, sim.Object{"communities": []string{"0101", "0102"}})
		require.Empty(t, w.ListedItems())
		require.Equal(t, []string{"0102"}, openTaskUnits(c))
		answerStage(c, "community-hearing", procedure.Agree)
		require.Equal(t, []string{"decision"}, sim.OpenStageNames(c))
		admitUntil(c, "handover")
		require.Len(t, w.ListedItems(), 1)
		require.ElementsMatch(t, []string{"0101", "0102"}, openTaskUnits(c))
		require.True(t,
			sim.Correct(c, sim.ApplicantOf(c), sim.Object{"communities": []string{"0101"}}).Says("correction.final"))
	})
}

func TestTheMeetingCorrectsWhatItHasDecided(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		task := sim.OpenTask(admitUntil(c, "decision"), "decision")
		meeting := w.Actor(task.Holder.Unit, task.Holder.Role)
		sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{
			By:      meeting,
			Opinion: "每社区 9600 元。",
			Form:    sim.WholeForm(c, sim.Object{"fen": 96_001}),
		}).Must()
		require.True(t, sim.Correct(c, sim.ApplicantOf(c), sim.Object{"fen": 960_000}).Says("correction.not_yours"))
		sim.Correct(c, meeting, sim.Object{"fen": 960_000}).Must()
		require.EqualValues(t, 96_001, c.Form()["fen"], "one person does not change the decided amount")
		sim.ConfirmCorrection(c)
		require.Equal(t, "2 个社区，合计 19,200.00 元", sim.OpenTask(admitUntil(c, "funding"), "funding").Subject)
	})
}

func TestTheListFollowsACorrectedAdmission(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		beginWork(c)
		want := w.ListedItems()[0]
		end := admissionFormOf(c).End.AddDays(5)
		want.Title = "协助网点核对"
		want.Part = "带路并说明用途"
		want.ValidUntil = end.String()
		sim.CorrectAndConfirm(c, sim.Object{"title": want.Title, "content": want.Part, "end": end})
		require.Equal(t, []procedure.ListItem{want}, w.ListedItems())
		sim.RequireWords(t, sim.NoticeTexts(c, "")[1], "变更：协助网点核对", "带路并说明用途", end.Long())
		sim.RequireWords(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection)[0], "现为：准入：协助网点核对", "带路并说明用途")
		require.True(t, c.Waiting("execution").Until.Equal(end.End()))
		w.LoseEngine()

		w.Advance(sim.AtHour(end, 11))
		require.True(t, c.Open())
		w.Advance(sim.AtHour(end.AddDays(1), 11))
		require.Empty(t, w.ListedItems())
		passWorkingDays(w, admissionClosingDays+1)
		require.Equal(t, procedure.Completed, c.Case.State)

		sim.CorrectAndConfirm(c, sim.Object{"title": "协助网点核查"})
		corrected := sim.NoticeTexts(c, procedure.NoticeOfCorrection)
		sim.RequireWords(t, corrected[len(corrected)-1], "（2026.3）", "现为：到期自动退出：协助网点核查")
	})
}

func TestReportingPeriodsFollowCorrectedDates(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "decision")
		sim.SendAnswer(c, "decision", procedure.Agree, sim.Reply{Form: sim.Object{"reports": "monthly"}}).Must()
		sim.CorrectAndConfirm(c, sim.Object{"end": admissionFormOf(c).Start.AddDays(80)})
		start := admissionFormOf(beginWork(c)).Start
		answerStage(c, "progress", procedure.Report)
		waiting := openTaskUnits(c)
		sim.CorrectAndConfirm(c, sim.Object{"start": start.AddDays(4)})
		require.Empty(t, c.OpenTasks(), "the work has not begun")
		w.Advance(sim.AtHour(start.AddDays(4), 11))
		require.Equal(t, waiting, openTaskUnits(c), "a report stands")
		periodEnd := start.AddDays(4).AddMonths(1).AddDays(-1)
		require.Equal(t, sim.AddWorkingDays(periodEnd.AddDays(-1), 1).String(), sim.OpenTask(c, "progress").Day)

		w.Advance(sim.AtHour(start.AddDays(10), 11))
		sim.CorrectAndConfirm(c, sim.Object{"end": start.AddDays(8)})
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Empty(t, w.ListedItems())
	})
}

func TestUnfundedWorkLapsesOnItsCorrectedLastDay(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		end := admissionFormOf(admitUntil(c, "funding")).End.AddDays(7)
		sim.CorrectAndConfirm(c, sim.Object{"end": end})
		w.Advance(sim.AtHour(end, 11))
		require.True(t, c.Open())
		w.Advance(sim.AtHour(end.AddDays(1), 11))
		require.Equal(t, procedure.Lapsed, c.Case.State)
	})
}

func TestUrgencyFollowsACorrection(t *testing.T) {
	admissionStory(t, func(w *sim.World, calm *sim.Case) {
		urgent := sim.FileSampleAdmission(w, true)
		sim.CorrectAndConfirm(urgent, sim.Object{"urgent": false})
		sim.CorrectAndConfirm(calm, sim.Object{"urgent": true, "declaration": "临政发7号"})
		require.Contains(t, sim.CopyReasons(urgent), "0101事项已变更，无需按紧急事项先行承担该项工作")
		require.Regexp(t, "^0101请自.*起开展", sim.CopyReasons(calm)[0])
		passWorkingDays(w, admissionRegulariseDays+1)
		require.True(t, urgent.Open())
		require.Equal(t, procedure.Lapsed, calm.Case.State)
	})
}

func TestACorrectedRefusalGetsANewReceiptAndReachesTheRightDepartment(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		departments := w.UnitsFor(procedure.DepartmentClerk)
		c := sim.MustFile(w.Actor("0101", procedure.CommunityDirector), "refusal", sim.Object{
			"matter":     "每周上报扫马率",
			"department": departments[0],
		})
		lastReceipt := func() string {
			receipts := sim.EventsOf[procedure.Issued](c, procedure.ReceiptIssued)
			return receipts[len(receipts)-1].Value.Text
		}
		sim.Correct(c, sim.ApplicantOf(c), sim.Object{"matter": "每周上报扫码率", "department": departments[1]}).Must()
		require.Contains(t, lastReceipt(), "每周上报扫码率")
		require.Equal(t, departments[1:2], openTaskUnits(c))

		sim.SendAnswer(c, "response", refusal.Stop, sim.Reply{}).Must()
		require.True(t,
			sim.Correct(c, sim.ApplicantOf(c), sim.Object{"department": departments[0]}).Says("correction.final"))
		sim.CorrectAndConfirm(c, sim.Object{"matter": "每月上报扫码率"})
		require.Contains(t, lastReceipt(), "每月上报扫码率")
	})
}

func TestACorrectedRevisionPublishesTheRightItems(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		adding := func(title string) []sim.Object {
			return []sim.Object{{"op": "add", "item": sim.Object{"no": "", "title": title, "kind": "assist"}}}
		}
		office := w.Actor(sim.DepartmentsWith(procedure.AdmissionOffice)[0], procedure.AdmissionOffice)
		c := sim.MustFile(office, "revision", sim.Object{"title": "年度调整", "why": "工作有变化。", "changes": adding("协助普察")})
		admitUntil(c, "publication")
		sim.Correct(c, office, sim.Object{"changes": adding("协助普查")}).Must()
		require.True(t, sim.SendAnswer(c, "publication", procedure.Publish, sim.Reply{}).Says("correction.holds"))
		sim.SendAnswer(c, procedure.ConfirmationStage, procedure.Reconsider, sim.Reply{}).Must()
		require.Equal(t, []string{"decision"}, sim.OpenStageNames(c))
		answerStage(admitUntil(c, "publication"), "publication", procedure.Publish)
		require.Equal(t, "协助普查", w.ListedItems()[0].Title)
	})
}
