package definitions

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

func TestAnAssistantPreparesTheFilingOfAChild(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		// The assistant may not read the phone number, which must not get into the form of the child.
		file := strings.NewReplacer("public: true\n", "", "form: [",
			"form: [{name: phone, title: 电话, type: phone, only: [review]}, ").Replace(LiftByVote)
		v, community := sim.PublishFile(t, w, file), w.Communities[0].Code
		director, clerk := sim.AppointOnly(w, community, procedure.CommunityDirector), w.Assistant(community)
		parent, _ := w.File(director, v.Kind, sim.Object{
			"matter":    "3 号楼",
			"community": community,
			"phone":     "13900000000",
		})
		sim.Say(sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice), parent.OpenTasks()[0].ID, "done").
			Must()
		task, form := parent.OpenTasks()[0].ID, sim.Object{"effect": "费用由业主分摊"}
		body := sim.Object{"action": "answer", "answer": flow.FileChild, "form": form}

		clerk.Post("/tasks/"+task+"/check", sim.Object{"form": form}).Must()
		var prepared struct {
			ID      string `json:"id"`
			Version int    `json:"version"`
		}
		clerk.Do(http.MethodPut, "/tasks/"+task+"/preparation", body).Into(&prepared)
		require.False(t, sim.Act(clerk, task, body).OK())
		require.Len(t, w.Cases, 1, "only the signer files it")

		body["preparation"] = prepared
		sim.Act(director, task, body).Must()
		require.Equal(t, "费用由业主分摊", w.Cases[1].Form()["effect"])
		require.Equal(t, director.User, w.Cases[1].Case.Initiator)
	})
}

func TestADefinitionOpensARealElection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, ByElection)
		community := w.Communities[0].Code
		c, _ := w.File(w.Actor(community, procedure.CommunityDirector), v.Kind,
			sim.Object{"matter": "换届", "community": community})
		w.PlayOut()
		require.Regexp(t, `^当选 [1-9] 人：.+（(主任|副主任|委员)）`, c.Case.Result)
	})
}

func TestAScheduleFilesOneCaseForEachUnitAndPeriod(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		month := calendar.Date{Year: w.Today().Year, Month: w.Today().Month, Day: 1}.AddMonths(1)
		reach := func(months, day, periods int) {
			t.Helper()
			w.Advance(month.AddMonths(months).AddDays(day - 1).Start().Add(9 * time.Hour))
			w.Housekeep()
			w.Housekeep()
			require.Len(t, w.Cases, periods*len(w.Communities))
		}
		reach(0, 25, 0)
		v := sim.PublishFile(t,
			w,
			stepsHead+"schedule: {every: month, day: 10, period_field: matter, unit_field: community}\n"+stepsReview+
				"  - end: {state: completed, text: 已办结}\n",
		)
		reach(0, 26, 0) // nothing for the time before it was published
		reach(1, 9, 0)
		// a unit with a vacant post gets its case too
		sim.DismissAll(w, w.Communities[0].Code, procedure.CommunityDirector)
		raced := false
		w.Race("Plan", func() { // a second server begins while the first is at its first unit
			for _, a := range w.Program.Activities {
				if chores, ok := a.(*activities.Housekeeping); ok {
					raced = chores.Scheduled(t.Context()) == nil
				}
			}
		}, func() { reach(1, 25, 1) }) // caught up
		require.True(t, raced)
		c := w.Cases[0]
		require.Equal(t, procedure.SystemSchedule.Name, c.Events[0].Actor.Name)
		require.Contains(t, c.Case.Title, fmt.Sprintf("年%d月", month.AddMonths(1).Month))
		require.True(t, c.Act(w.Actor(c.Case.Unit, procedure.CommunityDirector),
			sim.Object{"action": "withdraw", "opinion": "不想办"}).Says("case.not_initiator"))

		v.Definition.Schedule.Day = 26
		require.True(t, w.Publish(DraftDefinition(w, v.Kind, &v.Definition)))
		reach(2, 20, 1) // the new day brings no second case
		reach(5, 20, 2) // only the latest period
		setRetired(w, v.Kind, true)
		reach(6, 20, 2)
		setRetired(w, v.Kind, false)
		reach(6, 21, 2)
	})
}

func TestTheSuccessorOfAMergedCommunityFilesItsChildCase(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, LiftByVote)
		merged, successor := w.Communities[0].Code, w.Communities[1].Code
		director := sim.AppointOnly(w, merged, procedure.CommunityDirector)
		parent, _ := w.File(director, v.Kind, sim.Object{"matter": "3 号楼", "community": merged})
		sim.Say(sim.AppointOnly(w, w.StreetOf(merged), procedure.StreetOffice), parent.OpenTasks()[0].ID, "done").Must()
		w.ApplyUnitChange(sim.UnitChange{Action: "merge", Unit: merged, To: successor})

		body := sim.Object{"action": "answer", "answer": flow.FileChild, "form": sim.Object{"effect": "费用由业主分摊"}}
		sim.Act(w.Actor(successor, procedure.CommunityDirector), parent.OpenTasks()[0].ID, body).Must()
		require.Len(t, w.Cases, 2)
		require.Equal(t, successor, w.Cases[1].Case.Unit)
	})
}
