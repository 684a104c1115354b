package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestAChangedRollHasFromOneToAMillionVoters(t *testing.T) {
	t.Parallel()
	var h history
	h.roll.Voters = 1000
	for voters, level := range map[int64]string{0: "block", 1: "doubt", 1_000_000: "doubt", 1_000_001: "block"} {
		ch := checker{form: Form{Voters: voters}}
		ch.checkRollSize(&h, 0)
		assertFindings(t, ch.Findings, level+" election.voters voters 名单")
	}
}

func TestAStruckNomineeIsRefusedOnlyWhereAllVotersVote(t *testing.T) {
	t.Parallel()
	c := newCase(t).importRoll("").strike("主甲")
	for _, stage := range []procedure.Stage{Final, StandDown, EarlyLeave, Renomination} {
		for mode, level := range map[rules.ElectionMode]string{rules.AllVoters: "block", rules.HouseholdReps: "warn"} {
			ch := checker{stage: stage.Name, form: Form{Mode: mode, People: people("主甲")}}
			require.NoError(t, ch.checkAgainstRoll(t.Context(), c, &history{}, "people"))
			assertFindings(t, ch.Findings, level+" election.struck people 主甲")
		}
	}
}

func TestASmallerRollMattersOnlyIfItDecidesTheQuorum(t *testing.T) {
	t.Parallel()
	for turnout, decides := range map[int64]bool{500: true, 501: false} {
		c := newCase(t).vet(listing(usual)).submit(Final, both(arranging, func(f *Form) { f.Voters = 900 }))
		c.open().count(turnout, nil)
		assert.Equal(t, decides, hasWords(c.reviewText(), "须有 501 人投票"), turnout)
	}
}
