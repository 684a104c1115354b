package grant

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
)

func TestOutcomeIsToldWithThePublishedList(t *testing.T) {
	t.Parallel()
	event := func(kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, time.Time{}, procedure.SystemEngine, "", payload)
	}
	screened := event(procedure.TaskAnswered, procedure.Answered{
		Stage:  Screening.Name,
		Amends: &procedure.Amends{Version: 2},
	})
	screened.Fields = json.RawMessage(`{"proposals":[{"name":"甲","title":"花园","price":100,"why":"没有年检"}]}`)

	events := []procedure.Event{
		event(procedure.NoticePosted, procedure.Posted{What: NoticeCall}),
		screened,
		event(procedure.NoticePosted, procedure.Posted{What: NoticeList}),
	}

	told, err := intake{}.Outcomes(events, identity.Firm{Name: "甲"})
	require.NoError(t, err)
	require.Equal(t, "没有年检", told[1].Why)
	told, err = intake{}.Outcomes(events[:2], identity.Firm{Name: "甲"})
	require.NoError(t, err)
	require.Empty(t, told)

	told, err = intake{}.Outcomes(events, identity.Firm{Name: "乙"})
	require.NoError(t, err)
	require.Empty(t, told)
}
