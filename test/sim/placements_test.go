package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestALeaveReachesTheFilersOwnLeader(t *testing.T) {
	story(t, func(w *World) {
		kind, street := w.publishBound("leave"), w.Streets[0].Code
		const secretaryRole procedure.Role = "own.street.党工委书记"
		w.Admin.Post("/post-types", Object{"title": "党工委书记", "level": "street"}).Must()
		secretary, head := w.Appoint(street, secretaryRole), only(w, street, procedure.StreetHead)
		clerk, chief, deputy := w.Appoint(street, procedure.StreetParty), w.Appoint(street, procedure.StreetParty), appointMember(w, street)
		w.place(clerk, record.Placement{Office: "党建办"}).Must()
		w.place(chief, record.Placement{Office: "党建办", HeadsOffice: true, Superior: deputy.User}).Must()

		for _, pair := range [][2]*Actor{{clerk, chief}, {chief, deputy}, {deputy, head}, {secretary, head}, {head, secretary}} {
			filer, leader := pair[0], pair[1]
			c := mustFile(filer, kind, leaveForm(w, 1, true))
			task := c.OpenTasks()[0]
			require.Contains(t, string(leader.Get("/cases/"+c.Number).Must().Body), "家里有事", "he reads the private reason")
			for _, other := range []*Actor{clerk, chief, deputy, head, secretary} {
				require.Equal(t, other == filer || other == leader, sees(other, c))
				require.True(t, other == leader || !say(other, task.ID, procedure.Agree).OK())
			}
			w.loseEngine()
			say(leader, task.ID, procedure.Agree).Must()
			require.Equal(t, procedure.Executing, c.Case.State)
		}
	})
}

func TestCasesRunUnderRandomPlacements(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"leave", "expenses"} {
		t.Run(name, func(t *testing.T) {
			story(t, func(w *World) {
				kind := w.publishBound(name)
				for range 3 {
					w.drawPlacements()
					w.fileDefinition(kind)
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
	story(t, func(w *World) {
		kind, street := w.publishBound("leave"), w.Streets[0].Code
		filer := w.Appoint(street, procedure.StreetParty)
		c := mustFile(filer, kind, leaveForm(w, 1, true))
		agreeAt(c, "deputy")
		w.Dismiss(filer)
		promoted := w.givePost(w.newActor(filer.User, filer.Name, street, procedure.StreetOffice))
		w.Advance(w.Today().AddDays(7).End().Add(time.Hour))
		task := openTask(c, "returned")
		require.False(t, task.Unmanned)
		say(promoted, task.ID, "done").Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}
