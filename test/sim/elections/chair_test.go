package elections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/workflows/background"
)

// untilChairIsElected plays an election of version 3 until the witness has confirmed its result.
func (e *scriptedElection) untilChairIsElected() {
	e.file("election", sim.Object{
		"version":   3,
		"community": scriptedCommunity,
		"term":      7,
		"day":       "2026-11-22",
		"chooser":   "representatives",
	})
	e.untilMethod()
	e.method()
	e.untilShortReview()
	e.W.Observe()
}

func TestNewChair_GetsTheTasksOnceThePostHasFollowed(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		w := e.W
		e.untilChairIsElected()
		require.ElementsMatch(t, []string{"review", "appointment"}, e.openStages())
		e.refused(e.try(e.street, "appointment", "submit", nil), "election.post", "主甲已经当选，还没有任职")
		for range 2 {
			require.NoError(t, w.Program.Reseat(t.Context()))
			require.NoError(t, w.Engine.Run(background.Housekeeping))
			w.RunPeriodicWork()
		}
		require.Equal(t, 1, strings.Count(string(w.Admin.Get("/me/messages").Must().Body), "换届以后调整岗位"))

		e.to("2026-11-25")
		post, isListed := findDueDirector(w, scriptedCommunity)
		require.True(t, isListed, "the change is due before the result is on file")
		chair := seatDirector(w, post)
		w.Observe()
		require.ElementsMatch(t, []string{"review", "handover", "leaders"}, e.openStages())
		require.Equal(t, "2026-12-02", lastDayOf(e.open("handover")), "the wait does not move the period")
		require.Equal(t, "2026-11-22", e.open("handover").Reached.String())
		_, isListed = findDueDirector(w, scriptedCommunity)
		require.False(t, isListed)
		require.True(t, sim.TaskAs(e.Case, chair, "leaders").My)
		e.street.Post("/cases/"+e.Number+"/forecast", sim.Object{"assumed": []sim.Object{}}).Must()

		e.director = chair
		e.takeOffice()
		require.False(t, e.Open())
	})
}

func TestNewChair_TheStreetCanLeaveTheWorkToThePresentDirector(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilChairIsElected()
		e.do(e.street, "appointment", "stand_in", nil)
		sim.RequireWords(t,
			strings.Join(findingTexts(sim.TaskAs(e.Case, e.director, "handover").Brief.Findings), ""), "主甲已经当选")
		e.takeOffice()
		require.False(t, e.Open())
	})
}
