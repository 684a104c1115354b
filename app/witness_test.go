package app

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/features/polls/ballot"
)

// TestWitnesses are folders, servers that messages may go to, and mail addresses; anything else is said at the start.
func TestWitnesses(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	cfg := Config{Witnesses: folder + ", https://witness.example/votes,示例街道 <jie@example.cn>", WebhookHosts: "witness.example",
		SMTPAddress: "mail.example:25", SMTPFrom: "gongzhi@example.cn", SMTPTLS: "starttls"}
	senders, allowed, err := cfg.senders()
	require.NoError(t, err)
	list, err := cfg.witnesses(senders, allowed)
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
		cfg.Witnesses = wrong
		_, err := cfg.witnesses(senders, allowed)
		require.ErrorContains(t, err, "GONGZHI_WITNESSES", wrong)
	}
	cfg.Witnesses = "jie@example.cn"
	_, err = cfg.witnesses(nil, allowed)
	require.ErrorContains(t, err, "GONGZHI_SMTP_ADDRESS")
}
