package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	wt "gongzhi/workflows/workflowtest"
)

func TestPurchase_ACorrectedDayOfTheInvitationPublishesNothing(t *testing.T) {
	t.Parallel()
	s := family.Script("purchase")
	day := wt.Slip{By: wt.Street("XW-01"), Before: s.Filing.Facts, Right: map[string]any{"start": "2026-09-28"}}

	c := family.Perform(t, s.Branch("postponed", "2026-09-24 10:00", procedure.Terminated,
		day.Corrected("2026-09-24 10:00"),
		wt.Says("2026-09-28 10:00", "start", procedure.Publish, wt.Street("XW-01")),
		wt.Terminates("2026-09-29 10:00")))

	var published []string
	for _, e := range c.Of(procedure.NoticePosted) {
		if wt.Payload[procedure.Posted](e).What == purchase.NoticeStart {
			published = append(published, wt.When(e))
		}
	}
	require.Equal(t, []string{"2026-09-28 10:00"}, published)
}
