package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

// batchRow returns the holder of a case's task at a stage, and the task's row as the console asks for it.
func batchRow(t *testing.T, c *sim.Case, stage string) (*sim.Actor, cases.TaskRow) {
	t.Helper()
	task := sim.OpenTask(c, stage)
	holder := c.W.Actor(task.Holder.Unit, task.Holder.Role)
	var page record.Page[cases.TaskRow]
	holder.Get("/tasks?batch=true&limit=200").Must().Into(&page)

	row, isListed := slicex.Find(page.Items, func(row cases.TaskRow) bool { return row.Task.ID == task.ID })
	require.True(t, isListed)
	return holder, row
}

func batchAnswers(row cases.TaskRow) []procedure.Answer {
	return slicex.FilterMap(row.Actions, func(a cases.ActionView) (procedure.Answer, bool) {
		return a.Answer, a.AllowsBatch
	})
}

// tickedAnswer returns the request with which a batch answers a row.
func tickedAnswer(row cases.TaskRow, answer procedure.Answer) sim.Object {
	return sim.Object{"action": procedure.ActAnswer, "answer": answer, "seen": row.Batch.Seen}
}

func fileAllowances(w *sim.World, elders ...string) (filed []*sim.Case, director *sim.Actor) {
	kind, community := publishBound(w, "allowance"), w.Communities[0].Code
	director = sim.AppointOnly(w, community, procedure.CommunityDirector)
	for i, elder := range elders {
		filed = append(filed, sim.MustFile(director, kind, sim.Object{
			"elder":     elder,
			"community": community,
			"card":      identity.NewCard("990101", w.Today().AddMonths(-82*12), i+1),
			"phone":     "13900000000",
			"bank":      "示例银行",
			"account":   "62220001",
			"papers":    []string{director.Attach()},
		}))
	}
	return filed, director
}

func TestBatch_AllowancesAreApprovedAndPaidWithOneDayAndOneVoucher(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		elders := []string{"丁一", "丁二"}
		filed, director := fileAllowances(w, elders...)
		released := sim.DeskTasksOf(director, filed[0].Number)[0]
		require.Empty(t, batchAnswers(released))
		require.Nil(t, released.Batch)
		require.Nil(t, released.Payment)

		approve := func(stage string, answer procedure.Answer) {
			for i, c := range filed {
				holder, row := batchRow(t, c, stage)
				require.Equal(t, []procedure.Answer{answer}, batchAnswers(row), stage)
				require.EqualValues(t, 100_00, row.Payment.Fen, stage)
				require.Equal(t, elders[i], row.Payment.Payee, stage)
				sim.Act(holder, row.Task.ID, tickedAnswer(row, answer)).Must()
			}
		}
		approve("verify", procedure.Submit)
		require.Empty(t, filed[0].OpenTasks(), "a display asks nothing of the clerk")
		passDisplay(w)
		approve("examine", procedure.Agree)
		approve("grant", procedure.Agree)

		paidOn := w.Today()
		w.Advance(w.Now().AddDate(0, 0, 2))
		payer, _ := batchRow(t, filed[0], "first_pay")
		voucher := payer.Attach()
		for _, c := range filed {
			_, row := batchRow(t, c, "first_pay")
			require.True(t, row.Batch.Pays)
			require.Equal(t, []procedure.Answer{procedure.Paid}, batchAnswers(row))

			body := tickedAnswer(row, procedure.Paid)
			body["files"] = []string{voucher}
			body["happened"] = sim.Object{"day": paidOn.String()}
			sim.Act(payer, row.Task.ID, body).Must()

			paid := c.TaskByID(row.Task.ID)
			require.Equal(t, paidOn, paid.HappenedOn)
			require.Equal(t, payer.User, paid.ActorUser)
			files := c.Events[paid.Seq-1].Attachments
			require.Len(t, files, 1)
			require.Equal(t, c.Number, files[0].Case)
		}

		var list record.Page[caselist.CaseRow]
		var detail cases.CaseDetail
		payer.Get("/cases?text=" + filed[0].Number).Into(&list)
		payer.Get("/cases/" + filed[0].Number).Into(&detail)
		require.NotEmpty(t, list.Items[0].Begins)
		require.Equal(t, detail.Waits[len(detail.Waits)-1].Begins, list.Items[0].Begins, "the day of the next check")

		w.Advance(w.Now().AddDate(1, 0, 2))
		_, yearly := batchRow(t, filed[0], "alive")
		require.Nil(t, yearly.Batch, "the stage has a form for each case")
	})
}

