package sim

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
)

// toJointReview has the application accepted and heard.
func toJointReview(w *World, c *Case) {
	Say(AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice), c.OpenTasks()[0].ID, procedure.Accept).Must()
	for _, t := range c.OpenTasks() {
		Say(w.Actor(t.Holder.Unit, t.Holder.Role), t.ID, procedure.Agree).Must()
	}
}

func TestRecusal_NoTaskIsHandedToTheApplicant(t *testing.T) {
	Story(t, func(w *World) {
		clerk := AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk)
		head := AppointOnly(w, StatisticsBureau, procedure.DepartmentHead)
		office := AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
		task := Apply(w, clerk).OpenTasks()[0].ID
		for _, how := range []procedure.Action{
			procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
		} {
			for _, to := range []*Actor{clerk, head} {
				require.True(t, Hand(office, task, how, to).Says("target.recused"), "%s to %s", how, to.Role)
			}
		}
		require.True(t, Hand(w.Operator, task, procedure.ActTransfer, clerk).Says("target.recused"))
		require.True(t, Act(office, task, Object{
			"action": procedure.ActTransfer,
			"target": Object{"unit": StatisticsBureau, "role": procedure.DepartmentHead},
		}).Says("target.recused"))

		outsider := w.Appoint(FinanceBureau, procedure.PurchaseOffice)
		Hand(office, task, procedure.ActTransfer, outsider).Must()
		var work admin.OpenWork
		w.Admin.Post("/users/"+outsider.User+"/handover", Object{"to": clerk.User, "reason": "调离"}).Into(&work)
		i := slices.IndexFunc(work.Tasks, func(h cases.HandedTask) bool { return h.Task == task })
		require.Contains(t, work.Tasks[i].Refused, "应当回避")
		require.True(t, Say(clerk, task, procedure.Accept).Says("task.not_holder"))
	})
}

func TestRecusal_DeputiesAndSecondPosts(t *testing.T) {
	Story(t, func(w *World) {
		clerk := AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk)
		office := AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
		c := Apply(w, clerk)
		task, today := c.OpenTasks()[0].ID, w.Today().String()
		delegate := func(from, to *Actor) {
			from.Post("/delegations", Object{"to": to.User, "kinds": []string{}, "begin": today, "end": today}).Must()
		}
		delegate(office, clerk)
		require.True(t, Say(clerk, task, procedure.Accept).Says("task.recused"), "as the office's deputy")

		second := SecondPost(w, clerk, SocialWorkOffice, procedure.AdmissionOffice, today)
		require.True(t, Say(second, task, procedure.Accept).Says("task.recused"), "in a second post")
		var desk record.Page[cases.TaskRow]
		second.Get("/tasks?box=todo").Into(&desk)
		require.Contains(t, desk.Items[0].Actions[0].WhyNot, "您是本件的申请人，应当回避")

		deputy := w.Appoint(FinanceBureau, procedure.PurchaseOffice)
		delegate(clerk, deputy)
		require.True(t, Say(deputy, task, procedure.Accept).Says("task.recused"), "in the applicant's name")

		require.Equal(t, SocialWorkOffice, c.OpenTasks()[0].Holder.Unit, "a colleague is there")
		Say(office, task, procedure.Supplement).Must()
		Say(clerk, c.OpenTasks()[0].ID, procedure.Submit).Must() // his own work
	})
}

func TestRecusal_TheTaskGoesOneLevelUp(t *testing.T) {
	Story(t, func(w *World) {
		clerk := AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk)
		office := AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
		above := AppointOnly(w, GovernmentOffice, procedure.GovernmentOffice)
		earlier := Apply(w, clerk)
		SecondPost(w, clerk, SocialWorkOffice, procedure.AdmissionOffice, w.Today().String())
		w.Dismiss(office)
		w.Observe()
		for _, c := range []*Case{earlier, Apply(w, clerk)} { // while the task is open, and when it opens
			task := c.OpenTasks()[0]
			require.Equal(t, procedure.GovernmentOffice, task.Holder.Role)
			require.Contains(t, RecordOf(c), "区委社会工作部的准入办是本件的申请人，应当回避，改交 区政府办")
			Say(above, task.ID, procedure.Accept).Must()
			require.True(t, c.At("street-hearing"))
			require.Equal(t, http.StatusOK, above.Post("/cases/"+c.Number+"/forecast", Object{}).Status)
		}
	})
}

