package recovery

import (
	"encoding/json"
	"errors"
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/caserun"
)

// A case's journal stores every input (move) that its workflow has received. This file rebuilds a case by replaying
// them.

// replayJournal runs a case on its recorded inputs. It stores the script in out if they reproduce the case's events,
// and otherwise sets out.why; a mismatch is not returned as an error.
func (out *replayResult) replayJournal(s *search, inputs []record.RecordedInputs) error {
	events := s.events
	if checkpoint := inputs[0].Checkpoint; checkpoint != nil {
		filing, err := s.Store.WithDefinitionText(s.ctx, *checkpoint)
		if err != nil {
			return errUnrecoverable("未找到本件所用的事项定义（第 %d 版）", checkpoint.Version)
		}
		out.filing = filing
		events = events[inputs[0].Seq-1:]
	}

	moves, err := s.decodeMoves(inputs)
	if err != nil {
		return err
	}
	var result caserun.Replayed
	failure := runInMemory(func(ctx workflow.Context) (err error) {
		result, err = caserun.Replay(ctx, s.caseWorkflow, out.filing, moves, s.now)
		return err
	})
	for _, signal := range result.Signals {
		out.sent = append(out.sent, Signal(signal))
	}

	for i, e := range events {
		if i >= len(result.Events) || !eventsMatch(e, result.Events[i]) {
			out.noteMismatch(s, e, errDiffers)
			return nil
		}
	}

	if failure != nil {
		out.noteMismatch(s, events[len(events)-1], errRefused) // the workflow's own words may name people
		return nil
	}

	script := caserun.Script{Journal: true, Moves: moves}
	// one that came after the last event is not in the journal
	for _, signal := range currentSignals(s.incoming, false) {
		payload, err := json.Marshal(signal.Payload)
		if err != nil {
			return err
		}
		script.Pending = append(script.Pending, caserun.Move{Signal: signal.Name, Value: payload})
	}

	return out.encodeScript(script)
}

// decodeMoves decodes recorded inputs into moves, and loads the commands that they refer to.
func (s *search) decodeMoves(inputs []record.RecordedInputs) ([]caserun.Move, error) {
	var all []caserun.Move
	for _, in := range inputs {
		var moves []caserun.Move
		if err := json.Unmarshal(in.Moves, &moves); err != nil {
			return nil, errors.Join(errUnrecoverable("第 %d 条记录的办理过程无法读取", in.Seq), err)
		}
		for _, m := range moves {
			if m.CommandID != "" {
				command, err := s.readCommand(m.CommandID, in.Seq)
				if err != nil {
					return nil, err
				}
				m.Command = &command
				m.CommandID = ""
			}
			all = append(all, m)
		}
	}
	return all, nil
}

// readCommand returns a stored command as its workflow got it. If it is missing, the error is CodeUnrecoverable and
// names event number seq.
func (s *search) readCommand(id string, seq int64) (procedure.Command, error) {
	stored, err := s.Store.Command(s.ctx, id)
	if procedure.AsError(err) != nil {
		return procedure.Command{}, errUnrecoverable("未找到第 %d 条记录的原始操作", seq)
	}
	if err != nil {
		return procedure.Command{}, fmt.Errorf("read command %s: %w", id, err)
	}
	return stored.ForWorkflow(), nil
}
