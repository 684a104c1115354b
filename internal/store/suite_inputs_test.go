package store_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testInputs: inputs are stored with their events, once and outside the log, a checkpoint replaces the earlier ones,
// and the rest go a year after the case has closed.
func testInputs(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	const number = "XW-ZR-2026-001"
	s := scriptOf(t, number, storetest.Kind)
	first := procedure.Inputs{Moves: json.RawMessage(`[{"begin":true}]`)}
	second := procedure.Inputs{Moves: json.RawMessage(`[{"call":1}]`)}
	s.Events[0].Inputs = &first
	s.Events[1].Inputs = &second
	storetest.AppendAll(t, b, s)
	storetest.AppendAll(t, b, s)

	stored, err := b.Inputs(ctx, number)
	require.NoError(t, err)
	require.Equal(t, []record.RecordedInputs{{Seq: 1, Inputs: first}, {Seq: 2, Inputs: second}}, stored)
	events, err := b.Events(ctx, number, 0, 0)
	require.NoError(t, err)
	require.Nil(t, events[0].Inputs)
	require.Equal(t, events[0].Sum(), events[0].Hash)

	s.Add(procedure.CasePhased, procedure.SystemEngine, "", procedure.Phased{State: procedure.Executing})
	last := &s.Events[len(s.Events)-1]
	last.Inputs = &procedure.Inputs{Checkpoint: &procedure.Filing{Case: number}, Moves: first.Moves}
	storetest.AppendAll(t, b, s)

	stored, err = b.Inputs(ctx, number)
	require.NoError(t, err)
	require.Len(t, stored, 1)
	require.Equal(t, last.Seq, stored[0].Seq)
	require.Equal(t, number, stored[0].Checkpoint.Case)

	left := func(days int) int {
		require.NoError(t, b.EraseExpired(ctx, personal.Periods{}, s.Next.AddDate(0, 0, days)))
		stored, err := b.Inputs(ctx, number)
		require.NoError(t, err)
		return len(stored)
	}
	require.Equal(t, 1, left(400), "the case is open")
	s.Add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed},
	})
	storetest.AppendAll(t, b, s)
	require.Equal(t, 1, left(364))
	require.Zero(t, left(366))
}
