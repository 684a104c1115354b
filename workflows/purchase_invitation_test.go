package workflows

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

func TestPurchase_ACorrectedDayOfTheInvitationPublishesNothing(t *testing.T) {
	t.Parallel()
	s := purchaseFamily.script("purchase")
	day := slip{by: street("XW-01"), before: s.filing.Facts, right: map[string]any{"start": "2026-09-28"}}

	c := purchaseFamily.perform(t, s.branch("postponed", "2026-09-24 10:00", procedure.Terminated,
		day.corrected("2026-09-24 10:00"),
		says("2026-09-28 10:00", "start", procedure.Publish, street("XW-01")),
		terminates("2026-09-29 10:00")))

	var published []string
	for _, e := range c.of(procedure.NoticePosted) {
		if payload[procedure.Posted](e).What == purchase.NoticeStart {
			published = append(published, when(e))
		}
	}
	require.Equal(t, []string{"2026-09-28 10:00"}, published)
}
