package workflows

import (
	"encoding/json"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/log"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/revision"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
)

// Recorded histories of a real engine replay on today's code: a running case survives the next release. record_test.go
// records them into one folder for each release. The files beside those folders come from earlier releases; those named
// recovered-* are cases of the demonstration after gongzhi recover.

// workflowRegistry is a worker or a replayer.
type workflowRegistry interface {
	RegisterWorkflowWithOptions(any, workflow.RegisterOptions)
}

// registerWorkflows registers the workflows of a catalogue as a worker of the product does.
func registerWorkflows(r workflowRegistry, catalog map[procedure.Kind]caserun.Func) {
	for kind, carry := range catalog {
		r.RegisterWorkflowWithOptions((func(workflow.Context, procedure.Filing) (procedure.Outcome, error))(caserun.Journalled(carry)), workflow.RegisterOptions{Name: string(kind)})
	}
	find := func(f procedure.Filing) caserun.Func { return catalog[f.WorkflowType()] }
	r.RegisterWorkflowWithOptions(caserun.Recovered(find), workflow.RegisterOptions{Name: record.RecoveredWorkflow})
}

func replay(file string, catalog map[procedure.Kind]caserun.Func) error {
	history, err := readHistory(file)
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

func TestReplay_EveryRecordedHistory(t *testing.T) {
	t.Parallel()
	for _, pattern := range []string{"*.json", "*/*.json.gz"} {
		files, err := fs.Glob(os.DirFS(historiesFolder), pattern)
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range files {
			name, _, _ := strings.Cut(file, ".json")
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				require.NoError(t, replay(filepath.Join(historiesFolder, file), carriers()))
			})
		}
	}
}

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

		replayed, err := replayMoves(interpreter.Flow, kept.Filing, kept.Moves)

		require.NoError(t, err, file)
		require.Equal(t, kept.Events, eventTypes(replayed.Events), file)
	}
}

// The guard itself: code whose steps have changed places does not replay.
func TestReplay_NoticesChangedSteps(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(caserun.Case, revision.Form){
		"two steps have changed places": func(c caserun.Case, f revision.Form) {
			c.Chain(caserun.One(revision.Decision), caserun.One(revision.Hearing))
			c.Decide(revision.Publication)
			c.PublishList(f.Title, f.Changes)
		},
		"a step is left out": func(c caserun.Case, f revision.Form) {
			c.Chain(caserun.One(revision.Hearing), caserun.One(revision.Decision))
			c.PublishList(f.Title, f.Changes)
		},
		"a step is new": func(c caserun.Case, f revision.Form) {
			c.Chain(caserun.One(revision.Hearing), caserun.One(revision.Publication), caserun.One(revision.Decision))
			c.Decide(revision.Publication)
			c.PublishList(f.Title, f.Changes)
		},
		"the end comes before the list": func(c caserun.Case, _ revision.Form) {
			c.Chain(caserun.One(revision.Hearing), caserun.One(revision.Decision))
			c.Decide(revision.Publication)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			changed := func(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
				var f revision.Form
				if err := json.Unmarshal(filing.Facts, &f); err != nil {
					return procedure.Outcome{}, err
				}
				c := caserun.NewCase(ctx, revision.Procedure(), filing, caserun.Facts{Title: f.Title})
				change(c, f)
				return c.Close(procedure.Completed, "新版清单已公布")
			}
			err := replay(filepath.Join("testdata", "histories", "revision.json"), map[procedure.Kind]caserun.Func{revision.Kind: changed})
			require.Error(t, err)
		})
	}
}

// Two steps whose answers are the same words make the same activities and timers: only the mark of the step tells them apart.
func TestReplay_NoticesLikeStepsInAnotherOrder(t *testing.T) {
	t.Parallel()
	changed := func(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
		c := caserun.NewCase(ctx, admission.Procedure(), filing, caserun.Facts{Title: "换序", Communities: []string{"0101", "0102"}})
		c.Chain(admissionCase{Case: c, matter: &admission.Facts{}}.formalReview(), caserun.Side(admission.StreetHearing, admission.CommunityHearing),
			caserun.One(admission.Decision), caserun.One(admission.JointReview))
		return c.Close(procedure.Completed, "办成")
	}

	err := replay(filepath.Join("testdata", "histories", "admission-exit.json"), map[procedure.Kind]caserun.Func{admission.Kind: changed})

	require.ErrorContains(t, err, "the history goes on with joint-review#1, the code with decision#1")
}
