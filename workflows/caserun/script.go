package caserun

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// Script is everything that a case's workflow has received from outside, in order. Playing it reproduces the
// workflow's state without any side effect. It is part of the history of a recovered case, so its format and
// meaning must stay readable.
type Script struct {
	// Journal: the moves were recorded by the case. Otherwise a search has found them for a case of an earlier release.
	Journal bool   `json:"journal,omitempty"`
	Moves   []Move `json:"moves,omitempty"`
	// Exact: the previous run has recorded every event that the moves lead to.
	Exact bool `json:"exact,omitempty"`
	// Pending are signals to a journalled case that it has not had yet.
	Pending []Move `json:"pending,omitempty"`

	// Of a script that was found: its start, and the changes (see UsesNewPath) that the case passed
	// before they were made.
	Start time.Time `json:"start"`
	Old   []string  `json:"old,omitempty"`
}

// MaxScript keeps the input of a workflow below Temporal's limit of 2 MiB, beside a filing with its definition.
const MaxScript = 1 << 20

// Move is one input of a script: a call returns, a timer fires, a command arrives or a signal does.
type Move struct {
	At      time.Time          `json:"at"`
	Call    int                `json:"call,omitempty"`   // Call.ID
	Failed  bool               `json:"failed,omitempty"` // for example a signal to a case that had ended
	Error   string             `json:"error,omitempty"`
	Timer   string             `json:"timer,omitempty"` // the lane
	Command *procedure.Command `json:"command,omitempty"`
	Signal  string             `json:"signal,omitempty"`
	Value   json.RawMessage    `json:"value,omitempty"` // the call's result, or the signal's payload
	// More: the next move came in the same workflow task, before any coroutine ran.
	More bool `json:"more,omitempty"`

	// Only in a journal:
	Begin     bool   `json:"begin,omitempty"`      // the case starts, from its filing or a checkpoint
	Long      bool   `json:"long,omitempty"`       // the history is long
	Cancel    bool   `json:"cancel,omitempty"`     // the workflow is cancelled in Temporal
	CommandID string `json:"command_id,omitempty"` // stands for Command in the store
	// the changes whose new code path the case first took in this move
	New     []string          `json:"new,omitempty"`
	Decided []json.RawMessage `json:"decided,omitempty"` // the results of ComputeOnce in this move
}

// Encode compresses a script, so that a case with thousands of commands fits into one payload.
func (s Script) Encode() ([]byte, error) { return compress(s) }

// compress returns value as gzipped JSON.
func compress(value any) ([]byte, error) {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	err := errors.Join(json.NewEncoder(w).Encode(value), w.Close())
	return out.Bytes(), err
}

// decompress decodes gzipped JSON into the value that into points to.
func decompress(encoded []byte, into any) error {
	r, err := gzip.NewReader(bytes.NewReader(encoded))
	if err != nil {
		return err
	}
	return json.NewDecoder(r).Decode(into)
}

// Recovered returns the workflow of a case that is rebuilt or has continued as new. Its arguments are the filing, the
// number of the last recorded event and an encoded Script. It replays the script on the workflow that find returns,
// which then goes on live.
func Recovered(
	find func(procedure.Filing) Func,
) func(workflow.Context, procedure.Filing, int64, []byte) (procedure.Outcome, error) {
	return func(ctx workflow.Context, filing procedure.Filing, head int64, encoded []byte) (procedure.Outcome, error) {
		var script Script
		if err := decompress(encoded, &script); err != nil {
			return procedure.Outcome{}, fmt.Errorf("script of %s: %w", filing.Case, err)
		}

		carry := find(filing)
		if carry == nil {
			panic("no workflow for " + filing.Kind) // an error would end the case for good
		}
		if script.Journal {
			return drive(ctx, carry, filing, head, script)
		}

		p := play(workflow.WithValue(ctx, earlierRunKey{}, true), carry, filing, script.Start, &script)
		if p.err != nil || p.kase.caseState == nil || p.kase.seq != head {
			return procedure.Outcome{}, errors.Join(
				fmt.Errorf("the script of %s does not lead to event %d", filing.Case, head), p.err,
			)
		}

		p.goLive(ctx)
		waiting, cancel := workflow.NewDisconnectedContext(ctx) // the case itself handles a cancellation
		defer cancel()
		_ = workflow.Await(waiting, func() bool { return p.ended })
		return p.outcome, p.failure
	}
}

// Next removes and returns the script's first move; ok is false when none is left. It implements Source.
func (s *Script) Next(Blocked) (m Move, ok bool) {
	if len(s.Moves) == 0 {
		return m, false
	}
	m, s.Moves = s.Moves[0], s.Moves[1:]
	return m, true
}

// IsOld reports whether the script names a change whose old code path the case took. It implements Source.
func (s *Script) IsOld(change string) bool { return slices.Contains(s.Old, change) }

// Emitted ignores the event. It implements Source.
func (*Script) Emitted(procedure.Event) {}
