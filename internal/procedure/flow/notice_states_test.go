package flow_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/hook"
)

func TestAReturnVoidsADisplayOnlyIfTheCaseGoesBackBeforeIt(t *testing.T) {
	t.Parallel()
	back := func(to string, mode procedure.ReturnMode) procedure.Answered {
		return procedure.Answered{Stage: "record", Answer: procedure.Return, ReturnTo: to, Mode: mode}
	}

	for _, row := range []struct {
		template, line string
		answer         procedure.Answered
		isVoid         bool
	}{
		{"fund", "resolution", procedure.Answered{Stage: "excess", Answer: "decide"}, true},
		{"fund", "resolution", procedure.Answered{Stage: "witness_signs", Answer: "object"}, false},
		{"fund", "resolution", procedure.Answered{Stage: "carry", Answer: "slip"}, false},
		{"fund", "resolution", procedure.Answered{Stage: "carry", Answer: "change"}, true},
		{"resolution", "decision_shown", procedure.Answered{Stage: "implement", Answer: "change"}, true},
		{"fund", "resolution", back("review", procedure.Rerun), true},
		{"fund", "resolution", back("review", procedure.Straight), false},
		{"allowance", "posted", procedure.Answered{Stage: "posted_hearing", Answer: "upheld"}, true},
		{"lift", "posted", procedure.Answered{Stage: "mediate", Answer: flow.AskSupplement}, true},
		{"lift", "posted", procedure.Answered{Stage: "structure", Answer: flow.AskSupplement}, false},
	} {
		var events []procedure.Event
		add := func(kind procedure.EventType, payload any) {
			events = append(
				events,
				procedure.Event{Seq: int64(len(events)), Type: kind, Data: flow.MustMarshal(payload)},
			)
		}
		add(procedure.StageEntered, procedure.Entered{Stage: "claim"}) // in an earlier round
		add(procedure.NoticePosted, procedure.Posted{Notice: "n1", What: row.line, Objections: "2026-03-10"})
		add(procedure.TaskAnswered, row.answer)
		add(procedure.StageLeft, procedure.Left{Stage: row.answer.Stage, Answer: row.answer.Answer})

		published := &flow.Published{Definition: library.Template(row.template).Expand()}
		intake := hook.Intake{MarkNotices: published.MarkNotices}
		board, err := hook.NewNoticeBoard(intake, events, func() ([]procedure.Event, error) { return events, nil })
		require.NoError(t, err)
		assert.Equal(t, row.isVoid, len(board.Overtakings("n1")) > 0, "%+v", row)
	}
}
