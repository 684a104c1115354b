package recovery

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

func toPurchase(payload any) Signal {
	return Signal{Outgoing: caserun.Outgoing{To: "purchase", Payload: payload}}
}

func holds(on bool) Signal {
	return toPurchase(procedure.FamilyNews{
		Case:  "complaint",
		Joins: &procedure.Joining{Child: procedure.Child{Holds: on}},
	})
}

func TestOnlyTheLatestSignalsAreSentAgain(t *testing.T) {
	t.Parallel()
	demand := toPurchase(procedure.FamilyNews{Case: "complaint", Outcome: procedure.Outcome{Asks: procedure.Return}})
	require.Equal(t, []Signal{demand, holds(false)},
		currentSignals([]Signal{holds(false), holds(true), demand, holds(false)}, false))

	released := []Signal{toPurchase(procedure.JoinNews{Case: "lead", Event: procedure.JoinReleased})}
	require.Empty(t, currentSignals(released, false), "it may have been joined again")
	require.Equal(t, released, currentSignals(released, true))
}

func TestAHoldIsTakenFromItsSenderAndALinkFromTheRecord(t *testing.T) {
	t.Parallel()
	ended := toPurchase(procedure.FamilyNews{Case: "complaint", Outcome: procedure.Outcome{State: procedure.Completed}})
	sent := []Signal{holds(false), holds(true), ended}
	events := []procedure.Event{{Type: procedure.CaseStarted}}
	require.Empty(t, signalsWithoutEvents(sent, procedure.Filing{}, events), "the link has not arrived")
	require.False(t, hasOpenCaseFiledAbout(events))

	events = append(events, procedure.NewEvent(procedure.ChildOpened, time.Time{}, procedure.SystemEngine, "",
		procedure.Child{Key: "complaint", Case: "complaint"}))
	require.Equal(t, []Signal{holds(true)}, signalsWithoutEvents(sent, procedure.Filing{}, events))
	require.True(t, hasOpenCaseFiledAbout(events))
}
