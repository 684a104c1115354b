package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_WhatComesInLaterIsAddedWithoutATask(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilMethod()
		e.Method()
		e.untilGroupedVetting()
		require.Empty(t, e.OpenStages())

		late := VoterName(5)
		people := ScriptedPeople(append(slices.Clone(ScriptedNames), late)...)
		e.Decided(e.Organiser, "more_nominees", sim.Object{"people": people})
		e.To("2026-11-03")
		e.Vet()
		require.Contains(t, e.LastNotice("被提名人名单"), late)

		e.To("2026-11-16")
		arranged := GroupedArrangements()
		delete(arranged, "proxies")
		e.Submit("final", arranged)
		require.Equal(t, []string{"candidates_meeting"}, e.OpenStages())
		e.Amend(e.Organiser, "change_place")
		e.Submit("change_place", sim.Object{"hours": "9:00 至 17:00"})
		require.Contains(t, e.LastNotice("投票时间和地点"), "9:00")

		e.Move("2026-11-29").Must()
		e.Submit("place", sim.Object{})
		byCandidate := []sim.Object{{"voter": VoterName(150), "agent": "主甲"}}
		e.Refused(e.Decide(e.Organiser, "more_proxies", sim.Object{"proxies": byCandidate}), "election.proxy", "主甲")
		e.Submit("more_proxies", sim.Object{"proxies": GroupedArrangements()["proxies"]})
		require.Len(t, e.NoticeTexts("委托投票名单"), 1)
		e.Paper("proxy_cards", "", VoterName(150))

		e.To("2026-11-29")
		require.Equal(t, []string{"count"}, e.OpenStages())
	})
}
