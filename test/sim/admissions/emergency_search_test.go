package admissions

import (
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// listAnswer is what the list search says about a piece of work.
type listAnswer struct {
	Is, Title, Text string
	Emergencies     []struct{ Case, Text string }
}

// askList searches the list as the director of a community. A district without a list gives the zero answer.
func askList(w *sim.World, community, text string) (answer listAnswer) {
	reply := w.Actor(community, procedure.CommunityDirector).
		Get("/lists/" + sim.DistrictCode + "/question?q=" + url.QueryEscape(text))
	if !reply.Says("list.not_found") {
		reply.Into(&answer)
	}
	return answer
}

func TestTheListSearchShowsEmergencyWorkUntilItLapses(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		form := admissionFormOf(c)
		lapse := sim.AddWorkingDays(w.Today(), admissionRegulariseDays)

		answer := askList(w, "0101", form.Title)
		require.Equal(t, "yes", answer.Is)
		require.Len(t, answer.Emergencies, 1)
		require.Equal(t, c.Number, answer.Emergencies[0].Case)
		sim.RequireWords(t, answer.Emergencies[0].Text, form.Title, "统计局", w.Today().AddDays(60).Long(), lapse.Long())

		near := askList(w, "0101", "另外一项很不一样的任务，顺带"+form.Title+"，还要每周填写许多别的表格并且拍照上传")
		require.Equal(t, "ask", near.Is)
		require.Len(t, near.Emergencies, 1)
		require.Empty(t, askList(w, "0101", "代收物业费").Emergencies)

		other := askList(w, "0102", form.Title)
		require.NotEqual(t, "yes", other.Is)
		require.Empty(t, other.Emergencies)

		passWorkingDays(w, admissionRegulariseDays+1)
		require.True(t, c.Open(), "the work is still to be paid")
		require.Equal(t, other, askList(w, "0101", form.Title))
	})
}

func TestAdmittedEmergencyWorkIsFoundOnTheListAlone(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "funding")
		answer := askList(w, "0101", admissionFormOf(c).Title)
		require.Equal(t, "已在协助清单中", answer.Title)
		require.Empty(t, answer.Emergencies)
		require.Empty(t, w.ListedItems()[0].Frequency)
	})
}
