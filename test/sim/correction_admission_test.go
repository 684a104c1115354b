package sim

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// applicantOf returns somebody in the post that has filed a case.
func applicantOf(c *Case) *Actor { return c.W.Actor(c.Case.Unit, c.Case.InitiatorRole) }

// correctAndConfirm has the applicant correct some values, and everybody who is asked agree.
func correctAndConfirm(c *Case, values Object) {
	correct(c, applicantOf(c), values).Must()
	confirmCorrection(c)
}

// admitUntil gives the first forward answer to every task of an admission until a stage is open.
func admitUntil(c *Case, stage string) *Case {
	for !c.At(stage) {
		task := c.OpenTasks()[0]
		answerStage(c, task.Stage, task.Options[0].Answer)
	}
	return c
}

// beginWork takes an admission to its first reporting period.
func beginWork(c *Case) *Case {
	admitUntil(c, "handover")
	for c.At("handover") {
		answerStage(c, "handover", procedure.Received)
	}
	c.W.Advance(atHour(admissionFormOf(c).Start, 11))
	return c
}

func openTaskUnits(c *Case) []string {
	return procedure.Map(c.OpenTasks(), func(t cases.TaskView) string { return t.Holder.Unit })
}

func copyReasons(c *Case) []string {
	var reasons []string
	for _, e := range EventsOf[procedure.Copied](c, procedure.CaseCopied) {
		reasons = append(reasons, e.Value.To.Unit+e.Value.Why)
	}
	return reasons
}

func admissionStory(t *testing.T, script func(w *World, c *Case)) {
	t.Helper()
	t.Parallel()
	inCalmDistrict(t, func(w *World) { script(w, fileSampleAdmission(w, false)) })
}

func TestAnApplicationIsCorrectedFreelyUntilSomebodyHasAnswered(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		task := openTask(c, "formal-review").ID
		correct(c, applicantOf(c), Object{"title": "协助网点核对", "fen": 96_000, "communities": []string{"0102"}}).Must()
		require.Equal(t, "协助网点核对", c.Case.Title)
		require.Equal(t, []string{"formal-review"}, openStageNames(c))
		require.Equal(t, task, openTask(c, "formal-review").ID)
		answerStage(c, "formal-review", procedure.Accept)
		require.ElementsMatch(t, []string{w.StreetOf("0102"), "0102"}, openTaskUnits(c))

		admitUntil(c, "decision")
		sendAnswer(c, "decision", procedure.AgreeIf, reply{opinion: "经费须足额。", form: wholeForm(c, Object{"fen": 100_000})}).Must()
		require.True(t, c.At("publication"), "the meeting chooses among the corrected communities")
	})
}

func TestAnObjectInPlaceOfATextIsRefused(t *testing.T) {
	admissionStory(t, func(_ *World, c *Case) {
		r := correct(c, applicantOf(c), Object{"contact": Object{"0": "孙老师"}})
		require.Equal(t, http.StatusUnprocessableEntity, r.Status, "%s", r)
	})
}

func TestTheContactIsCorrectedWithoutATask(t *testing.T) {
	admissionStory(t, func(_ *World, c *Case) {
		for _, stage := range []string{"joint-review", "funding", "handover"} {
			tasks := len(admitUntil(c, stage).Tasks)
			correct(c, applicantOf(c), Object{"contact": "孙老师 " + stage}).Must()
			require.Equal(t, "孙老师 "+stage, c.Form()["contact"])
			require.Len(t, c.Tasks, tasks)
		}
	})
}

func TestClericalChangesRepeatNoHearingAfterAStraightReturn(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		task := openTask(admitUntil(c, "decision"), "decision")
		act(w.Actor(task.Holder.Unit, task.Holder.Role), task.ID, Object{"action": procedure.ActAnswer, "answer": procedure.Return,
			"return_to": "formal-review", "mode": procedure.Straight, "opinion": "联系人不对。"}).Must()
		answerStage(c, "formal-review", procedure.Supplement)
		sendAnswer(c, "correction", procedure.Submit, reply{opinion: "已补正。", form: wholeForm(c, Object{"contact": "孙老师"})}).Must()
		correctAndConfirm(c, Object{"title": "协助网点核对"})
		answerStage(c, "formal-review", procedure.Accept)
		require.Equal(t, []string{"decision"}, openStageNames(c))

		correctAndConfirm(c, Object{"communities": []string{"0101", "0102", "0201"}})
		require.Equal(t, []string{"0102"}, openTaskUnits(c), "the skipped hearings still stand")
	})
}