func TestBatch_ACaseThatHasChangedSinceItsRowFailsAlone(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		filed, director := fileAllowances(w, "丁一", "丁二")
		_, changed := batchRow(t, filed[0], "verify")
		_, other := batchRow(t, filed[1], "verify")
		sim.Correct(filed[0], director, sim.Object{"elder": "丁三"}).Must()

		require.True(
			t,
			sim.Act(director, changed.Task.ID, tickedAnswer(changed, procedure.Submit)).Says("task.changed"),
		)
		require.True(t, sim.Act(director, other.Task.ID, tickedAnswer(other, "unfit")).Says("seen.unexpected"))
		sim.Act(director, other.Task.ID, tickedAnswer(other, procedure.Submit)).Must()

		_, renewed := batchRow(t, filed[0], "verify")
		require.Equal(t, "丁三", renewed.Payment.Payee)
		sim.Act(director, renewed.Task.ID, tickedAnswer(renewed, procedure.Submit)).Must()
	})
}

func TestBatch_AWarnedPaymentIsAnsweredSingly(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _ := fileClaim(t, w, 50_000)
		payer, row := batchRow(t, c, "pay")
		require.NotEmpty(t, row.Batch.Singly)
		require.Empty(t, batchAnswers(row))

		require.True(t, sim.Act(payer, row.Task.ID, tickedAnswer(row, procedure.Paid)).Says("task.singly"))
		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{}).Must()
	})
}

func TestBatch_TheTaskShowsTheWarningForWhichItIsAnsweredSingly(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, true)
		advance := sim.Reply{Attach: true, Form: sim.Object{"advanced": 1000_00}}
		sim.SendAnswer(r.Case, "advance", procedure.Paid, advance).Must()
		r.propose(t, r.clerk)

		head, row := batchRow(t, r.Case, "small")
		var detail cases.CaseDetail
		head.Get("/cases/" + r.Number).Into(&detail)
		task, _ := slicex.Find(detail.Tasks, func(task cases.TaskView) bool { return task.ID == row.Task.ID })
		require.NotEmpty(t, row.Batch.Singly)
		require.NotEmpty(t, detail.Warnings)
		require.Contains(t, slicex.Map(task.Brief.Findings, func(f procedure.Finding) string { return f.Code }),
			detail.Warnings[0].Code)
	})
}

func TestBatch_ACorrectionIsConfirmedSingly(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileClaim(t, w, 400)
		_, row := batchRow(t, c, "pay")
		require.NotEmpty(t, batchAnswers(row))

		sim.Correct(c, director, sim.Object{"account": "62220002"}).Must()
		_, confirmation := batchRow(t, c, procedure.ConfirmationStage)
		require.Empty(t, batchAnswers(confirmation))
		_, row = batchRow(t, c, "pay")
		require.NotEmpty(t, row.Batch.Singly)
	})
}

func TestBatch_ARowHasTheSumAndThePayeeOfThePayoutList(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		instalments := "title: 预付款, type: money}\n  - {name: rest, title: 尾款, type: money}"
		file := strings.Replace(heatingFile, "title: 补贴金额, type: money}", instalments, 1)
		c, _ := fileHeating(t, w, file, sim.Object{"amount": 300_00, "rest": 700_00})
		_, approval := batchRow(t, c, "approve")
		sim.AgreeAt(c, "approve")

		payer, row := batchRow(t, c, "pay")
		require.Equal(t, 300_00, readPayoutList(t, payer, c).fen(t, c.Number))
		require.EqualValues(t, 300_00, row.Payment.Fen)
		require.Equal(t, []string{"丁一", "丁一"}, []string{approval.Payment.Payee, row.Payment.Payee})
		require.EqualValues(t, 300_00, approval.Payment.Fen, "an approval shows the next payment")
	})
}
