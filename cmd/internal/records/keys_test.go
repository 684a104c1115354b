package records

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

func TestCommandsRefuseAnotherKeyUntilItIsGivenUp(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	command := func(line string) error {
		root := &cobra.Command{SilenceUsage: true, SilenceErrors: true}
		root.AddCommand(Commands("")...)
		root.SetOut(&bytes.Buffer{})
		root.SetArgs(append(strings.Fields(line), "--data", dir))
		return root.ExecuteContext(t.Context())
	}
	require.NoError(t, command("migrate"))
	s, err := stores.Open(t.Context(), store.Options{URL: "sqlite:" + filepath.Join(dir, "gongzhi.db")})
	require.NoError(t, err)
	defer func() { require.NoError(t, s.Close()) }()
	public, err := seal.Key{}.Verifier("gongzhi")
	require.NoError(t, err)
	require.NoError(t, s.SaveSetting(t.Context(), "ballot.key", public))

	require.ErrorContains(t, command("unit add A 甲区 district"), "ballot.key_missing")
	require.NoError(t, command("verify deeds"), "an auditor gets no key")
	file := filepath.Join(dir, "ballot.key")
	require.NoError(t, os.WriteFile(file, []byte(strings.Repeat("00", 32)), 0o600))
	require.NoError(t, command("unit add A 甲区 district"))
	require.ErrorContains(t, command("key give-up ballot --yes"), "无需放弃")

	require.NoError(t, os.WriteFile(file, []byte(strings.Repeat("0c", 32)), 0o600))
	require.ErrorContains(t, command("key give-up ballot"), "再也打不开")
	for _, line := range []string{"unit add B 乙区 district", "rebuild", "verify all"} {
		require.ErrorContains(t, command(line), "ballot.key_wrong", line)
	}
	require.NoError(t, command("key give-up ballot --yes"))
	require.NoError(t, command("unit add B 乙区 district"))
	log, err := s.AuditEntries(t.Context(), record.AuditFilter{
		Area:  record.Everywhere,
		Kind:  record.AuditOperation,
		Limit: 10,
	})
	require.NoError(t, err)
	require.Len(t, log.Items, 1)
	require.Equal(t, "放弃丢失的密钥", log.Items[0].What)
}
