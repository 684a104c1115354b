package interpreter_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
	wt "gongzhi/workflows/workflowtest"
)

// keptJournal is a checkpoint as the store has it, with the moves and the events that followed.
type keptJournal struct {
	Filing procedure.Filing
	Moves  []caserun.Move
	Events []procedure.EventType
}

func eventTypes(events []procedure.Event) (types []procedure.EventType) {
	for _, e := range events {
		types = append(types, e.Type)
	}
	return types
}

func TestReplay_EveryRecordedCheckpoint(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(filepath.Join("testdata", "checkpoints", "*.json"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		raw, err := os.ReadFile(file)
		require.NoError(t, err)
		var kept keptJournal
		require.NoError(t, json.Unmarshal(raw, &kept))

		replayed, err := wt.ReplayMoves(interpreter.Flow, kept.Filing, kept.Moves)

		require.NoError(t, err, file)
		require.Equal(t, kept.Events, eventTypes(replayed.Events), file)
	}
}
