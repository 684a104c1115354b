package program

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return dir
}

func TestTheEnvironmentWinsOverTheFiles(t *testing.T) {
	dir := folderWith(t, map[string]string{
		"env":        "A=env\nB=env\nC=env\nD=env\nGONGZHI_X_FILE=/x\nGONGZHI_Y=y\nGONGZHI_Z_FILE=/z\nGOMEMLIMIT=1GiB\nexport SECRET=hidden\n",
		"server.env": "B=server\nC=server\n",
		"worker.env": "A=worker\n",
	})
	var warned strings.Builder
	got, err := readSettings(dir, []string{"server.env"}, []string{
		"C=shell", "D=", "GONGZHI_X=x", "GONGZHI_Y_FILE=/y",
	}, &warned)
	require.NoError(t, err)
	require.Equal(t, map[string]string{"A": "env", "B": "server", "GONGZHI_Z_FILE": "/z"}, got)
	require.Contains(t, warned.String(), "第 9 行")
	require.NotContains(t, warned.String(), "hidden")
}

func TestANamedSettingsFileReplacesTheOthers(t *testing.T) {
	dir := folderWith(t, map[string]string{
		"env":        "A=1",
		"server.env": "B=1",
		"other":      "C=1",
		"gbk":        "\nA=\xb9\xb2",
		"large":      strings.Repeat("#", maxSettingsSize+1),
	})

	read := func(file string) (map[string]string, error) {
		return readSettings(dir, []string{"server.env"}, []string{settingsFile + "=" + file}, io.Discard)
	}
	got, err := read(filepath.Join(dir, "other"))
	require.NoError(t, err)
	require.Equal(t, map[string]string{"C": "1"}, got)

	got, err = read(os.DevNull)
	require.NoError(t, err)
	require.Empty(t, got)
	for file, cause := range map[string]string{
		dir + "/missing": "no such file",
		dir:              "is a directory",
		dir + "/gbk":     "第 2 行",
		dir + "/large":   "1 MiB",
	} {
		_, err = read(file)
		require.ErrorContains(t, err, "设置文件 "+file)
		require.ErrorContains(t, err, cause)
	}

	_, err = readSettings(t.TempDir(), []string{"server.env"}, nil, io.Discard)
	require.NoError(t, err, "the default files may be missing")
}

func TestCommandsWithoutSettings(t *testing.T) {
	named := func(use string) *cobra.Command { return &cobra.Command{Use: use} }
	root := named("gongzhi")
	verify := named("verify")
	archive := named("archive FILE")
	all := named("all")
	root.AddCommand(verify)
	verify.AddCommand(archive, all)
	require.True(t, usesSettings(root))
	require.True(t, usesSettings(all))
	require.False(t, usesSettings(archive))
}
