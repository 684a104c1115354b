package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAReturnedApplicationShowsWhatWasChangedAndWhy(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v, community := sim.PublishFile(t, w, correctableAllowance), w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		c := sim.MustFile(director, v.Kind, sim.Object{
			"who":       "王芳",
			"community": community,
			"born":      "1940-03-02",
			"card":      "11010519491231002X",
		})
		stage := c.OpenTasks()[0].Stage
		first := sim.TaskAs(c, office, stage)
		require.Subset(t, first.Brief.Fields, []string{"who", "born"})
		require.Empty(t, first.Changes)

		sim.Act(office, first.ID, sim.Object{
			"action":  "answer",
			"answer":  "supplement",
			"opinion": "姓名与户口簿不符。",
			"form":    c.Form(),
		}).Must()
		corrected := sim.Object{
			"action":  "answer",
			"answer":  "submit",
			"opinion": "照户口簿改了。",
			"form":    sim.WholeForm(c, sim.Object{"who": "王方"}),
		}
		sim.Act(director, c.OpenTasks()[0].ID, corrected).Must()

		changes := sim.TaskAs(c, office, stage).Changes
		require.Len(t, changes, 1)
		require.Equal(t, []string{"王芳", "王方", "照户口簿改了。"}, []string{
			changes[0].Values[0].Was,
			changes[0].Values[0].Now,
			changes[0].Why,
		})
		require.False(t, changes[0].Seen)
	})
}

func TestAChangeOfAPrivateFieldIsShownOnlyToItsReaders(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const first, second = "11010519491231002X", "440524188001010014"
		v, community := sim.PublishFile(t, w, correctableAllowance), w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		c := sim.MustFile(director, v.Kind, sim.Object{
			"who":       "王芳",
			"community": community,
			"born":      "1940-03-02",
			"card":      first,
		})
		sim.Act(office, c.OpenTasks()[0].ID, sim.Object{
			"action":  "answer",
			"answer":  "supplement",
			"opinion": "请核对。",
			"form":    c.Form(),
		}).Must()
		form := sim.WholeForm(c, sim.Object{"who": "王方", "card": second})
		sim.Act(director, c.OpenTasks()[0].ID, sim.Object{
			"action":  "answer",
			"answer":  "submit",
			"opinion": "改了。",
			"form":    form,
		}).Must()

		sim.RequireWords(t, sim.ApprovalText(c, office), first+second)
		text := sim.RequireWords(t, sim.ApprovalText(c, w.Operator), "王芳王方")
		require.NotContains(t, text, first)
		require.NotContains(t, text, second)
	})
}
