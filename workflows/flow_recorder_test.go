//go:build record

package workflows

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestFlowRecord(t *testing.T) { flowFamily.record(t) }

// TestRecordCheckpoints keeps the journals of scripts that have given a checkpoint halfway.
func TestRecordCheckpoints(t *testing.T) {
	for _, s := range flowScripts() {
		file := filepath.Join("testdata", "checkpoints", s.name+".json")
		if _, err := os.Stat(file); err == nil || !slices.Contains([]string{"flow-report-long", "flow-verbs"}, s.name) {
			continue
		}
		c := flowFamily.performBefore(t, s, func(c *harness) {
			c.SetContinueAsNewSuggested(true)
			c.at(s.scenes[len(s.scenes)/2+1].at, func() { c.SetContinueAsNewSuggested(false) })
		})
		var kept keptJournal
		var events []procedure.Event
		kept.Filing, kept.Moves, events = c.recordedMoves(s.filing)
		require.NotNil(t, kept.Filing.Resume)
		kept.Events = eventTypes(events)
		raw, err := json.Marshal(kept)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, append(raw, '\n'), 0o644))
	}
}
