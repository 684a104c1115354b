package election

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// twoNamesakes are records with two voters of one name on the roll, and no earlier election.
type twoNamesakes struct{ Records }

func (twoNamesakes) Namesakes(context.Context, string, []string) ([]elections.RollLine, error) {
	return []elections.RollLine{{No: "00001", Name: "甲", Group: "1组"}, {No: "00002", Name: "甲", Group: "2组"}}, nil
}

func (twoNamesakes) Mentioning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return nil, nil
}

func TestAMobileVoterHasNoProxy(t *testing.T) {
	t.Parallel()
	for no, refusals := range map[string]int{"00001": 1, "00002": 0} {
		ch := checker{
			stage: Proxies.Name,
			form: Form{
				Stations: []Station{{Name: "东箱", Voters: []string{"甲（1组）"}}},
				Proxies:  []Proxy{{Voter: "甲", VoterNo: no, Agent: "乙"}},
			},
		}
		require.NoError(t, rulesByStage[ch.stage].consult(&ch, t.Context(), twoNamesakes{}, nil))
		require.Len(t, ch.Findings, refusals, no)
	}
}

func TestAnEmptyOfficeIsWarnedOf(t *testing.T) {
	t.Parallel()
	for office, warnings := range map[Office]int{{}: 1, {OfficePhone: "0123-4567890"}: 0} {
		ch := checker{form: Form{Office: office}}
		require.NoError(t, ch.proposeOffice(t.Context(), twoNamesakes{}, nil))
		require.Len(t, ch.Findings, warnings)
	}
}

func TestDroppingADecisiveBoxIsADecisionAndTheNoticeSaysWhoDecided(t *testing.T) {
	t.Parallel()
	asked, _ := WitnessingDroppedBox(Witnessing).Option(procedure.Agree)
	declared, _ := Witnessing.Option(procedure.Agree)
	require.True(t, asked.Opinion)
	require.NotEqual(t, declared.Said, asked.Said)

	counted := tally{Void: []string{"东箱"}, Voided: elections.VoidChanges, Day: day(t, "2026-11-22")}
	require.Equal(t, "经街道社区办决定，东箱不予计入，结果据此公布。", counted.droppedBoxDecision(nil))
	counted.Voided = elections.VoidHarmless
	require.Empty(t, counted.droppedBoxDecision(nil))
}
