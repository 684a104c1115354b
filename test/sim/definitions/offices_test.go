package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

func TestATaskFollowsTheMembersOfItsOffice(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		kind, community := publishBound(world, "allowance"), world.Communities[0].Code
		street, civil := world.StreetOf(community), record.Placement{Office: "民政科"}
		head := sim.AppointOnly(world, street, procedure.StreetHead)
		director := sim.AppointOnly(world, community, procedure.CommunityDirector)
		clerk, colleague := appointMember(world, street), world.Appoint(street, procedure.StreetOffice)
		world.Place(clerk, civil).Must()
		require.Contains(t, string(world.Admin.Get("/definitions").Body), string(civilOffice), "the editor offers it")
		giveToOffice(world, kind)
		c := sim.MustFile(director, kind, sim.Object{
			"elder":     "丁一",
			"community": community,
			"phone":     "13900000000",
			"bank":      "示例银行",
			"account":   "62220001",
			"card":      identity.NewCard("990101", world.Today().AddMonths(-84*12), 1),
			"papers":    []string{director.Attach()},
		})
		sim.SendAnswer(c, "verify", procedure.Submit, sim.Reply{}).Must()
		passDisplay(world)
		task := sim.OpenTask(c, "examine").ID
		requireOnlyWith := func(holder *sim.Actor) {
			t.Helper()
			world.Observe()
			require.NotEmpty(t, sim.MessagesOf(holder, notify.Opened))
			for _, a := range []*sim.Actor{clerk, colleague, head} {
				require.Equal(t, a == holder, len(sim.DeskTasksOf(a, c.Number)) == 1, a.Role)
				require.Equal(t, a == holder,
					strings.Contains(string(a.Get("/cases/"+c.Number).Body), "62220001"), a.Role)
				require.True(t, a == holder || !sim.Say(a, task, procedure.Agree).OK(), a.Role)
			}
		}
		requireOnlyWith(clerk)
		sim.RequireWords(t, c.Sentence.Text, "民政科")
		require.Contains(t, offeredChanges(clerk, c), "登记去世或迁出")
		require.True(t, beginChange(c, head, "gone").Says("amend.not_decider"))
		unmanned, err := world.Program.Store.UnmannedTasks(t.Context(), world.Today().String())
		require.NoError(t, err)
		require.Empty(t, unmanned)

		world.Place(clerk, record.Placement{}).Must()
		requireOnlyWith(head)
		require.False(t, sees(clerk, c))
		sim.RequireWords(t, string(head.Get("/cases/"+c.Number+"/events?limit=500").Body), "民政科当前无人在岗")
		require.Contains(t, offeredChanges(head, c), "登记去世或迁出")
		world.LoseEngine()
		world.Place(colleague, civil).Must()
		requireOnlyWith(colleague)

		world.Place(clerk, civil).Must()
		require.Len(t, sim.DeskTasksOf(clerk, c.Number), 1, "he has joined while the task is open")
		world.Advance(world.Now().AddDate(0, 1, 0))
		require.NotEmpty(t, sim.MessagesOf(clerk, notify.Red))
		require.NotEmpty(t, sim.MessagesOf(head, notify.Escalated))
		deputy, today := world.Appoint(street, procedure.StreetParty), world.Today().String()
		clerk.Post("/delegations", sim.Object{"to": deputy.User, "begin": today, "end": today}).Must()
		sim.Say(deputy, task, procedure.Agree).Must()
		require.Empty(t, sim.DeskTasksOf(colleague, c.Number))
	})
}

func TestAHeadWhoStandsInForAnOfficeDoesNotApproveHisOwnAmount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishBound(w, "subsistence")
		head := sim.AppointOnly(w, w.StreetOf(w.Communities[0].Code), procedure.StreetHead)
		giveToOffice(w, kind)
		c, _ := displaySubsistence(w, kind, 1)
		passDisplay(w)
		require.False(t, sim.Say(head, sim.OpenTask(c, "confirm").ID, procedure.Agree).OK())
		w.Housekeep()
		sim.AgreeAt(c, "confirm")
		w.Admin.Post("/units/"+head.Unit+"/reorganisation", sim.Object{"action": "merge", "to": w.Streets[1].Code}).
			Must()
		head = w.Actor(w.Streets[1].Code, procedure.StreetHead)
		beginChange(c, head, "died").Must()
		w.LoseEngine()
		reportDeath(c, head, w.Today()).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestAMemberOfAnOfficeIsRecusedFromHisOwnRequest(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishBound(w, "simple"), w.Streets[0].Code
		sim.AppointOnly(w, street, procedure.StreetHead)
		filer := w.Appoint(street, civilOffice)
		var v definitions.DefinitionView
		w.Admin.Get("/definitions/" + string(kind)).Into(&v)
		d := &v.Definition
		d.Starts = []procedure.Role{procedure.StreetStaff}
		d.Above = flow.Who{Role: procedure.GovernmentOffice, At: "district"}
		d.Stage("review").Who.Role = civilOffice
		require.True(t, w.Publish(DraftDefinition(w, kind, d)), checker.Check(d).Flaws)
		c := sim.MustFile(filer, kind, sim.Object{"matter": "用章", "reason": "出具证明"})
		task := sim.OpenTask(c, "review")
		require.Equal(t, procedure.StreetHead, task.Holder.Role)
		colleague := w.Appoint(street, civilOffice)
		require.True(t, sim.Say(filer, task.ID, procedure.Agree).Says("task.recused"))
		sim.Say(colleague, task.ID, procedure.Agree).Must()
	})
}

func TestCasesRunWithRandomOffices(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishBound(w, "simple")
		drawOffices(w, kind)
		for range 4 {
			fileDefinition(w, kind)
			w.Observe()
		}
		w.PlayOut()
		require.NotEmpty(t, w.Cases)
		for _, c := range w.Cases {
			require.NotEqual(t, procedure.Running, c.Case.State)
		}
	})
}
