package workflows

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
)

// Script is everything that a case's workflow has received from outside, in order. Playing it reproduces the workflow's state without any
// side effect. It is part of the history of a recovered case, so its format and meaning must stay readable.
type Script struct {
	Start time.Time `json:"start"`
	// Old are the changes (see since) that the case passed before they were made.
	Old   []string `json:"old,omitempty"`
	Moves []Move   `json:"moves,omitempty"`
}

// Move is one input of a script: a call returns, a timer fires, a command arrives or a signal does.
type Move struct {
	At      time.Time          `json:"at"`
	Call    int                `json:"call,omitempty"`   // Call.ID
	Failed  bool               `json:"failed,omitempty"` // the call was a signal to a case that had ended
	Timer   string             `json:"timer,omitempty"`  // the lane
	Command *procedure.Command `json:"command,omitempty"`
	Signal  string             `json:"signal,omitempty"`
	Value   json.RawMessage    `json:"value,omitempty"` // the call's result, or the signal's payload
	// More: the next move came in the same workflow task, before any coroutine ran.
	More bool `json:"more,omitempty"`
}

// Encode compresses a script, so that a case with thousands of commands fits into one payload.
func (s Script) Encode() ([]byte, error) {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	err := errors.Join(json.NewEncoder(w).Encode(s), w.Close())
	return out.Bytes(), err
}

func decodeScript(encoded []byte) (s Script, err error) {
	r, err := gzip.NewReader(bytes.NewReader(encoded))
	if err != nil {
		return s, err
	}
	return s, json.NewDecoder(r).Decode(&s)
}

// Recovered returns the workflow of a case that is rebuilt from its record. It plays a script up to the last recorded event, head, and then
// runs as the workflow that find returns for its filing.
func Recovered(find func(procedure.Filing) Func) func(workflow.Context, procedure.Filing, int64, []byte) (procedure.Outcome, error) {
	return func(ctx workflow.Context, filing procedure.Filing, head int64, encoded []byte) (procedure.Outcome, error) {
		script, err := decodeScript(encoded)
		if err != nil {
			return procedure.Outcome{}, fmt.Errorf("script of %s: %w", filing.Case, err)
		}
		carry := find(filing)
		if carry == nil {
			panic("no workflow for " + filing.Kind) // an error would end the case for good
		}
		p := play(ctx, carry, filing, script.Start, &script)
		if p.err != nil || p.kase.caseState == nil || p.kase.seq != head {
			return procedure.Outcome{}, errors.Join(fmt.Errorf("the script of %s does not lead to event %d", filing.Case, head), p.err)
		}
		p.goLive(ctx)
		waiting, cancel := workflow.NewDisconnectedContext(ctx) // the case itself handles a cancellation
		defer cancel()
		_ = workflow.Await(waiting, func() bool { return p.ended })
		return p.outcome, p.failure
	}
}

// Next implements Source.
func (s *Script) Next(Blocked) (m Move, ok bool) {
	if len(s.Moves) == 0 {
		return m, false
	}
	m, s.Moves = s.Moves[0], s.Moves[1:]
	return m, true
}

// IsOld implements Source.
func (s *Script) IsOld(change string) bool { return slices.Contains(s.Old, change) }

// Emitted implements Source.
func (*Script) Emitted(procedure.Event) {}
