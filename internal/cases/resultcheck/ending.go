package resultcheck

import (
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// This file finds cases that were withdrawn or terminated too late, for example after money had been paid.

// sameMoment is how soon after the end of a stage a command counts as having overtaken its effects. A case that stands
// still for longer, on an activity that keeps failing, may be ended.
const sameMoment = time.Minute

// answer is a decision on a task, with what else was open in the case at that time.
type answer struct {
	entry
	option procedure.Option
	// settles means that the answer's stage waits for nobody else.
	settles bool
	// left is when the case left the answer's stage, or zero if it never did.
	left time.Time
	// followed means that a task or a wait was opened after the answer. beside means that another was open when the
	// case left the stage.
	followed, beside bool
	// unsealed means that a stage which allows withdrawal again (Withdrawal.Unsealed) was opened after the answer.
	unsealed bool
}

// checkEnding reports a case that was withdrawn after an irrevocable answer or a payment, or was withdrawn or
// terminated before its last answer had taken effect.
func (c *checker) checkEnding() {
	closed := c.entries[len(c.entries)-1]
	if closed.Type != procedure.CaseClosed || closed.Command == "" {
		return
	}

	withdrawn := closed.Outcome.State == procedure.Withdrawn || closed.Outcome.State == procedure.Cancelled
	ended := "终止"
	if withdrawn {
		ended = "撤回"
	}

	answers := c.listAnswers()
	for _, a := range answers {
		switch {
		case !withdrawn:
		case a.option.Pays:
			c.addFinding("ending.paid", closed,
				"「%s」已答复「%s」（第 %d 条），款项已经发放，办件却记为撤回。请核对款项，台账中未登记的须补登",
				a.Title, a.option.Label, a.Seq)
			return
		case c.Procedure.IsSealedBy(a.Stage) && !a.unsealed:
			c.addFinding("ending.sealed", closed,
				"「%s」已答复「%s」（第 %d 条），此后不能撤回，办件却记为撤回。请按该答复处理",
				a.Title, a.option.Label, a.Seq)
			return
		}
	}

	if len(answers) == 0 {
		return
	}

	last := answers[len(answers)-1]
	if stage, _ := c.Procedure.Stage(last.Stage); stage.Amends == nil && last.isOvertaken(closed.At) {
		c.addFinding("ending.overtaken", closed,
			"「%s」已答复「%s」（第 %d 条），答复尚未生效，办件即被%s。请核实以何者为准",
			last.Title, last.option.Label, last.Seq, ended)
	}
}

// isOvertaken reports whether closing the case at the time closed prevented this answer from ending the case in its own
// way. It is false for an answer that leads to another stage, where the order does not matter.
func (a answer) isOvertaken(closed time.Time) bool {
	if a.followed || len(a.option.Then) > 0 || a.option.Effect == procedure.Back {
		return false
	}
	if a.left.IsZero() {
		return a.settles
	}
	ends := a.option.Last || a.option.Effect == procedure.Stop
	return ends && !a.beside && closed.Sub(a.left) < sameMoment
}

// listAnswers returns the case's deciding answers in order, without those of added signers or advisers and
// those taken back.
func (c *checker) listAnswers() []answer {
	var answers []answer
	tasks := map[string]procedure.Opened{}
	open := map[string]bool{} // tasks and waits
	for _, e := range c.Events {
		var data struct {
			procedure.Opened
			Wait   string
			Answer procedure.Answer
		}

		// Other payloads use these names for other types. The events below decode whole.
		_ = json.Unmarshal(e.Data, &data)
		last := &answer{}
		if len(answers) > 0 {
			last = &answers[len(answers)-1]
		}

		switch e.Type {
		case procedure.TaskOpened:
			if slices.Contains(c.Procedure.Unsealed, data.Stage) {
				for i := range answers {
					answers[i].unsealed = true
				}
			}
			tasks[data.Task] = data.Opened
			open[data.Task] = true
			last.followed = true
		case procedure.WaitOpened:
			open[data.Wait] = true
			last.followed = true
		case procedure.WaitClosed:
			delete(open, data.Wait)
		case procedure.TaskClosed, procedure.TaskReopened:
			delete(open, data.Task)
			if e.Type == procedure.TaskReopened {
				open[data.Task] = true
				last.followed = true
			}
			answers = slices.DeleteFunc(answers, func(a answer) bool { return a.Task == data.Task })
		case procedure.StageLeft:
			if last.Stage == data.Stage {
				last.left, last.beside = e.At, len(open) > 0
			}
		case procedure.TaskAnswered:
			delete(open, data.Task)
			task := tasks[data.Task]
			i := slices.IndexFunc(task.Options, func(o procedure.Option) bool { return o.Answer == data.Answer })
			if i < 0 || task.Added != "" {
				last.followed = true
				continue
			}
			given := entry{Event: e, Task: data.Task, Stage: data.Stage, Title: data.Title}
			answers = append(answers, answer{
				entry:   given,
				option:  task.Options[i],
				settles: settlesStage(task, tasks, open),
			})
		default:
		}
	}

	return answers
}

// settlesStage reports whether answering a task leaves nobody in its stage to wait for. tasks and the set open are
// keyed by task id.
func settlesStage(answered procedure.Opened, tasks map[string]procedure.Opened, open map[string]bool) bool {
	for id := range open {
		other := tasks[id]
		if other.Stage == answered.Stage && (answered.Sign != procedure.Any || other.Added != "") {
			return false
		}
	}
	return true
}
