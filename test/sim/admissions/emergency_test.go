package admissions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// emergencyStory files an emergency for two communities, which starts today and ends some days later.
func emergencyStory(t *testing.T, days int, script func(w *sim.World, c *sim.Case)) {
	t.Helper()
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		form := sim.AdmissionApplication(w, w.Today())
		form["end"] = w.Today().AddDays(days).String()
		form["communities"] = []string{"0101", "0201"}
		form["urgent"] = true
		form["declaration"] = "临政发7号"
		w.Actor("0101", procedure.CommunityDirector)
		script(w, sim.MustFile(w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk), "admission", form))
	})
}

// payBoth pays and confirms the money, which at first does not reach one community.
func payBoth(c *sim.Case) {
	answerStage(c, "funding", procedure.Paid)
	answerStage(c, "handover", procedure.Received)
	answerStage(c, "handover", procedure.Missing)
	c.W.LoseEngine()
	answerStage(c, "funding", procedure.Paid)
	answerStage(c, "handover", procedure.Received)
}

// briefOf returns the case with the brief of an open stage, as its holder gets it.
func briefOf(c *sim.Case, stage string) string {
	task := sim.OpenTask(c, stage)
	return string(c.W.Actor(task.Holder.Unit, task.Holder.Role).Get("/cases/" + c.Number).Body)
}

func TestAnEmergencyThatEndsBeforeItsMeetingIsAdmittedAndPaid(t *testing.T) {
	emergencyStory(t, 2, func(w *sim.World, c *sim.Case) {
		filed := admissionFormOf(c)
		orders := sim.MessagesOf(w.Actor("0101", procedure.CommunityDirector), notify.Order)
		require.Len(t, orders, 1)
		require.Regexp(t, "请自今日起开展.*"+filed.Title, orders[0])
		admitUntil(c, "decision")
		passWorkingDays(w, 5)
		payBoth(admitUntil(c, "funding"))
		require.Equal(t, procedure.Completed, c.Case.State)
		filed.Reports = "none" // the work is over
		require.Equal(t, filed, admissionFormOf(c))
		require.Empty(t, w.ListedItems())
	})
}

func TestALapsedEmergencyIsStoppedAndPaid(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		lapse := sim.AddWorkingDays(w.Today(), admissionRegulariseDays)
		admitUntil(c, "joint-review")
		answerStage(c, "joint-review", procedure.Agree)
		passWorkingDays(w, 8)
		task := sim.OpenTask(c, "decision")
		require.Equal(t, lapse.String(), task.Day)
		sim.RequireWords(t, briefOf(c, "decision"), "逾期未反馈，不视为同意", lapse.Long()+"审定并公布")

		passWorkingDays(w, 3)
		require.Equal(t, sim.AddWorkingDays(lapse, admission.EntryDays).String(), sim.OpenTask(c, "decision").Day)

		passWorkingDays(w, admission.EntryDays)
		require.Equal(t, []string{"funding"}, sim.OpenStageNames(c))
		require.Contains(t, briefOf(c, "funding"), "admission.lapse")
		page := w.ReadPage(c.Number)
		require.Equal(t, "已失效，待结清经费", page.Case.EndName)
		require.Contains(t, page.Sentence.Text, "已失效，待结清经费。")
		require.False(t, w.Auditor.Get("/cases/"+c.Number+"/graph").Must().Mentions(procedure.MarkUnneeded))
		require.Contains(t, sim.MessagesOf(w.Actor("0101", procedure.CommunityDirector), notify.Order)[0], "请停止该项工作")
		sim.CorrectAndConfirm(c, sim.Object{"communities": []string{"0101", "0102"}})
		payBoth(c)
		require.Equal(t, procedure.Lapsed, c.Case.State)
	})
}

func withdraw(c *sim.Case) *sim.Response {
	return c.Act(sim.ApplicantOf(c), sim.Object{"action": procedure.ActWithdraw, "opinion": "不再申请。"})
}

func lastOrder(w *sim.World) string {
	return sim.MessagesOf(w.Actor("0101", procedure.CommunityDirector), notify.Order)[0]
}

