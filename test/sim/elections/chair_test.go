package elections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/workflows/background"
)

// untilChairIsElected plays an election of version 3 until the witness has confirmed its result.
func (e *ScriptedElection) untilChairIsElected() {
	e.File("election", sim.Object{
		"version":   3,
		"community": ScriptedCommunity,
		"term":      7,
		"day":       "2026-11-22",
		"chooser":   "representatives",
	})
	e.UntilMethod()
	e.Method()
	e.untilShortReview()
	e.W.Observe()
}

func TestNewChair_GetsTheTasksOnceThePostHasFollowed(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		w := e.W
		e.untilChairIsElected()
		require.ElementsMatch(t, []string{"review", "appointment"}, e.OpenStages())
		e.Refused(e.Try(e.Street, "appointment", "submit", nil), "election.post", "主甲已当选，尚未办理任职")
		for range 2 {
			require.NoError(t, w.Program.Reseat(t.Context()))
			require.NoError(t, w.Engine.Run(background.Housekeeping))
			w.RunPeriodicWork()
		}
		require.Equal(t, 1, strings.Count(string(w.Admin.Get("/me/messages").Must().Body), "换届后调整岗位"))

		e.To("2026-11-25")
		post, isListed := findDueDirector(w, ScriptedCommunity)
		require.True(t, isListed, "the change is due before the result is on file")
		chair := seatDirector(w, post)
		w.Observe()
		require.ElementsMatch(t, []string{"review", "handover", "leaders"}, e.OpenStages())
		require.Equal(t, "2026-12-02", LastDayOf(e.OpenTask("handover")), "the wait does not move the period")
		require.Equal(t, "2026-11-22", e.OpenTask("handover").Reached.String())
		_, isListed = findDueDirector(w, ScriptedCommunity)
		require.False(t, isListed)
		require.True(t, sim.TaskAs(e.Case, chair, "leaders").My)
		e.Street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()

		e.Director = chair
		e.takeOffice()
		require.False(t, e.Open())
	})
}

func TestNewChair_TheStreetCanLeaveTheWorkToThePresentDirector(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.untilChairIsElected()
		e.Do(e.Street, "appointment", "stand_in", nil)
		sim.RequireWords(t,
			strings.Join(FindingTexts(sim.TaskAs(e.Case, e.Director, "handover").Brief.Findings), ""), "主甲已当选")
		e.takeOffice()
		require.False(t, e.Open())
	})
}
