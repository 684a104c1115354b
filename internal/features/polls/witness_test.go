package polls

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
)

// TestWitnesses are folders, servers that messages may go to, and mail addresses; anything else is said at the start.
func TestWitnesses(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	senders := map[notify.Channel]notify.Sender{notify.Mail: struct{ notify.Sender }{}}
	allowed, err := channel.ParseAllowed("witness.example")
	require.NoError(t, err)
	list, err := ParseWitnesses(folder+", https://witness.example/votes,示例街道 <jie@example.cn>", senders, allowed.Check)
	require.NoError(t, err)
	require.Len(t, list, 3)
	for _, size := range []int64{7, 12} {
		require.NoError(t, list[0].Send(t.Context(), "XW-BJ-2026-001", ballot.Checkpoint{Size: size, Note: "signed"}))
	}
	files, err := filepath.Glob(filepath.Join(folder, "*.txt"))
	require.NoError(t, err)
	require.Len(t, files, 2, "each is kept")
	text, err := os.ReadFile(files[0])
	require.NoError(t, err)
	require.Equal(t, "signed", string(text))

	for _, wrong := range []string{"https://elsewhere.example/", "http://witness.example/", "checkpoints", "jie@"} {
		_, err := ParseWitnesses(wrong, senders, allowed.Check)
		require.ErrorContains(t, err, "GONGZHI_WITNESSES", wrong)
	}
	_, err = ParseWitnesses("jie@example.cn", nil, allowed.Check)
	require.ErrorContains(t, err, "GONGZHI_SMTP_ADDRESS")
}