func TestAnEmergencyThatIsNotAdmittedIsStoppedAndPaid(t *testing.T) {
	t.Parallel()
	for state, end := range map[procedure.CaseState]func(c *sim.Case){
		procedure.Refused:  func(c *sim.Case) { answerStage(c, "formal-review", procedure.Refuse) },
		procedure.Rejected: func(c *sim.Case) { answerStage(admitUntil(c, "decision"), "decision", procedure.Object) },
		procedure.Withdrawn: func(c *sim.Case) {
			answerStage(c, "formal-review", procedure.Supplement)
			answerStage(c, "correction", procedure.Abandon)
		},
	} {
		t.Run(string(state), func(t *testing.T) {
			emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
				end(c)
				require.Contains(t, lastOrder(w), "请停止该项工作")
				passWorkingDays(w, admissionRegulariseDays+1)
				payBoth(c)
				require.Equal(t, state, c.Case.State)
			})
		})
	}
}

func TestNothingIsOwedOnlyIfTheCommunitySaysSo(t *testing.T) {
	emergencyStory(t, 9, func(w *sim.World, c *sim.Case) {
		sim.SendAnswer(c, "formal-review", procedure.Refuse, sim.Reply{Opinion: "不是突发事件。"}).Must()
		answerStage(c, "funding", admission.NotBegun)
		answerStage(c, "handover", admission.NotBegun)
		answerStage(c, "handover", procedure.Missing)
		answerStage(c, "funding", admission.NotBegun)
		answerStage(c, "handover", admission.NotBegun)
		require.Equal(t, procedure.Refused, c.Case.State)
		require.Contains(t, w.ReadPage(c.Number).Sentence.Text, "不是突发事件")
	})
}

func TestAWithdrawnEmergencyIsStoppedAndPaid(t *testing.T) {
	t.Parallel()
	for state, play := range map[procedure.CaseState]func(c *sim.Case){
		procedure.Withdrawn: func(*sim.Case) {},
		procedure.Refused:   func(c *sim.Case) { answerStage(c, "formal-review", procedure.Refuse) },
		procedure.Cancelled: func(c *sim.Case) { admitUntil(c, "funding") },
	} {
		t.Run(string(state), func(t *testing.T) {
			emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
				play(c)
				withdraw(c).Must()
				w.Observe()
				sim.RequireWords(t, lastOrder(w), "请停止该项工作", "申请单位仍须拨付经费")
				require.Empty(t, w.ListedItems())
				require.Equal(t, sim.AddWorkingDays(w.Today(), 5).String(), sim.OpenTask(c, "funding").Day)

				payBoth(c)
				require.Equal(t, state, c.Case.State)
				require.Empty(t, sim.DebtsOf(sim.ApplicantOf(c)))
			})
		})
	}
}

func TestAnEmergencyThatIsWithdrawnHalfPaidWaitsForTheOtherCommunity(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		answerStage(admitUntil(c, "handover"), "handover", procedure.Received)
		withdraw(c).Must()
		w.LoseEngine()
		require.Contains(t, lastOrder(w), "请停止该项工作")
		answerStage(c, "handover", procedure.Received)
		require.Equal(t, procedure.Cancelled, c.Case.State)
		require.Empty(t, sim.DebtsOf(sim.ApplicantOf(c)))
	})
}

func TestATerminatedEmergencyIsOwedUntilItIsSettled(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		sim.Terminate(c, "重复发起。").Must()
		applicant := sim.ApplicantOf(c)
		require.Equal(t, sim.AddWorkingDays(w.Today(), 5).String(), sim.DebtsOf(applicant)[0].Day)
		director := w.Actor("0101", procedure.CommunityDirector)
		dispute := func(by *sim.Actor, note string) *sim.Response {
			return by.Post("/cases/"+c.Number+"/settlement/dispute", sim.Object{"note": note})
		}
		require.True(t, dispute(director, "未收到").Says("settlement.open"))

		for range 2 {
			sim.SettleDebt(applicant, c.Number).Must()
			require.Empty(t, sim.DebtsOf(applicant))
			require.True(t, dispute(applicant, "未收到").Says("settlement.forbidden"))
			require.True(t, dispute(director, " ").Says("settlement.note"))
			sim.RequireWords(t, string(director.Get("/cases/"+c.Number).Body), `"may_dispute":true`)
			dispute(director, "未收到").Must()
			require.Len(t, sim.DebtsOf(applicant), 1)
		}
		w.Observe()
		told := slicex.Filter(sim.MessagesOf(director, notify.Decided), func(text string) bool {
			return strings.Contains(text, "款项未结清")
		})
		require.Len(t, told, 2)
	})
}

