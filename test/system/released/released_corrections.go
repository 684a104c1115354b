package released

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// did is Fills for a step that happened on an earlier day.
func did(day calendar.Date, login, stage string, a procedure.Answer, changes fields) ScriptAct {
	return sends(login, stage, a, changes, fields{"happened": fields{"day": day, "reason": "经办人外出，没有及时登记。"}})
}

// happenedOn waits until the answer to a stage is recorded with an earlier day.
func happenedOn(stage string, day calendar.Date) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		what := stage + " of " + c.Number() + " happened on " + day.String()
		systemtest.Eventually(t, what, systemtest.SettleLimit, func() bool {
			for _, task := range c.Look(t, c.Number()).Tasks {
				if task.Stage == stage && task.HappenedOn == day {
					return true
				}
			}
			return false
		})
	}
}

// proposes asks for a correction.
func proposes(login string, correction fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		correction["reason"] = "录入时写错了。"
		c.As(t, login).Post(t, "/cases/"+c.Number()+"/corrections", correction, nil)
	}
}

func awaitsConfirmation(t *testing.T, c ScriptCase) {
	require.NotNil(t, c.Look(t, c.Number()).Case.Correction)
}

// confirms has everybody who is asked agree to the pending correction or earlier day.
func confirms(t *testing.T, c ScriptCase) {
	awaitsConfirmation(t, c)
	confirm(t, c.Town, c.Number(), procedure.Agree)
}

// hasGoneBack waits for a correction that sends the case back.
func hasGoneBack(t *testing.T, c ScriptCase) {
	systemtest.Eventually(t, c.Number()+" has gone back", systemtest.SettleLimit, func() bool {
		return slices.ContainsFunc(c.Events(t, c.Number()), func(e procedure.Event) bool {
			made, _ := e.AsCorrected()
			return made.GoesBack
		})
	})
}
