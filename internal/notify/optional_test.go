package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

func TestTheLossOfAnOptionalTaskIsNoNews(t *testing.T) {
	t.Parallel()
	for isOptional, messages := range map[bool]int{false: 1, true: 0} {
		stage := admission.StreetHearing
		stage.Optional = isOptional
		s := newStory(t, procedure.Procedure{Stages: []procedure.Stage{stage}})
		task := s.open(stage, "街道", 1)
		s.now = s.now.Add(time.Hour)
		dropped := procedure.Dropped{Task: task.ID, Cause: procedure.DropUnneeded, Why: procedure.WhyStageTakenBack}
		require.Len(t, s.news(procedure.TaskClosed, procedure.SystemEngine, dropped), messages)
	}
}
