package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAPathOffTheGraphIsReported(t *testing.T) {
	Story(t, func(w *World) {
		c := Apply(w, w.Actor(StatisticsBureau, procedure.DepartmentClerk))
		toJointReview(w, c)
		events := c.Events
		defer func() { c.Events = events }()
		for name, f := range map[string]RecordFault{
			"a stage is skipped":        {On: `^stage\.\w+ .*"stage":"(street|community)-hearing"`, Drop: true},
			"an answer leads elsewhere": {On: `^stage.left .*"formal-review"`, From: `"accept"`, To: `"refuse"`},
			"a stage is no step":        {On: `^stage.entered`, From: `"joint-review"`, To: `"second-review"`},
		} {
			c.Events = f.apply(t, events)
			require.Equal(t, []string{"graph.path"}, ViolationsOf(w, func() { w.checkPaths(t.Context()) }), name)
		}
	})
}

func TestAClosedCaseWhosePictureGoesOnIsReported(t *testing.T) {
	Story(t, func(w *World) {
		c := Apply(w, w.Actor(StatisticsBureau, procedure.DepartmentClerk))
		Say(w.Actor(SocialWorkOffice, procedure.AdmissionOffice), c.OpenTasks()[0].ID, procedure.Refuse).Must()
		require.Empty(t, ViolationsOf(w, w.checkPictures))
		fault := PlantedFault{On: "/graph", From: `"state":"done"`, To: `"state":"current"`}
		require.Equal(t, []string{"graph.closed"}, ViolationsWithFault(c, fault, w.checkPictures))
	})
}

func TestTheGraphShowsWhereCasesStand(t *testing.T) {
	Story(t, func(w *World) {
		clerk := w.Actor(StatisticsBureau, procedure.DepartmentClerk)
		stranger := w.Appoint(DistrictCode+"-CGJ", procedure.DepartmentClerk)
		c := Apply(w, clerk)
		toJointReview(w, c)
		read := func(by *Actor, path string) (g procedure.Graph) {
			by.Get(path).Into(&g)
			return g
		}
		list := func(by *Actor, query string) int {
			var page record.Page[caselist.CaseRow]
			by.Get("/cases?kind=admission&" + query).Into(&page)
			return len(page.Items)
		}
		own, whole := "/cases/"+c.Number+"/graph", "/procedures/admission/graph"

		g := read(clerk, own)
		done, current := g.Step("formal-review").Mark, g.Step("joint-review").Mark
		require.Equal(t, procedure.MarkDone, done.State)
		require.Equal(t, c.Tasks[0].Holder.UnitName, done.By)
		require.Equal(t, procedure.MarkCurrent, current.State)
		require.Equal(t, c.OpenTasks()[0].Day, current.Day)
		require.False(t, current.Late)
		require.Equal(t, 404, stranger.Get(own).Status)

		g = read(w.Operator, whole)
		require.Equal(t, &procedure.StepCount{Open: 1}, g.Step("joint-review").Count, "several tasks are one case")
		require.Nil(t, g.Step("formal-review").Count)
		require.Equal(t, []int{1, 0, 0}, []int{
			list(w.Operator, "step=joint-review"),
			list(w.Operator, "step=joint-review&overdue=true"),
			list(w.Operator, "step=formal-review"),
		})
		g = read(stranger, whole)
		require.Nil(t, g.Step("joint-review").Count)
		require.Zero(t, list(stranger, "step=joint-review"))

		w.Advance(c.OpenTasks()[0].Due.Add(time.Hour)) // the joint review ends in silence
		w.Advance(OpenTask(c, "decision").Due.Add(time.Hour))
		g = read(w.Operator, whole)
		require.Equal(t, &procedure.StepCount{Open: 1, Late: 1}, g.Step("decision").Count)
		require.Equal(t, 1, list(w.Operator, "step=decision&overdue=true"))
		g = read(clerk, own)
		require.True(t, g.Step("decision").Mark.Late)
	})
}
