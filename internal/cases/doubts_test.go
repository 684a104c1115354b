package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

func TestAnAnswerThatIsADecisionOfItsOwnKeepsItsNeedOfAnOpinion(t *testing.T) {
	t.Parallel()
	stage := procedure.Stage{Name: "witness", Options: []procedure.Option{{Answer: procedure.Agree, Said: "已确认"}}}
	loaded := Loaded{proc: procedure.Procedure{Stages: []procedure.Stage{stage}}}
	for said, needed := range map[string]bool{"": false, "已确认": false, "决定不计入": true} {
		task := record.Task{
			Stage:   stage.Name,
			Options: []procedure.Option{{Answer: procedure.Agree, Opinion: true, Said: said}},
		}
		var a Prepared
		a.Command.Answer, a.action.Needs.Opinion = procedure.Agree, true
		loaded.waiveOpinionForDoubt(task, &a)
		require.Equal(t, needed, a.action.Needs.Opinion, said)
	}
}

func TestAnAnswerThatLeavesADoubtUnexplainedKeepsAWarning(t *testing.T) {
	t.Parallel()
	stage := procedure.Stage{Name: "witness", Options: []procedure.Option{{Answer: procedure.Agree}}}
	loaded := Loaded{proc: procedure.Procedure{Stages: []procedure.Stage{stage}}}
	for opinion, want := range map[string][]string{"": {"earlier", "opinion.missing"}, "已电话核实": {"earlier"}} {
		var a Prepared
		a.Command.Answer, a.action.Needs.Opinion = procedure.Agree, true
		a.Input.Opinion, a.Input.warnings = opinion, []procedure.Finding{{Code: "earlier", Doubt: true}}
		loaded.waiveOpinionForDoubt(record.Task{Stage: stage.Name}, &a)
		require.Equal(t, want,
			slicex.Map(filterDoubts(a.Input.warnings), func(f procedure.Finding) string { return f.Code }), opinion)
	}
}
