//go:build record

package interpreter_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func TestRecord(t *testing.T) { family.Record(t) }

// TestRecordCheckpoints keeps the journals of scripts that have given a checkpoint halfway.
func TestRecordCheckpoints(t *testing.T) {
	for _, s := range flowScripts() {
		file := filepath.Join("testdata", "checkpoints", s.Name+".json")
		if _, err := os.Stat(file); err == nil || !slices.Contains([]string{"flow-report-long", "flow-verbs"}, s.Name) {
			continue
		}
		c := family.PerformBefore(t, s, func(c *wt.Harness) {
			c.SetContinueAsNewSuggested(true)
			c.At(s.Scenes[len(s.Scenes)/2+1].At, func() { c.SetContinueAsNewSuggested(false) })
		})
		var kept keptJournal
		var events []procedure.Event
		kept.Filing, kept.Moves, events = c.RecordedMoves(s.Filing)
		require.NotNil(t, kept.Filing.Resume)
		kept.Events = eventTypes(events)
		raw, err := json.Marshal(kept)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, append(raw, '\n'), 0o644))
	}
}
