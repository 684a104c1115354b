package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

func TestPurchase_TheHeadIsToldWhenALaterIntentionPostponesAnOpenInvitation(t *testing.T) {
	t.Parallel()
	later := procedure.Placed{What: purchase.NoticeIntent, Later: wt.Date("2026-08-29")}
	duringWait := family.Script("purchase").Branch("placed in the wait", "2026-09-23 10:00", procedure.Terminated,
		placedAt("2026-09-23 10:00", later),
		wt.Terminates("2026-09-23 15:00"))
	told := func(script wt.Script) (roles []procedure.Role) {
		for _, copied := range wt.All[procedure.Copied](family.Perform(t, script), procedure.CaseCopied) {
			if strings.Contains(copied.Why, "9月28日") {
				roles = append(roles, copied.To.Role)
			}
		}
		return roles
	}

	require.Equal(t, []procedure.Role{streetHead.Role}, told(family.Script("purchase-intent-placed")))
	require.Equal(t, []procedure.Role{streetHead.Role}, told(family.Script("purchase-intent-placed-overdue")))
	require.Empty(t, told(duringWait))
}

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
