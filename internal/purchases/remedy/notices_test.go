package remedy

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestTheNoticeOfADecisionNamesThePurchaseAndTheParties(t *testing.T) {
	t.Parallel()
	write := ComplaintIntake(nil).WriteNotice
	require.NotNil(t, write)
	event := func(kind procedure.EventType, payload any, note string) procedure.Event {
		e := procedure.NewEvent(kind, time.Unix(1, 0), procedure.SystemEngine, "", payload)
		e.Note = note
		return e
	}

	text := func(facts string) string {
		form := `{"purchase":"CG-1","by":"安康养老","received":"2026-11-02","points":"成本明细"}`
		content, err := write(procedure.Posted{What: NoticeDecision}, []byte(form), []procedure.Event{
			event(procedure.CaseStarted, procedure.Started{
				Filing: procedure.Filing{Case: "TS-1", Facts: []byte(facts)},
			}, ""),
			event(procedure.TaskAnswered, procedure.Answered{Stage: Decision.Name, Answer: procedure.Object}, "经查评分无误"),
		})
		require.NoError(t, err)
		return content.Body.String()
	}

	current := text(`{"buyer_name":"望潮街道"}`)
	require.Regexp(t, "(?s)TS-1.*CG-1.*安康养老.*望潮街道.*2026年11月2日.*第94号", current)
	require.NotContains(t, current, "成本明细", "the letter may hold trade secrets")
	require.NotContains(t, current, "经查评分无误", "so may the opinion")
	require.NotContains(t, text(`{}`), "采购人", "an earlier release did not keep the name")
}
