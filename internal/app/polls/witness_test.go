package polls

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

func TestAWitnessFolderKeepsEveryCheckpoint(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	witness := NewWitness(WitnessAddress{Folder: folder}, nil)
	for _, size := range []int64{7, 12} {
		require.NoError(t, witness.Send(t.Context(), "XW-BJ-2026-001", ballot.Checkpoint{Size: size, Note: "signed"}))
	}
	files, err := filepath.Glob(filepath.Join(folder, "*.txt"))
	require.NoError(t, err)
	require.Len(t, files, 2, "each is kept")
	text, err := os.ReadFile(files[0])
	require.NoError(t, err)
	require.Equal(t, "signed", string(text))
}
