package activities

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// formOpener opens a child that is named after the command whose form it would read.
type formOpener struct{ CaseOpener }

func (formOpener) OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error) {
	return procedure.Child{Name: procedure.FormCommand(ctx, o.Case)}, nil
}

func TestOpenCase_ReadsTheFormOfTheCommandThatCausedIt(t *testing.T) {
	t.Parallel()
	child, err := (&Family{Opener: formOpener{}}).OpenCase(t.Context(), procedure.Opening{
		Parent: procedure.Parent{Case: "XW-XJ-2026-001"},
		AsOf:   procedure.AsOf{Case: "XW-XJ-2026-001", Command: "answer"},
	})
	require.NoError(t, err)
	require.Equal(t, "answer", child.Name)
}