func TestTheOrderOfASupplementedListIsCorrectedOnlyFromThatEntry(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		answerStage(c, "formal-review", procedure.Supplement)
		supplemented := wholeForm(c, Object{"communities": []string{"0101", "0102", "0201"}})
		sendAnswer(c, "correction", procedure.Submit, reply{opinion: "已补正。", form: supplemented}).Must()

		correctAndConfirm(c, Object{"communities": []string{"0101", "0201", "0102"}})

		require.Equal(t, []any{"0101", "0201", "0102"}, c.Form()["communities"])
	})
}

func TestTheMeetingConfirmsAnAmountAndTheFundingFollows(t *testing.T) {
	admissionStory(t, func(_ *World, c *Case) {
		admitUntil(c, "funding")
		start := admissionFormOf(c).Start.AddDays(3)
		right := Object{"fen": 960_050, "start": start}
		roles := confirmingRoles(previewCorrection(c, applicantOf(c), right))
		require.Equal(t, []procedure.Role{procedure.JointMeeting}, roles)
		correctAndConfirm(c, right)
		require.Equal(t, []string{"funding"}, openStageNames(c))
		require.Equal(t, "2 个社区，合计 19,201.00 元", openTask(c, "funding").Subject)
		require.Equal(t, start.String(), openTask(c, "funding").Day)

		answerStage(c, "funding", procedure.Paid)
		answerStage(c, "handover", procedure.Missing)
		answerStage(c, "handover", procedure.Received)
		correctAndConfirm(c, Object{"start": start.AddDays(2)})
		require.Equal(t, []string{"funding"}, openStageNames(c))
		require.Equal(t, start.AddDays(2).String(), openTask(c, "funding").Day)
		require.True(t, c.Waiting("start").Until.Equal(start.AddDays(2).Start()))
	})
}

func TestOnlyTheNewCommunitiesAndStreetsAreHeard(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		correctAndConfirm(c, Object{"communities": []string{"0101"}})
		due := openTask(admitUntil(c, "decision"), "decision").Day
		passWorkingDays(w, 2)
		correctAndConfirm(c, Object{"communities": []string{"0101", "0201"}})
		require.ElementsMatch(t, []string{w.StreetOf("0201"), "0201"}, openTaskUnits(c))
		w.loseEngine()
		answerStage(c, "street-hearing", procedure.Agree)
		answerStage(c, "community-hearing", procedure.Agree)
		require.Equal(t, []string{"decision"}, openStageNames(c))
		require.Equal(t, due, openTask(c, "decision").Day)
	})
}

func TestPublishedWorkLeavesTheListUntilANewCommunityIsHeard(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		admitUntil(c, "funding")
		correctAndConfirm(c, Object{"communities": []string{"0101", "0102"}})
		require.Empty(t, w.listedItems())
		require.Equal(t, []string{"0102"}, openTaskUnits(c))
		answerStage(c, "community-hearing", procedure.Agree)
		require.Equal(t, []string{"decision"}, openStageNames(c))
		admitUntil(c, "handover")
		require.Len(t, w.listedItems(), 1)
		require.ElementsMatch(t, []string{"0101", "0102"}, openTaskUnits(c))
		require.True(t, correct(c, applicantOf(c), Object{"communities": []string{"0101"}}).Says("correction.final"))
	})
}

func TestTheMeetingCorrectsWhatItHasDecided(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		task := openTask(admitUntil(c, "decision"), "decision")
		meeting := w.Actor(task.Holder.Unit, task.Holder.Role)
		sendAnswer(c, "decision", procedure.AgreeIf, reply{by: meeting, opinion: "每社区 9600 元。", form: wholeForm(c, Object{"fen": 96_001})}).Must()
		require.True(t, correct(c, applicantOf(c), Object{"fen": 960_000}).Says("correction.not_yours"))
		correct(c, meeting, Object{"fen": 960_000}).Must()
		require.Equal(t, "2 个社区，合计 19,200.00 元", openTask(admitUntil(c, "funding"), "funding").Subject)
	})
}

func TestTheListFollowsACorrectedAdmission(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		beginWork(c)
		want := w.listedItems()[0]
		end := admissionFormOf(c).End.AddDays(5)
		want.Title, want.Part, want.ValidUntil = "协助网点核对", "带路并说明用途", end.String()
		correctAndConfirm(c, Object{"title": want.Title, "content": want.Part, "end": end})
		require.Equal(t, []procedure.ListItem{want}, w.listedItems())
		requireWords(t, noticeTexts(c, "")[1], "更正：协助网点核对", "带路并说明用途", end.Long())
		requireWords(t, noticeTexts(c, procedure.NoticeOfCorrection)[0], "现为：准入：协助网点核对", "带路并说明用途")
		require.True(t, c.Waiting("execution").Until.Equal(end.End()))
		w.loseEngine()

		w.Advance(atHour(end, 11))
		require.True(t, c.Open())
		w.Advance(atHour(end.AddDays(1), 11))
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Empty(t, w.listedItems())

		correctAndConfirm(c, Object{"title": "协助网点核查"})
		corrected := noticeTexts(c, procedure.NoticeOfCorrection)
		requireWords(t, corrected[len(corrected)-1], "（2026.3）", "现为：协助网点核查")
	})
}

