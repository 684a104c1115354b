package activities

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/testsuite"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// refusing refuses all events with a code.
type refusing string

func (r refusing) Append(context.Context, string, []procedure.Event) (int64, error) {
	return 0, procedure.Errorf(procedure.Invalid, string(r), "不能记录")
}

// Only a gap is an answer, and only for a case that can fill it. What an earlier release has scheduled says
// nothing of a reserve.
func TestRecordTellsOfAGap(t *testing.T) {
	t.Parallel()
	run := func(code string, reserve ...any) (missing bool, err error) {
		env := new(testsuite.WorkflowTestSuite).NewTestActivityEnvironment()
		env.RegisterActivity(&Activities{Recorder: refusing(code)})
		result, err := env.ExecuteActivity("Record",
			append([]any{"XW-ZR-2026-001", []procedure.Event{}}, reserve...)...)
		if err == nil {
			err = result.Get(&missing)
		}
		return missing, err
	}

	missing, err := run(record.CodeGap, true)
	require.NoError(t, err)
	require.True(t, missing)
	_, err = run("record.conflict", true)
	require.ErrorContains(t, err, "不能记录")

	_, err = run(record.CodeGap, false)
	require.ErrorContains(t, err, "不能记录")
	_, err = run(record.CodeGap)
	require.ErrorContains(t, err, "不能记录")
}
