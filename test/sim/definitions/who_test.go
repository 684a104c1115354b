package definitions

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// A case is filed in a post of the district's own, goes to a named person, to the mentors whom he chooses, and to a
// vote of all members.
func TestWhoActs_FromAnOwnPostToAVote(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		here, there := world.Communities[0].Code, world.Communities[1].Code
		var clerks, members record.CustomPost
		world.Admin.Post("/post-types", sim.Object{"title": "报账员", "level": "community"}).Into(&clerks)
		world.Admin.Post("/post-types", sim.Object{"title": "支部委员", "level": "community"}).Into(&members)
		appoint := func(unit string, post *record.CustomPost) *sim.Actor {
			a := world.NewPerson(unit, post.Role)
			a.Custom = post
			world.Actors = append(world.Actors, world.GivePost(a))
			return a
		}
		filer := appoint(here, &clerks)
		first := appoint(here, &members)
		second := appoint(here, &members)
		stranger, bureau := appoint(there, &members), world.Departments[3]
		appoint(there, &clerks) // three votes can be reached there, so it can be published
		appoint(there, &members)
		appoint(there, &members)
		named := world.Appoint(bureau.Code, procedure.DepartmentClerk)
		colleague := world.Appoint(bureau.Code, procedure.DepartmentClerk)

		d := library.Template("simple")
		d.Name, d.Prefix = "发展党员", "DY"
		d.Starts = []procedure.Role{clerks.Role}
		review := d.Stage("review")
		opinion, vote := *review, *review
		review.Who = flow.Who{
			Role:   procedure.DepartmentClerk,
			At:     "district",
			Units:  []flow.NamedUnit{{Code: bureau.Code, Name: bureau.Name}},
			Person: &flow.NamedPerson{Login: named.User, Name: named.Name},
		}
		review.Answers = slices.Clone(review.Answers)
		review.Answers[0].Names = &flow.Naming{As: "mentors", Role: members.Role, People: 2, Least: 2, Title: "培养联系人"}
		opinion.Title = "联系人意见"
		opinion.Who = flow.Who{At: "mentors"}
		opinion.Sign = procedure.All
		vote.Title, vote.Who = "表决", flow.Who{Role: members.Role, At: "initiator", Everyone: true}
		vote.Sign, vote.Quorum = procedure.ByQuorum, &procedure.Quorum{Count: 3}
		d.Order = slices.Insert(d.Order, 1, flow.Line{Name: "opinion", Ask: &opinion},
			flow.Line{Name: "vote", Ask: &vote})
		var view definitions.DefinitionView
		world.Admin.Post("/definitions", sim.Object{"file": string(d.Text())}).Into(&view)
		var proof definitions.DefinitionProof
		world.Admin.Post("/definitions/"+string(view.Kind)+"/proof", sim.Object{"definition": view.Definition}).
			Into(&proof)
		require.Empty(t, proof.Flaws)
		require.Contains(t, proof.Diary[len(proof.Diary)-1].Text, "已同意")
		require.True(t, world.Publish(view))

		form := sim.Object{"matter": "发展党员", "reason": "本人申请"}
		c := sim.MustFile(filer, view.Kind, form)
		sees := func(a *sim.Actor) bool { return a.Get("/cases/" + c.Number).OK() }
		taskOf := func(a *sim.Actor) string {
			world.Observe()
			for _, task := range c.OpenTasks() {
				if task.Holder.User == a.User {
					return task.ID
				}
			}
			require.Fail(t, "no task", "%s\n%s", a.User, sim.RecordOf(c))
			return ""
		}
		chooses := func(people ...*sim.Actor) *sim.Response {
			var targets []sim.Object
			for _, a := range people {
				targets = append(targets, sim.Object{"unit": a.Unit, "user": a.User})
			}
			return named.Post("/tasks/"+taskOf(named)+"/actions", sim.Object{
				"action":  "answer",
				"answer":  "agree",
				"target":  targets[0],
				"also_to": targets[1:],
			})
		}
		require.Equal(t, []bool{true, false}, []bool{sees(filer), sees(first)})
		require.False(t, sim.Say(colleague, taskOf(named), procedure.Object).OK())
		require.True(t, chooses(first, colleague).Says("target.post"))
		require.True(t, chooses(first).Says("target.few"))
		chooses(first, second).Must()
		require.Equal(t, []bool{true, false}, []bool{sees(first), sees(stranger)})

		world.Admin.Do(http.MethodPut, "/post-types/"+members.ID,
			sim.Object{"title": "支委", "version": members.Version}).
			Into(&members)
		setRetired(world, view.Kind, true)
		require.Contains(t, world.Admin.Do(http.MethodDelete, "/post-types/"+clerks.ID, nil).Problem.Detail, c.Number)
		setRetired(world, view.Kind, false)
		for _, a := range []*sim.Actor{first, second, first, second} { // as mentors, and then their votes
			sim.Say(a, taskOf(a), procedure.Agree).Must()
		}
		world.Observe()
		require.True(t, c.Case.Unmanned, sim.RecordOf(c))
		third := appoint(here, &members)
		sim.Say(third, taskOf(third), procedure.Agree).Must()
		require.Equal(t, procedure.Completed, c.Case.State)

		world.Dismiss(named)
		c = sim.MustFile(filer, view.Kind, form)
		colleague.Post("/tasks/"+c.OpenTasks()[0].ID+"/actions", sim.Object{
			"action":  "answer",
			"answer":  "object",
			"opinion": "材料不全",
		}).Must()
	})
}
