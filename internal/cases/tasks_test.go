package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestAsked_TheOpinionThatSentAStageBack(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, 9, 7, 10, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		sign  procedure.Sign
		then  []string
		round int
		shown bool
	}{
		"one holder":                   {procedure.Single, []string{"draft"}, 2, true},
		"one for the group":            {procedure.Any, []string{"draft"}, 2, true},
		"one vote of several":          {procedure.ByQuorum, []string{"draft"}, 2, false},
		"to a stage with a condition":  {procedure.Single, nil, 2, true},
		"a stage that is not repeated": {procedure.Single, nil, 1, false},
		"to another stage":             {procedure.Single, []string{"lodge"}, 2, false},
	} {
		loaded := Loaded{proc: procedure.Procedure{Origin: procedure.Origin{Definition: "text"}}}
		loaded.Tasks = []record.Task{{
			Stage:    "respond",
			State:    record.TaskDone,
			ClosedAt: &at,
			Sign:     c.sign,
			Answer:   "change",
			Opinion:  "更换孙三",
			Options:  []procedure.Option{{Answer: "change", Effect: procedure.Forward, Opinion: true, Then: c.then}},
		}}
		require.Equal(t, c.shown,
			loaded.requestToHolder(record.Task{Stage: "draft", Round: c.round, OpenedAt: at}) != nil, name)
	}
}
