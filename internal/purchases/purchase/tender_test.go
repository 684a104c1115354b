package purchase

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// TestTender: suppliers are invited by the notice, until the day of the opening begins; what came before a new
// start stays apart.
func TestTender(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	of := func(events ...procedure.Event) purchases.Tender {
		raw, err := json.Marshal(f)
		require.NoError(t, err)
		tender, err := intake{}.Tender(raw, events)
		require.NoError(t, err)
		return tender
	}
	now := day(t, "2026-09-24").Start().Add(10 * time.Hour)
	event := func(kind procedure.EventType, payload any, files ...string) procedure.Event {
		e := procedure.NewEvent(kind, now, procedure.SystemEngine, "", payload)
		e.Files = files
		return e
	}
	published := event(procedure.TaskAnswered, procedure.Answered{Stage: Start, Answer: procedure.Publish}, "papers")
	changed := event(procedure.TaskAnswered, procedure.Answered{
		Stage:  Change.Name,
		Answer: procedure.Publish,
	}, "change")
	opening := event(procedure.TaskOpened, procedure.Opened{Stage: Open})
	again := event(procedure.TaskOpened, procedure.Opened{Stage: Again.Name})
	until := day(t, "2026-10-12").Start()

	require.Nil(t, of(event(procedure.TaskOpened, procedure.Opened{Stage: Start})).Last(), "nothing is published yet")
	require.Equal(t, []purchases.TenderRound{
		{From: published.At, Until: until, Taking: true, Papers: []string{"papers", "change"}},
	}, of(published, changed).Rounds)
	require.Equal(t, []purchases.TenderRound{
		{From: published.At, Until: until, Opened: true, Papers: []string{"papers"}},
	}, of(published, opening).Rounds)
	require.Equal(t, []purchases.TenderRound{
		{From: published.At, Until: until, Papers: []string{"papers"}},
	}, of(published, again).Rounds, "it ended before: nobody opens anything")
	require.False(t, of(published, event(procedure.CaseClosed, procedure.Closed{})).Last().Taking)
	rounds := of(published, opening, again, published).Rounds
	require.Len(t, rounds, 2)
	require.True(t, rounds[1].Taking)
	require.False(t, rounds[1].Opened)
	require.True(t, rounds[0].Opened)

	require.False(t, of().Final, "the price is negotiated")
	require.True(t, of().Negotiated)
	f.Channel = rules.Tender
	require.True(t, of().Final)
	f.Channel = rules.SoleSource
	require.False(t, of(published).Last().Taking, "others are not invited")
}

func TestADividedPurchaseTakesOffersOnlyInItsLots(t *testing.T) {
	t.Parallel()
	f, rounds := homeCare(t), []purchases.TenderRound{{Taking: true}}
	require.True(t, f.tender(rounds).Rounds[0].Taking)
	divide(&f)
	require.False(t, f.tender(rounds).Rounds[0].Taking)
}

func TestANegotiationTakesFinalPrices(t *testing.T) {
	t.Parallel()
	require.True(t, Form{Channel: rules.Negotiation}.tender(nil).Negotiated)
	require.False(t, Form{Channel: rules.Tender}.tender(nil).Negotiated)
}