func TestReportingPeriodsFollowCorrectedDates(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		start := admissionFormOf(beginWork(c)).Start
		answerStage(c, "progress", procedure.Report)
		waiting := openTaskUnits(c)
		correctAndConfirm(c, Object{"start": start.AddDays(4)})
		require.Empty(t, c.OpenTasks(), "the work has not begun")
		w.Advance(atHour(start.AddDays(4), 11))
		require.Equal(t, waiting, openTaskUnits(c), "a report stands")
		require.Equal(t, start.AddDays(4).AddMonths(1).AddDays(-1).String(), openTask(c, "progress").Day)

		w.Advance(atHour(start.AddDays(10), 11))
		correctAndConfirm(c, Object{"end": start.AddDays(8)})
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Empty(t, w.listedItems())
	})
}

func TestUnfundedWorkLapsesOnItsCorrectedLastDay(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		end := admissionFormOf(admitUntil(c, "funding")).End.AddDays(7)
		correctAndConfirm(c, Object{"end": end})
		w.Advance(atHour(end, 11))
		require.True(t, c.Open())
		w.Advance(atHour(end.AddDays(1), 11))
		require.Equal(t, procedure.Lapsed, c.Case.State)
	})
}

func TestUrgencyFollowsACorrection(t *testing.T) {
	admissionStory(t, func(w *World, calm *Case) {
		urgent := fileSampleAdmission(w, true)
		correctAndConfirm(urgent, Object{"urgent": false})
		correctAndConfirm(calm, Object{"urgent": true, "declaration": "临政发7号"})
		require.Contains(t, copyReasons(urgent), "0101申请已经更正，不用按紧急事项先行承担这项工作")
		require.Contains(t, copyReasons(calm), "0101紧急事项先行进入，正在补办手续")
		passWorkingDays(w, admissionRegulariseDays+1)
		require.True(t, urgent.Open())
		require.Equal(t, procedure.Lapsed, calm.Case.State)
	})
}

func TestACorrectedRefusalGetsANewReceiptAndReachesTheRightDepartment(t *testing.T) {
	story(t, func(w *World) {
		departments := w.unitsFor(procedure.DepartmentClerk)
		c := mustFile(w.Actor("0101", procedure.CommunityDirector), "refusal", Object{"matter": "每周上报扫马率", "department": departments[0]})
		lastReceipt := func() string {
			receipts := EventsOf[procedure.Issued](c, procedure.ReceiptIssued)
			return receipts[len(receipts)-1].Value.Text
		}
		correct(c, applicantOf(c), Object{"matter": "每周上报扫码率", "department": departments[1]}).Must()
		require.Contains(t, lastReceipt(), "每周上报扫码率")
		require.Len(t, c.OpenTasks(), 3)
		require.Equal(t, departments[1], openTask(c, "department-knows").Holder.Unit)

		for c.Open() {
			sendAnswer(c, c.OpenTasks()[0].Stage, procedure.Known, reply{}).Must()
		}
		require.True(t, correct(c, applicantOf(c), Object{"department": departments[0]}).Says("correction.final"))
		correctAndConfirm(c, Object{"matter": "每月上报扫码率"})
		require.Contains(t, lastReceipt(), "每月上报扫码率")
	})
}

func TestACorrectedRevisionPublishesTheRightItems(t *testing.T) {
	story(t, func(w *World) {
		adding := func(title string) []Object {
			return []Object{{"op": "add", "item": Object{"no": "", "title": title, "kind": "assist"}}}
		}
		office := w.Actor(departmentsWith(procedure.AdmissionOffice)[0], procedure.AdmissionOffice)
		c := mustFile(office, "revision", Object{"title": "年度调整", "why": "工作有变化。", "changes": adding("协助普察")})
		admitUntil(c, "publication")
		correct(c, office, Object{"changes": adding("协助普查")}).Must()
		require.True(t, sendAnswer(c, "publication", procedure.Publish, reply{}).Says("correction.holds"))
		sendAnswer(c, procedure.ConfirmationStage, procedure.Reconsider, reply{}).Must()
		require.Equal(t, []string{"decision"}, openStageNames(c))
		answerStage(admitUntil(c, "publication"), "publication", procedure.Publish)
		require.Equal(t, "协助普查", w.listedItems()[0].Title)
	})
}
