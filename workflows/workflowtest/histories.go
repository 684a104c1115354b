package workflowtest

import (
	"compress/gzip"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	historypb "go.temporal.io/api/history/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/log"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/caserun"
)

// This file replays histories recorded on a real Temporal server against the current code, to prove that running cases
// survive the next release. Family.Record writes them into one folder for each release. The files beside those folders
// come from earlier releases. Those named recovered-* are cases of the demonstration after gongzhi recover.

// workflowRegistry is a worker or a replayer.
type workflowRegistry interface {
	RegisterWorkflowWithOptions(any, workflow.RegisterOptions)
}

// registerWorkflows registers the workflows of a catalogue as a worker of the product does.
func registerWorkflows(r workflowRegistry, catalog map[procedure.Kind]caserun.Func) {
	for kind, carry := range catalog {
		r.RegisterWorkflowWithOptions(
			(func(workflow.Context, procedure.Filing) (procedure.Outcome, error))(caserun.Journalled(carry)),
			workflow.RegisterOptions{Name: string(kind)},
		)
	}
	find := func(f procedure.Filing) caserun.Func { return catalog[f.WorkflowType()] }
	r.RegisterWorkflowWithOptions(caserun.Recovered(find), workflow.RegisterOptions{Name: record.RecoveredWorkflow})
}

func Replay(file string, catalog map[procedure.Kind]caserun.Func) error {
	history, err := ReadHistory(file)
	if err != nil {
		return err
	}
	r, err := worker.NewWorkflowReplayerWithOptions(worker.WorkflowReplayerOptions{DisableDeadlockDetection: true})
	if err != nil {
		return err
	}
	registerWorkflows(r, catalog)
	return r.ReplayWorkflowHistory(log.NewStructuredLogger(slog.New(slog.DiscardHandler)), history)
}

// historyFolders lists the folders below HistoriesFolder, the newest first.
var historyFolders = []string{Unreleased, "4383fa5", "9e1747a", "678f80b", "4fc9676", "a58e6f1", "."}

// chosenHistories returns the family's histories in two groups: the newest of each script, and all others.
func (f *Family) chosenHistories(t *testing.T) (newest, earlier []string) {
	scripts := NewScriptSet(f.AllScripts())
	newestFolder := map[string]string{}
	for _, file := range listHistories(t) {
		name, _, _ := strings.Cut(path.Base(file), ".")
		kind := f.kindOfHistory(name, scripts)
		if !isChosen(kind) {
			continue
		}
		if _, isScript := scripts[name]; isScript && newestFolder[name] == "" {
			newestFolder[name] = path.Dir(file)
		}
		if newestFolder[name] == path.Dir(file) {
			newest = append(newest, file)
		} else {
			earlier = append(earlier, file)
		}
	}

	return newest, earlier
}

// listHistories returns the paths of all histories below HistoriesFolder, in the order of historyFolders.
func listHistories(t *testing.T) (files []string) {
	t.Helper()
	for _, pattern := range []string{"*.json.gz", "*/*.json.gz"} {
		found, err := fs.Glob(os.DirFS(HistoriesFolder), pattern)
		require.NoError(t, err)
		files = append(files, found...)
	}
	require.NotEmpty(t, files)
	age := func(file string) int { return slices.Index(historyFolders, path.Dir(file)) }
	slices.SortStableFunc(files, func(a, b string) int { return age(a) - age(b) })
	require.Contains(t, historyFolders, path.Dir(files[0]), "add the release to historyFolders")
	return files
}

// kindOfHistory returns the kind of procedure in a history. Its name is that of a script, and may have a prefix. If
// that script is gone, the name begins with the kind.
func (f *Family) kindOfHistory(name string, scripts ScriptSet) (kind procedure.Kind) {
	for _, prefix := range []string{"early-", "journal-", "recovered-"} {
		name = strings.TrimPrefix(name, prefix)
	}
	if s, isScript := scripts[name]; isScript {
		return s.Filing.Kind
	}

	for _, known := range slices.Sorted(maps.Keys(f.Workflows)) { // so the longest one that fits is the last
		if strings.HasPrefix(name+"-", string(known)+"-") {
			kind = known
		}
	}
	return kind
}

func (f *Family) replayEach(t *testing.T, group string, files []string) {
	t.Run(group, func(t *testing.T) {
		t.Parallel()
		for _, file := range files {
			name, _, _ := strings.Cut(file, ".json")
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				require.NoError(t, Replay(filepath.Join(HistoriesFolder, file), f.Workflows))
			})
		}
	})
}

const (
	HistoriesFolder = "testdata/histories"
	// Unreleased is the folder for the histories of paths that no release has yet.
	Unreleased = "unreleased"
)

// VersionName names one version of a procedure's steps, such as "purchase/2". Version 0 is that of a filing that asks
// for none.
func VersionName(kind procedure.Kind, version int) string {
	return fmt.Sprintf("%s/%d", kind, max(version, 1))
}

// ReadHistory reads a history from a file of gzipped JSON.
func ReadHistory(file string) (*historypb.History, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := gzip.NewReader(f)
	if err != nil {
		return nil, err
	}
	return client.HistoryFromJSON(text, client.HistoryJSONOptions{})
}
