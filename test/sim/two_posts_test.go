package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// Stories of one person with posts in a community and in its street.

func TestRecusal_ASecretaryDoesNotApproveHerOwnRequest(t *testing.T) {
	story(t, func(w *World) {
		community := w.Communities[0].Code
		street := w.StreetOf(community)
		secretary, office := only(w, community, procedure.PartySecretary), only(w, street, procedure.StreetOffice)
		inStreet := secondPost(w, secretary, street, procedure.StreetOffice, w.Today().String())
		mustFile(office, "election-programme", Object{"term": 7, "day": w.Today().AddDays(75), "chooser": "assembly", "parts": "both",
			"party_term": 5, "party_day": w.Today().AddDays(40), "party_seats": 3, "communities": []string{community}})
		c := w.Cases[slices.IndexFunc(w.Cases, func(c *Case) bool { return c.Case.Kind == "party" })]
		act(secretary, c.OpenTasks()[0].ID, Object{"action": procedure.ActAnswer, "answer": procedure.Submit, "form": c.Form()}).Must()

		task, form := c.OpenTasks()[0], c.Form()
		require.Equal(t, "reply", task.Stage)
		form["departments"] = departmentsWith(procedure.AdmissionMember)[:1]
		approve := Object{"action": procedure.ActAnswer, "answer": procedure.Agree, "form": form}
		for _, session := range []*Actor{secretary, inStreet} {
			require.True(t, act(session, task.ID, approve).Says("task.recused"))
		}
		require.True(t, hand(office, task.ID, procedure.ActTransfer, inStreet).Says("target.recused"))
		require.True(t, c.At("reply"))

		act(office, task.ID, approve).Must()
		require.True(t, c.At("recommend"))
		events := string(office.Get("/cases/" + c.Number + "/events").Must().Body)
		require.Contains(t, events, "办理「批复」：同意换届。", "choosing the departments corrects nothing")
	})
}

func TestTwoOpinionsOfOnePersonAreShownAsSuch(t *testing.T) {
	story(t, func(w *World) {
		community := w.Communities[0].Code
		street := w.StreetOf(community)
		director, office := only(w, community, procedure.CommunityDirector), only(w, street, procedure.StreetOffice)
		inStreet := secondPost(w, director, street, procedure.StreetOffice, w.Today().String())
		clerk, reviewer := only(w, statistics, procedure.DepartmentClerk), only(w, social, procedure.AdmissionOffice)
		for _, forStreet := range []*Actor{inStreet, office} {
			c, by := apply(w, clerk), map[string]*Actor{community: director, street: forStreet}
			say(reviewer, c.OpenTasks()[0].ID, procedure.Accept).Must()
			heard := c.OpenTasks()
			require.Len(t, heard, 2)
			for _, task := range heard {
				say(by[task.Holder.Unit], task.ID, procedure.Agree).Must()
			}
			var page cases.CaseDetail
			reviewer.Get("/cases/" + c.Number).Into(&page)
			events := string(reviewer.Get("/cases/" + c.Number + "/events").Must().Body)
			for i, task := range heard {
				shown, other := page.Tasks[slices.IndexFunc(page.Tasks, func(v cases.TaskView) bool { return v.ID == task.ID })], heard[1-i].Holder.UnitName
				if forStreet == office {
					require.Empty(t, shown.AlsoFor)
					require.NotContains(t, events, "同一人")
					continue
				}
				require.Equal(t, []string{other}, shown.AlsoFor)
				require.Contains(t, events, "同一人还代表"+other+"办理。")
			}
		}
	})
}
