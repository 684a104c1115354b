package definitions

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// More cases move than one request takes, and then fill in a private field that their first version lacked.
func TestManyCasesMigrateToANewPrivateField(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, stepsHead+stepsReview+"  - end: {state: completed, text: 已办结}\n")
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)

		for range 21 {
			director.Post("/cases", sim.Object{
				"kind":  v.Kind,
				"form":  sim.Object{"matter": "修灯", "community": community},
				"files": []string{},
			}).Must()
		}

		v.Definition.Form = append(v.Definition.Form, flow.Field{
			Name:  "phone",
			Title: "电话",
			Type:  procedure.FieldPhone,
			At:    "review",
			Only:  []string{"review"},
		})
		require.True(t, w.Publish(DraftDefinition(w, v.Kind, &v.Definition)))
		require.Len(t, Migrate(w, v.Kind), 21)

		c := w.Cases[20]
		require.False(t, sim.Say(office, c.OpenTasks()[0].ID, "done").OK(), "the task has the new form")
		form := c.Form()
		form["phone"] = "13900000731"
		sim.Act(office, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": "done", "form": form}).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Equal(t, "13900000731", c.Form()["phone"])

		var page json.RawMessage
		sim.AppointOnly(w, w.StreetOf(community), procedure.StreetHead).Get("/cases/" + c.Number + "/events").
			Into(&page)
		require.Contains(t, string(page), "改按第 2 版办理")
		require.NotContains(t, string(page), "13900000731")
	})
}

func TestRunningCasesMigrate(t *testing.T) {
	t.Parallel()
	head := func(d *flow.Definition) flow.Line {
		s := *d.Stage("review")
		s.Title = "主任审批"
		s.Back = nil
		s.Who.Role = procedure.StreetHead
		s.Answers = []flow.Answer{{Answer: procedure.Agree, Label: "同意"}}
		return flow.Line{Name: "head", Ask: &s}
	}

	at := func(d *flow.Definition) int {
		return slices.IndexFunc(d.Order, func(l flow.Line) bool { return l.Name == "review" })
	}
	for name, test := range map[string]struct {
		change        func(*flow.Definition)
		refusal, note string
	}{
		"a later stage and a longer period": {
			note: "延长",
			change: func(d *flow.Definition) {
				d.Order = slices.Insert(d.Order, at(d)+1, head(d))
				d.Stage("review").Within[0].N += 5
			},
		},
		"another approver now": {
			note:   "重新交给",
			change: func(d *flow.Definition) { d.Stage("review").Who.Role = procedure.StreetHead },
		},
		"an earlier stage": {
			refusal: "须先经过「主任审批」",
			change:  func(d *flow.Definition) { d.Order = slices.Insert(d.Order, at(d), head(d)) },
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := sim.PlayRound(t, templatesModel(), func(w *sim.World) {
				v := w.PublishTemplate("simple")
				fileDefinition(w, v.Kind)
				path := "/definitions/" + string(v.Kind)
				var draft, saved definitions.DefinitionView
				w.Admin.Get(path).Into(&draft)
				test.change(&draft.Definition)
				w.Admin.Do(http.MethodPut, path, sim.Object{
					"revision":   draft.Revision,
					"definition": draft.Definition,
				}).Into(&saved)
				require.True(t, w.Publish(saved))

				var preview definitions.MigrationPreview
				w.Admin.Get(path + "/migration/preview").Into(&preview)
				require.Len(t, preview.Items, 1)
				row := preview.Items[0]
				require.Contains(t, row.Refusal, test.refusal)
				if test.refusal == "" {
					require.Empty(t, row.Refusal)
					require.Contains(t, row.Notes[0], test.note)
					require.False(t, row.Stands[0].Day.IsZero())
				}

				var order, waiting, done definitions.MigrationView
				w.Admin.Post(path+"/migration", sim.Object{
					"version": 2,
					"cases":   []string{row.Case},
					"reason":  "新的办法已经施行",
				}).Into(&order)
				w.Admin.Post(path+"/migration/progress", sim.Object{}).Into(&waiting)
				require.True(t, waiting.Cases[0].Pending(), "nothing moves before the second person agrees")
				require.True(t, w.Admin.Post(path+"/migration/review", sim.Object{"id": order.ID, "agree": true}).
					Says("definition.same_person"))
				w.Operator.Post(path+"/migration/review", sim.Object{"id": order.ID, "agree": true}).Must()
				w.Admin.Post(path+"/migration/progress", sim.Object{}).Into(&done)
				require.Equal(t, test.refusal == "", done.Cases[0].Moved, done.Cases[0].Refusal)
				var after definitions.DefinitionView // the model keeps the lines of v
				w.Admin.Get(path).Into(&after)
				require.Equal(t, test.refusal == "", after.Versions[0].Running == 1)
			})
			require.Empty(t, r.Violations)
		})
	}
}
