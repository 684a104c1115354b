package sim

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// TestOwnRequest gives the invariant records in which a secretary approves her request, beside some that
// just do not break it.
func TestOwnRequest(t *testing.T) {
	t.Parallel()
	const broken = "self-approval.second-post"
	secretary := procedure.Actor{User: "u1", Unit: "0101", Role: procedure.PartySecretary}
	clerk := func(user, of string) procedure.Actor {
		return procedure.Actor{User: user, For: of, Unit: "LH-01", Role: procedure.StreetOffice}
	}
	for name, tc := range map[string]struct {
		filer, requester, approver procedure.Actor
		rule                       string
	}{
		"the clerk who has deployed it": {clerk("u2", ""), secretary, clerk("u2", ""), ""},
		"she has requested it":          {clerk("u2", ""), secretary, clerk("u1", ""), broken},
		"her deputy":                    {clerk("u2", ""), secretary, clerk("u3", "u1"), broken},
		"she has filed it":              {secretary, procedure.Actor{}, clerk("u1", ""), broken},
		"another has filed it":          {secretary, procedure.Actor{}, clerk("u2", ""), ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := &World{}
			c := &Case{W: w, Driver: Driver{Reviews: map[string]string{"reply": "request"}}}
			c.Case.Initiator = tc.filer.User
			c.Case.Unit = tc.filer.Unit
			c.Case.InitiatorRole = tc.filer.Role

			answer := func(stage string, by procedure.Actor) {
				c.Tasks = append(c.Tasks, cases.TaskView{Task: record.Task{ID: stage}})
				for _, e := range []procedure.Event{
					procedure.NewEvent(procedure.TaskOpened, firstDay.Start(), procedure.SystemEngine, "",
						procedure.Opened{Task: stage, Holder: procedure.Holder{Unit: by.Unit}}),
					procedure.NewEvent(procedure.TaskAnswered, firstDay.Start(), by, "",
						procedure.Answered{Task: stage, Stage: stage}),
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
			require.Equal(t, tc.rule, strings.Join(RulesOf(w.Violations), " "))
		})
	}
}

func TestRecusal_ASecretaryDoesNotApproveHerOwnRequest(t *testing.T) {
	Story(t, func(w *World) {
		community := w.Communities[0].Code
		street := w.StreetOf(community)
		secretary := AppointOnly(w, community, procedure.PartySecretary)
		office := AppointOnly(w, street, procedure.StreetParty)
		inStreet := SecondPost(w, secretary, street, procedure.StreetParty, w.Today().String())
		MustFile(w.Actor(street, procedure.StreetOffice), "election-programme", Object{
			"term":        7,
			"day":         w.Today().AddDays(75),
			"chooser":     "assembly",
			"parts":       "both",
			"party_term":  5,
			"party_day":   w.Today().AddDays(40),
			"party_seats": 3,
			"communities": []string{community},
		})
		c := w.Cases[slices.IndexFunc(w.Cases, func(c *Case) bool { return c.Case.Kind == "party" })]
		Act(secretary, c.OpenTasks()[0].ID, Object{
			"action": procedure.ActAnswer,
			"answer": procedure.Submit,
			"form":   c.Form(),
		}).Must()

		task, form := c.OpenTasks()[0], c.Form()
		require.Equal(t, "reply", task.Stage)
		form["departments"] = DepartmentsWith(procedure.AdmissionMember)[:1]
		approve := Object{"action": procedure.ActAnswer, "answer": procedure.Agree, "form": form}
		for _, session := range []*Actor{secretary, inStreet} {
			require.True(t, Act(session, task.ID, approve).Says("task.recused"))
		}
		require.True(t, Hand(office, task.ID, procedure.ActTransfer, inStreet).Says("target.recused"))
		require.True(t, c.At("reply"))

		Act(office, task.ID, approve).Must()
		require.True(t, c.At("recommend"))
		events := string(office.Get("/cases/" + c.Number + "/events").Must().Body)
		require.Contains(t, events, "办理「批复」：同意换届。", "choosing the departments corrects nothing")
	})
}

func TestTwoOpinionsOfOnePersonAreShownAsSuch(t *testing.T) {
	Story(t, func(w *World) {
		community := w.Communities[0].Code
		street := w.StreetOf(community)
		director := AppointOnly(w, community, procedure.CommunityDirector)
		office := AppointOnly(w, street, procedure.StreetOffice)

		inStreet := SecondPost(w, director, street, procedure.StreetOffice, w.Today().String())
		clerk := AppointOnly(w, StatisticsBureau, procedure.DepartmentClerk)
		reviewer := AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
		for _, forStreet := range []*Actor{inStreet, office} {
			c, by := Apply(w, clerk), map[string]*Actor{community: director, street: forStreet}
			Say(reviewer, c.OpenTasks()[0].ID, procedure.Accept).Must()
			heard := c.OpenTasks()
			require.Len(t, heard, 2)
			for _, task := range heard {
				Say(by[task.Holder.Unit], task.ID, procedure.Agree).Must()
			}

			var page cases.CaseDetail
			reviewer.Get("/cases/" + c.Number).Into(&page)
			events := string(reviewer.Get("/cases/" + c.Number + "/events").Must().Body)
			for i, task := range heard {
				shown, other := page.Tasks[slices.IndexFunc(page.Tasks, func(v cases.TaskView) bool {
					return v.ID == task.ID
				})], heard[1-i].Holder.UnitName
				if forStreet == office {
					require.Empty(t, shown.AlsoFor)
					require.NotContains(t, events, "同时代表")
					continue
				}
				require.Equal(t, []string{other}, shown.AlsoFor)
				require.Contains(t, events, "该办理人同时代表"+other+"办理。")
			}
		}
	})
}
