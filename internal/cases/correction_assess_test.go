package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestACorrectionNamesTheStepsThatItDropsAndAdds(t *testing.T) {
	t.Parallel()
	var a assessment
	a.proc.Stages = []procedure.Stage{{Name: "head", Title: "负责人审批"}, {Name: "safety", Title: "安全审核"}}
	a.progress.Entries = []procedure.StageEntry{{Entered: procedure.Entered{Stage: "head"}}}
	a.Rework = &procedure.Rework{Lines: []string{"head", "jump", "safety"}}
	a.describeSteps(nil)
	require.Equal(t, []string{"不再办理「负责人审批」", "补办「安全审核」"}, a.steps)
}