func TestRecusal_WithNobodyAboveTheCaseSaysSoAndGoesOnAfterAnAppointment(t *testing.T) {
	Story(t, func(w *World) {
		clerk := AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk)
		DismissAll(w, SocialWorkOffice, procedure.AdmissionOffice)
		DismissAll(w, GovernmentOffice, "")
		SecondPost(w, clerk, SocialWorkOffice, procedure.AdmissionOffice, w.Today().String())
		c := Apply(w, clerk)
		require.Contains(t, c.Sentence.Text, "应当回避，上级也无人可接办")
		found, err := ops.UnmannedDetector{Tasks: w.Program.Store.Reader()}.Detect(t.Context(), w.Now())
		require.NoError(t, err)
		require.Len(t, found, 1)
		require.Contains(t, found[0].Sentence.Text, "应当回避")
		office := w.Appoint(SocialWorkOffice, procedure.AdmissionOffice)
		w.Observe()
		require.False(t, c.Case.Unmanned)
		Say(office, c.OpenTasks()[0].ID, procedure.Accept).Must()
	})
}

func TestVacancy_ACountersignatureIsSeatedWithAllItsHolders(t *testing.T) {
	t.Parallel()
	const seedWithoutMembers = 15
	PlayScript(t, seedWithoutMembers, ModelNamed("admission"), func(w *World) {
		require.Empty(t, w.Holders("", procedure.AdmissionMember))
		c := Apply(w, AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk))
		toJointReview(w, c)
		require.Contains(t, c.Sentence.Text, "尚无单位设有「联审成员」岗位，请系统管理员任命")
		require.True(t, Hand(w.Operator, c.OpenTasks()[0].ID, procedure.ActTransfer,
			w.Actor(SocialWorkOffice, procedure.AdmissionOffice)).Says("transfer.cosigned"))

		var members []*Actor
		for _, unit := range DepartmentsWith(procedure.AdmissionMember) {
			members = append(members, w.Appoint(unit, procedure.AdmissionMember))
		}
		w.Observe()
		require.False(t, c.Case.Unmanned)
		require.Len(t, c.OpenTasks(), 3)
		require.Equal(t, http.StatusOK, w.Operator.Post("/cases/"+c.Number+"/forecast", Object{}).Status)
		for i, task := range c.OpenTasks() {
			require.True(t, c.At("joint-review"))
			Say(members[i], task.ID, procedure.Agree).Must()
		}
		require.True(t, c.At("decision"))
	})
}

func TestVacancy_TheSweepSeatsATermThatBeginsLater(t *testing.T) {
	Story(t, func(w *World) {
		office := AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
		c := Apply(w, AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk))
		w.Dismiss(office)
		begins := w.Today().AddDays(20)
		successor := SecondPost(w, w.Appoint(FinanceBureau, procedure.PurchaseOffice), SocialWorkOffice,
			procedure.AdmissionOffice, begins.String())
		require.Contains(t, c.Sentence.Text, "岗位空缺")

		w.Advance(begins.Start().Add(9 * time.Hour))
		for range 2 {
			require.NoError(t, w.Program.Reseat(t.Context()))
		}
		w.Observe()
		require.Len(t, EventsOf[procedure.Moved](c, procedure.TaskMoved), 1)
		require.False(t, c.Case.Unmanned)
		require.Equal(t, procedure.CardRed, c.Case.Card)
		Say(successor, c.OpenTasks()[0].ID, procedure.Accept).Must()
		require.False(t, EventsOf[procedure.Answered](c, procedure.TaskAnswered)[0].Value.Late)
	})
}

// overdue is an application that has lain with the office past its deadline.
func overdue(w *World) (c *Case, office, other *Actor) {
	AppointOnly(w, GovernmentOffice, procedure.GovernmentOffice)
	office = AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
	other = w.Appoint(FinanceBureau, procedure.PurchaseOffice)
	c = Apply(w, AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk))
	w.Advance(w.Today().AddDays(20).Start().Add(10 * time.Hour))
	return c, office, other
}

// lateByUnit is how many late tasks the report on efficiency gives each unit.
func lateByUnit(t *testing.T, w *World) map[string]int {
	sums, err := w.Program.Store.Reader().SpellSums(t.Context(), record.Scope{{Everything: true}}, calendar.Official(),
		record.SpellFilter{From: w.Today().AddDays(-60), To: w.Today()})
	require.NoError(t, err)
	late := map[string]int{}
	for _, s := range sums {
		late[s.Unit] += s.Late
	}
	return late
}

