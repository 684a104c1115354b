package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// TestOwnRequest gives the invariant records in which a secretary approves her request, beside some that just do not break it.
func TestOwnRequest(t *testing.T) {
	t.Parallel()
	secretary := procedure.Actor{User: "u1", Unit: "0101", Role: procedure.PartySecretary}
	clerk := func(user, of string) procedure.Actor {
		return procedure.Actor{User: user, For: of, Unit: "LH-01", Role: procedure.StreetOffice}
	}
	for name, tc := range map[string]struct {
		filer, requester, approver procedure.Actor
		broken                     bool
	}{
		"the clerk who has deployed it": {clerk("u2", ""), secretary, clerk("u2", ""), false},
		"she has requested it":          {clerk("u2", ""), secretary, clerk("u1", ""), true},
		"her deputy":                    {clerk("u2", ""), secretary, clerk("u3", "u1"), true},
		"she has filed it":              {secretary, procedure.Actor{}, clerk("u1", ""), true},
		"another has filed it":          {secretary, procedure.Actor{}, clerk("u2", ""), false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := &World{}
			c := &Case{W: w, driver: Driver{Reviews: map[string]string{"reply": "request"}}}
			c.Case.Initiator, c.Case.Unit, c.Case.InitiatorRole = tc.filer.User, tc.filer.Unit, tc.filer.Role
			answer := func(stage string, by procedure.Actor) {
				c.Tasks = append(c.Tasks, cases.TaskView{Task: record.Task{ID: stage}})
				for _, e := range []procedure.Event{
					procedure.NewEvent(procedure.TaskOpened, firstDay.Start(), procedure.SystemEngine, "", procedure.Opened{Task: stage, Holder: procedure.Holder{Unit: by.Unit}}),
					procedure.NewEvent(procedure.TaskAnswered, firstDay.Start(), by, "", procedure.Answered{Task: stage, Stage: stage}),
				} {
					e.Seq = int64(len(c.Events) + 1)
					c.Events = append(c.Events, cases.EventView{Event: e})
				}
			}
			if tc.requester.User != "" {
				answer("request", tc.requester)
			}
			answer("reply", tc.approver)
			c.checkCommon()
			if tc.broken {
				require.Equal(t, []string{"self-approval.second-post"}, rulesOf(w.violations))
			} else {
				require.Empty(t, w.violations)
			}
		})
	}
}

func TestRecusal_WhoHasLeftTheCommunityDoesNotJudgeHerOwnWork(t *testing.T) {
	story(t, func(w *World) {
		community := w.Communities[0]
		filer := w.Appoint(community.Code, procedure.PartySecretary)
		c := mustFile(filer, "party", Object{"term": 5, "day": w.Today().AddDays(50), "seats": 5})
		clerk, secretary := only(w, community.Parent, procedure.StreetOffice), only(w, community.Code, procedure.PartySecretary)
		fill := (&partyRun{Case: c}).answer // without rare events
		c.driver.Answer = func(t *Turn) {
			if t.Task.Stage == "recommend" {
				t.Form["people"] = []string{"示例甲", "示例乙", "示例丙", "示例丁", "示例戊", "示例己"}
			} else {
				fill(t)
			}
		}
		stepTo(c, "approve")
		task := c.OpenTasks()[0].ID
		promoted := secondPost(w, secretary, community.Parent, procedure.StreetOffice, w.Today().String())
		w.Dismiss(secretary)
		refusal := say(promoted, task, procedure.Agree)
		require.Contains(t, refusal.Problem.Detail, "办理了「推荐」")

		head := only(w, government, procedure.GovernmentOffice)
		w.Dismiss(clerk)
		w.housekeep()
		say(head, task, procedure.Agree).Must()
	})
}
