package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestAnOpenTaskOfAGrownStageOffersItsPresentAnswers(t *testing.T) {
	t.Parallel()
	both := []procedure.Option{{Answer: "received"}, {Answer: "written_off"}}
	gained := []procedure.Option{both[0], {Answer: "written_off", Gained: true}}
	p := procedure.Procedure{
		Stages: []procedure.Stage{{Name: "refund", Options: gained}, {Name: "decide", Options: both}},
	}
	tasks := withTodaysAnswers(p, []record.Task{
		{Stage: "refund", State: record.TaskOpen, Options: both[:1]},
		{Stage: "refund", State: record.TaskDone, Options: both[:1]},
		{Stage: "decide", State: record.TaskOpen, Options: both[:1]},
		{Stage: "refund", State: record.TaskOpen, Options: both},
	})
	require.Equal(t, []int{2, 1, 1, 2}, slicex.Map(tasks, func(t record.Task) int { return len(t.Options) }))
}

func TestAnOpenTaskOffersNoReplacedAnswer(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	answer := w.Review().Options[0].Answer
	w.Stage("review").Options[0].Replaced = true
	stored := []record.Task{*w.Review()}

	offered := withTodaysAnswers(w.Grant, stored)[0].Options

	require.Equal(t, stored[0].Options[1:], offered)
	require.Equal(t, answer, stored[0].Options[0].Answer, "the stored task is unchanged")
}
