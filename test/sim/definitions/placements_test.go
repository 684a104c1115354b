package definitions

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

func TestALeaveReachesTheFilersOwnLeader(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishBound(w, "leave"), w.Streets[0].Code
		const secretaryRole procedure.Role = "own.street.党工委书记"
		w.Admin.Post("/post-types", sim.Object{"title": "党工委书记", "level": "street"}).Must()
		secretary, head := w.Appoint(street, secretaryRole), sim.AppointOnly(w, street, procedure.StreetHead)
		clerk := w.Appoint(street, procedure.StreetParty)
		chief := w.Appoint(street, procedure.StreetParty)
		deputy := appointMember(w, street)
		w.Place(clerk, record.Placement{Office: "党建办"}).Must()
		w.Place(chief, record.Placement{Office: "党建办", HeadsOffice: true, Superior: deputy.User}).Must()

		for _, pair := range [][2]*sim.Actor{
			{clerk, chief},
			{chief, deputy},
			{deputy, head},
			{secretary, head},
			{head, secretary},
		} {
			filer, leader := pair[0], pair[1]
			form := plainLeave(w, 7, 1)
			form["reason"] = "家里有事"
			c := sim.MustFile(filer, kind, form)
			task := c.OpenTasks()[0]
			require.Contains(t, string(leader.Get("/cases/"+c.Number).Must().Body), "家里有事",
				"he reads the private reason")
			for _, other := range []*sim.Actor{clerk, chief, deputy, head, secretary} {
				require.Equal(t, other == filer || other == leader, sees(other, c))
				require.True(t, other == leader || !sim.Say(other, task.ID, procedure.Agree).OK())
			}
			w.LoseEngine()
			sim.Say(leader, task.ID, procedure.Agree).Must()
			require.Equal(t, procedure.Executing, c.Case.State)
		}
	})
}

func TestCasesRunUnderRandomPlacements(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"leave", "expenses", "claim"} {
		t.Run(name, func(t *testing.T) {
			sim.Story(t, func(w *sim.World) {
				kind := publishBound(w, name)
				for range 3 {
					w.DrawPlacements()
					fileDefinition(w, kind)
					w.Observe()
				}
				w.PlayOut()
				for _, c := range w.Cases {
					require.NotEqual(t, procedure.Running, c.Case.State)
				}
			})
		})
	}
}

func TestAPromotedClerkKeepsHisLeave(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishLeave(t, w), w.Streets[0].Code
		filer := w.Appoint(street, procedure.StreetParty)
		c := sim.MustFile(filer, kind, leaveForm(w, 1, true))
		sim.AgreeAt(c, "deputy")
		w.Dismiss(filer)
		promoted := w.GivePost(w.NewActor(filer.User, filer.Name, street, procedure.StreetOffice))
		w.Advance(w.Today().AddDays(7).End().Add(time.Hour))
		task := sim.OpenTask(c, "returned")
		require.False(t, task.Unmanned)
		sim.Say(promoted, task.ID, "done").Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}
