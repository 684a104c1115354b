package flowchart

import (
	"testing"
	"time"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAStepIsLateFromTheMomentItsOpenTaskIsDue(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		step := procedure.GraphStep{Stages: []string{"review"}, Mark: &procedure.StepMark{State: procedure.MarkCurrent}}
		addTasksToMark(s.Loaded, step)
		return step.Mark.Late
	})
	due := func(s *sample) { s.task.Due = &s.Now }
	missed := func(s *sample) { s.task.Missed = &record.Missed{} }
	rule.gives(false, "no deadline")
	rule.gives(false, "a second is left", func(s *sample) { s.task.Due = new(s.Now.Add(time.Second)) })
	rule.gives(true, "due now", due)
	rule.gives(true, "an earlier deadline was missed", missed)
	rule.gives(false, "answered", due, missed, officeAgreed)
	rule.gives(false, "another step's task", due, func(s *sample) { s.task.Stage = "decide" })
}

func TestWhoAndWhichDeadlineAStepNames(t *testing.T) {
	t.Parallel()
	markOf := func(mark procedure.StepMark, waits ...string) sampleRule[procedure.StepMark] {
		return ruleOf(t, func(s *sample) procedure.StepMark {
			marked := mark
			addTasksToMark(s.Loaded, procedure.GraphStep{Stages: []string{"review"}, Waits: waits, Mark: &marked})
			marked.State, marked.From = "", ""
			return marked
		}, func(s *sample) { s.task.Holder.RoleName, s.other.Holder.RoleName = "办公室", "主任" })
	}
	current := markOf(procedure.StepMark{State: procedure.MarkCurrent})
	done := markOf(procedure.StepMark{State: procedure.MarkDone, From: "2026-10-12"})
	cosigned := func(s *sample) { s.other.Stage, s.other.State = "review", record.TaskOpen }
	dueOn := func(own, other int) func(*sample) {
		return func(s *sample) {
			s.task.Day, s.task.Due = casestest.InOctober(own).String(), new(casestest.InOctober(own).End())
			s.other.Day, s.other.Due = casestest.InOctober(other).String(), new(casestest.InOctober(other).End())
		}
	}
	oneClock := func(s *sample) { s.task.Clock, s.other.Clock = "review", "review" }
	type mark = procedure.StepMark

	current.gives(mark{By: "办公室"}, "the awaited post")
	current.gives(mark{}, "not one that has answered", officeAgreed, dueOn(14, 14))
	current.gives(mark{By: "办公室等 2 个", Day: "2026-10-16"}, "the nearest deadline", cosigned, dueOn(19, 16))
	current.gives(mark{By: "办公室等 2 个", Day: "2026-10-14", Late: true}, "one is late", cosigned, dueOn(14, 16))
	current.gives(mark{By: "办公室"}, "a name counts once", cosigned, func(s *sample) { s.other.Holder = s.task.Holder })
	current.gives(mark{By: "办公室等 2 个", Late: true}, "a deadline was missed", cosigned, func(s *sample) {
		s.task.Missed = &record.Missed{}
	})
	current.gives(mark{By: "办公室等 2 个", Clocks: []string{"review"}}, "a clock is listed once", cosigned, oneClock)
	markOf(mark{}, "review", "display*").gives(mark{Clocks: []string{"review", "display"}}, "those of waits", oneClock)
	done.gives(mark{By: "办公室"}, "who has answered", officeAgreed, func(s *sample) { s.task.Missed = &record.Missed{} })
	done.gives(mark{}, "not who has not")
	done.gives(mark{}, "not an added signer", officeAgreed, taskOfSigner)
	done.gives(mark{}, "not in an earlier round", officeAgreed, func(s *sample) { s.task.OpenedAt = noonOf(11) })
}

func TestWhichConfirmersHaveAskedToDecideAgain(t *testing.T) {
	t.Parallel()
	answer := eventWithData(t, procedure.TaskAnswered, procedure.Tasked{Task: "decide"})
	confirmers := []procedure.Confirmer{{Holder: casestest.StreetHead(), Review: "decide"}}
	rule := ruleOf(t, func(s *sample) []string {
		return listReconsidered(s.Loaded, confirmers, []procedure.Event{answer})
	}, func(s *sample) { s.other.Stage, s.other.Answer = procedure.ConfirmationStage, procedure.Reconsider })

	rule.gives([]string{"decide"}, "one who reconsiders")
	rule.gives(nil, "he only confirms", func(s *sample) { s.other.Answer = procedure.Agree })
	rule.gives(nil, "the task is no confirmation", func(s *sample) { s.other.Stage = "decide" })
	rule.gives(nil, "it is another post's", func(s *sample) { s.other.Holder = casestest.StreetOffice() })
}
