package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// A clerk withdraws his purchase while its acceptance is overdue. Each fault hides that in one place.
func TestEffects_ForgottenLatenessIsNoticed(t *testing.T) {
	playAudited(t, func(s auditedStreet) {
		for rule, f := range map[string]PlantedFault{
			"time.forgotten":  {On: "GET /cases/", From: `"missed":`, To: `"other":`},
			"time.unreported": {On: "GET /reports/", From: `"late":\d+`, To: `"late":0`},
		} {
			c := s.file(300)
			s.answer(c, "approval", procedure.Agree, nil).Must()
			s.w.Advance(OpenTask(c, "acceptance").Due.AddDate(0, 0, 1))
			handler := s.w.Program.Handler
			f.Plant(c)
			found := ViolationsOf(s.w, func() {
				c.Act(s.clerk(), Object{"action": "withdraw", "opinion": "不买了。"}).Must()
				s.w.Observe()
			})
			s.w.Program.Handler = handler
			assert.Equal(t, []string{rule}, found)
		}
	})
}

// The office pauses an overdue review, and the auditor's list hides that.
func TestEffects_AnUnlistedPauseIsNoticed(t *testing.T) {
	playAudited(t, func(s auditedStreet) {
		c, office, _ := overdue(s.w)
		handler := s.w.Program.Handler
		PlantedFault{On: "GET /cases ", From: `(?s).+`, To: `{"items":[]}`}.Plant(c)

		found := ViolationsOf(s.w, func() {
			c.Act(office, Object{"action": procedure.ActPause, "ground": "review", "opinion": "请专家评审。"}).Must()
			s.w.Observe()
		})

		s.w.Program.Handler = handler
		assert.Contains(t, found, "time.unlisted")
	})
}

func TestLateness_SurvivesAPause(t *testing.T) {
	playAudited(t, func(s auditedStreet) {
		c, office, _ := overdue(s.w)
		task := c.OpenTasks()[0]
		c.Act(office, Object{"action": procedure.ActPause, "ground": "review", "opinion": "请专家评审。"}).Must()
		s.w.Observe()
		require.Equal(t, procedure.CardRed, c.Case.Card)
		Say(office, task.ID, procedure.Accept).Must()
		require.True(t, c.TaskByID(task.ID).Late)
		require.Equal(t, 1, lateByUnit(t, s.w)[SocialWorkOffice])
	})
}