func TestAnEmergencyThatIsWithdrawnAfterItsPaymentOwesNothing(t *testing.T) {
	emergencyStory(t, 60, func(_ *sim.World, c *sim.Case) {
		payBoth(admitUntil(c, "funding"))
		withdraw(c).Must()
		require.Empty(t, sim.DebtsOf(sim.ApplicantOf(c)))
	})
}

func TestAWithdrawnOrdinaryApplicationOwesNothing(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		withdraw(admitUntil(c, "funding")).Must()
		require.Empty(t, sim.DebtsOf(sim.ApplicantOf(c)))
	})
}

func TestARevokedEmergencyIsPaid(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		first := sim.OpenTask(admitUntil(c, "handover"), "handover").Holder
		answerStage(c, "handover", procedure.Received)
		c.Act(w.Actor(first.Unit, first.Role), sim.Object{"action": procedure.ActComplain, "opinion": "要求排名。"}).Must()
		w.Observe()
		answerStage(c, "inquiry", procedure.Revoke)
		require.Contains(t, lastOrder(w), "请停止该项工作")
		require.Empty(t, w.ListedItems())
		answerStage(c, "handover", procedure.Received)
		require.Equal(t, procedure.Revoked, c.Case.State)
	})
}

func TestARemovedCommunityIsPaidAndOnlyTheOtherReports(t *testing.T) {
	emergencyStory(t, 9, func(w *sim.World, c *sim.Case) {
		end := w.Today().AddDays(1)
		scope := sim.WholeForm(admitUntil(c, "decision"), sim.Object{
			"communities": []string{"0101"},
			"end":         end,
			"reports":     "final",
		})
		sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{Opinion: "缩小范围。", Form: scope}).Must()
		sim.RequireWords(t, lastOrder(w), "起止日期已变更", end.Long())
		require.Contains(t, sim.CopyReasons(c), "0201事项已变更，本社区无需继续开展该项工作；已开展的，申请单位仍须拨付经费")
		admitUntil(c, "funding")
		passWorkingDays(w, 3)
		payBoth(c)
		require.Equal(t, []string{"0101"}, openTaskUnits(c))
		answerStage(c, "progress", procedure.Report)
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestTheDueDayFollowsACorrectedUrgency(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		ordinary := sim.OpenTask(admitUntil(c, "decision"), "decision").Day
		sim.CorrectAndConfirm(c, sim.Object{"urgent": true, "declaration": "临政发7号"})
		require.Equal(t, sim.AddWorkingDays(w.Today(), admissionRegulariseDays).String(),
			sim.OpenTask(c, "decision").Day)
		sim.CorrectAndConfirm(c, sim.Object{"urgent": false})
		require.Equal(t, ordinary, sim.OpenTask(c, "decision").Day)
		w.LoseEngine()
	})
}

func TestAnInquiryIsReportedInItsOwnWords(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		director := w.Actor("0101", procedure.CommunityDirector)
		beginWork(c)
		for _, answer := range []procedure.Answer{admission.Rectified, procedure.Revoke} {
			c.Act(director, sim.Object{"action": procedure.ActComplain, "opinion": "要求排名。"}).Must()
			w.Observe()
			answerStage(c, "inquiry", answer)
		}
		require.Contains(t, sim.MessagesOf(director, notify.Decided)[1], "查实加码，已纠正")
		require.Contains(t, sim.MessagesOf(sim.ApplicantOf(c), notify.Closed)[0], "」撤销准入")
	})
}