func TestLateness_StaysWithWhoCausedIt(t *testing.T) {
	t.Parallel()
	for _, how := range []procedure.Action{procedure.ActAddBefore, procedure.ActDelegate, procedure.ActTransfer} {
		t.Run(string(how), func(t *testing.T) {
			Story(t, func(w *World) {
				c, office, other := overdue(w)
				Hand(office, c.OpenTasks()[0].ID, how, other).Must()
				task := c.OpenTasks()[0]
				require.Empty(t, task.Card)
				require.Equal(t, AddWorkingDays(w.Today(), 1).String(), task.Day)
				require.Equal(t, procedure.CardRed, c.Case.Card)
				require.Regexp(t, `^当前等待 `+other.Name+`.*本环节已超期 \d+ 个工作日，超期时由 区委社会工作部 承办`, c.Sentence.Text)

				answer := map[procedure.Action]procedure.Answer{
					procedure.ActAddBefore: procedure.Agree,
					procedure.ActDelegate:  procedure.Known,
					procedure.ActTransfer:  procedure.Accept,
				}
				Say(other, task.ID, answer[how]).Must()
				if c.At("formal-review") {
					require.Equal(t, procedure.CardRed, c.OpenTasks()[0].Card)
					Say(office, c.OpenTasks()[0].ID, procedure.Accept).Must()
				}
				for _, e := range EventsOf[procedure.Answered](c, procedure.TaskAnswered) {
					require.Equal(t, e.Actor.User == office.User, e.Value.Late, e.Text)
				}
				late := lateByUnit(t, w)
				require.Equal(t, []int{1, 0}, []int{late[SocialWorkOffice], late[FinanceBureau]})
			})
		})
	}
}

func TestLateness_BeginsForTheNewHolderWhenHisTimeEnds(t *testing.T) {
	Story(t, func(w *World) {
		c, _, other := overdue(w)
		task := c.OpenTasks()[0].ID
		Hand(w.Operator, task, procedure.ActTransfer, other).Must()
		before := len(EventsOf[procedure.Reminded](c, procedure.TaskReminded))
		w.Advance(w.Now().AddDate(0, 0, 12))
		var rungs []procedure.Rung
		for _, e := range EventsOf[procedure.Reminded](c, procedure.TaskReminded)[before:] {
			rungs = append(rungs, e.Value.Rung)
		}
		require.Equal(t, []procedure.Rung{procedure.RungRed, procedure.RungEscalate}, rungs)
		Say(other, task, procedure.Accept).Must()
		late := lateByUnit(t, w)
		require.Equal(t, []int{1, 1}, []int{late[SocialWorkOffice], late[FinanceBureau]})
	})
}

func TestLateness_NotOfASuccessorButOfWhoComesBack(t *testing.T) {
	Story(t, func(w *World) {
		c, office, other := overdue(w)
		for _, disabled := range []bool{true, false} {
			w.Admin.Do(http.MethodPut, "/users/"+office.User, Object{"disabled": disabled}).Must()
			w.Observe()
			require.Equal(t, disabled, c.Case.Unmanned)
			require.Equal(t, procedure.CardRed, c.OpenTasks()[0].Card)
		}
		w.Admin.Post("/users/"+office.User+"/handover", Object{"to": other.User, "reason": "调离"}).Must()
		w.Observe()
		require.Empty(t, c.OpenTasks()[0].Card)
		require.Equal(t, 1, lateByUnit(t, w)[SocialWorkOffice])
		require.Contains(t, MessagesOf(other, notify.Opened)[0], "到期")
		require.NotContains(t, MessagesOf(other, notify.Moved)[0], "到期", "the leaver's day is not the successor's")
	})
}

func TestLateness_NotOfWhoWaitsForASigner(t *testing.T) {
	Story(t, func(w *World) {
		office := AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
		signer := w.Appoint(FinanceBureau, procedure.PurchaseOffice)
		c := Apply(w, AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk))
		Hand(office, c.OpenTasks()[0].ID, procedure.ActAddBefore, signer).Must()
		w.Advance(w.Today().AddDays(20).Start().Add(10 * time.Hour))
		Say(signer, c.OpenTasks()[0].ID, procedure.Agree).Must()
		Say(office, c.OpenTasks()[0].ID, procedure.Accept).Must()
		late := lateByUnit(t, w)
		require.Equal(t, []int{0, 1}, []int{late[SocialWorkOffice], late[FinanceBureau]})
	})
}

func TestVacancy_ASuperiorWhoIsAppointedLaterCanBeTold(t *testing.T) {
	Story(t, func(w *World) {
		DismissAll(w, "", procedure.Supervision)
		DismissAll(w, "", procedure.GovernmentOffice)
		w.Actor(SocialWorkOffice, procedure.AdmissionOffice)
		c := Apply(w, w.Actor(StatisticsBureau, procedure.DepartmentClerk))
		escalate := func() *Response {
			return w.Operator.Post("/tasks/"+c.OpenTasks()[0].ID+"/actions", Object{
				"action":  procedure.ActEscalate,
				"opinion": "久未办理。",
			})
		}
		require.Contains(t, escalate().Problem.Detail, "请在管理员任命")
		w.Appoint(GovernmentOffice, procedure.GovernmentOffice)
		escalate().Must()
		w.Observe()
		reminders := EventsOf[procedure.Reminded](c, procedure.TaskReminded)
		require.Equal(t, GovernmentOffice, reminders[len(reminders)-1].Value.To.Unit)
	})
}
