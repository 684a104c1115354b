package honest_test

import (
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
	"gongzhi/test/sim/purchases"
)

// listModels returns the models to play, by the name of their procedure or template.
func listModels() map[string]sim.Model {
	models := map[string]sim.Model{}
	for _, name := range []string{"admission", "consent", "election", "purchase", "small", "grant"} {
		models[name] = sim.ModelNamed(name)
	}
	for _, name := range library.Templates() {
		if slices.ContainsFunc(library.Template(name).Procedure().Stages, procedure.Stage.CanPay) {
			models[name] = definitions.ModelOfTemplate(name)
		}
	}
	return models
}

func TestPunctualPeopleAreNeitherSuspectedNorLate(t *testing.T) {
	t.Parallel()
	playEachModel(t, false, func(t *testing.T, w *sim.World) {
		assertNoSuspicion(t, w)
		assertNobodyLate(t, w)
	})
}

func TestSilentPeopleAreNotSuspected(t *testing.T) {
	t.Parallel()
	playEachModel(t, true, assertNoSuspicion)
}

// playEachModel plays one round of each model in the latest version of its steps, and then calls check.
func playEachModel(t *testing.T, isSilent bool, check func(*testing.T, *sim.World)) {
	models := listModels()
	require.Contains(t, models, "expenses", "the templates that pay are not recognised")

	for name, m := range models {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m.Silent = isSilent
			sim.PlayScript(t, sim.QuickSeed(m), m, func(w *sim.World) {
				m.File(w)
				w.Observe()
				w.PlayOut()

				require.NotEmpty(t, w.Cases)
				check(t, w)
			})
		})
	}
}

// The doubts that the models earn. Their clerk passes all work even if a community is dissatisfied with it, sometimes
// reverses a payment, and records the repayment of a grant's surplus, which is always listed.
var (
	overrulesCommunity = regexp.MustCompile(`^合同 \S+ 支付 \S+ 元，(验收全部合格，但社区意见为“[^”]+”，请在支付前核对；?)+$`)
	reversesPayment    = regexp.MustCompile(`^合同 \S+ 冲销，第 \d+ 笔支付 \S+ 元（凭证 (.+)）被冲销，请向财务核实是否确未支付$`)
	recordsRepayment   = regexp.MustCompile(`^合同 \S+ 退回结余，应退回的结余减少 \S+ 元，请核对银行到账记录或减少的依据$`)
)

// areEarned reports whether a payment has doubts, and the model has caused each of them.
func areEarned(w *sim.World, doubts []string) bool {
	for _, doubt := range doubts {
		reversal := reversesPayment.FindStringSubmatch(doubt)
		isReversed := reversal != nil && purchases.HasReversed(w, reversal[1])
		if !isReversed && !overrulesCommunity.MatchString(doubt) && !recordsRepayment.MatchString(doubt) {
			return false
		}
	}
	return len(doubts) > 0
}

// liftsPassedDeadline reports whether a task's answer does move or lift a deadline that has passed. That is 重定日期 on
// a late task, or a count that is typed after its deadline and gets the day of its poll.
func liftsPassedDeadline(task cases.TaskView) bool {
	setsNewDay := task.Late && task.Answer == "slip"
	return setsNewDay || (task.Backfilled && task.Stage == "count")
}

// repeatsLateTask reports whether a case has come back to a stage that had missed its deadline, as after an upheld
// objection. The stage then has a new deadline, and every such repetition (重办) is listed.
func repeatsLateTask(tasks []cases.TaskView) bool {
	return slices.ContainsFunc(tasks, func(earlier cases.TaskView) bool {
		repeats := func(later cases.TaskView) bool {
			return later.Stage == earlier.Stage && later.Round == earlier.Round+1
		}
		return earlier.Missed != nil && slices.ContainsFunc(tasks, repeats)
	})
}

func assertNoSuspicion(t *testing.T, w *sim.World) {
	for _, how := range []record.Alteration{record.AlteredPayment, record.AlteredDeadline} {
		var listed struct {
			Items []struct {
				Number  string
				Reasons []string `json:"payment_warnings"`
			}
		}
		w.Auditor.Get("/cases?altered=" + string(how)).Must().Into(&listed)
		for _, row := range listed.Items {
			isEarned := areEarned(w, row.Reasons)
			if how == record.AlteredDeadline {
				tasks := w.Case(row.Number).Tasks
				isEarned = slices.ContainsFunc(tasks, liftsPassedDeadline) || repeatsLateTask(tasks)
			}
			assert.True(t, isEarned, "%s is listed under %s: %v", row.Number, how.Title(), row.Reasons)
		}
	}
}

// assertNobodyLate expects no mark of lateness, apart from the tasks that a model has left lying and their cases.
func assertNobodyLate(t *testing.T, w *sim.World) {
	for _, c := range w.Cases {
		assert.False(t, c.Case.WasLate && !slices.ContainsFunc(c.Tasks, wasLeftLying), "%s was late", c.Number)
		for _, task := range c.Tasks {
			isLate := task.Late || task.Missed != nil
			assert.False(t, isLate && !wasLeftLying(task), "%s of %s is late", task.Title, c.Number)
		}
	}
}

// wasLeftLying reports whether a task was answered after its deadline, and not on the day on which it opened. Some
// models do that to let other events happen meanwhile.
func wasLeftLying(task cases.TaskView) bool {
	if task.State != record.TaskDone || task.Due == nil {
		return false
	}
	isAfterDeadline := task.ClosedAt.After(*task.FirstDue())
	return isAfterDeadline && calendar.DateOf(*task.ClosedAt).After(calendar.DateOf(task.OpenedAt))
}
