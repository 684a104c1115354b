package docs_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	// These imports put the packages' dependencies into the module cache, and rerun the test when a package changes.
	_ "gongzhi/calendar"
	_ "gongzhi/rules"
	_ "gongzhi/verify"
)

var outsideModule = regexp.MustCompile("(?s)```go\n(package main\n.*?)```\n\n```sh\n(.*?)```")

// TestOutsideModule follows the page on the Go packages: it runs the program with the commands given there, beside a
// checkout and without network. The comment after the last command is the expected output.
func TestOutsideModule(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("packages.md")
	require.NoError(t, err)
	m := outsideModule.FindStringSubmatch(string(page))
	require.NotNil(t, m, "the page has no program that is followed by commands")
	program, commands := m[1], m[2]
	_, want, found := strings.Cut(commands, "# ")
	require.True(t, found)

	checkout, err := filepath.Abs("..")
	require.NoError(t, err)
	parent := t.TempDir()
	dir := filepath.Join(parent, "example")
	require.NoError(t, os.Symlink(checkout, filepath.Join(parent, "gongzhi")))
	require.NoError(t, os.Mkdir(dir, 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "main.go"), []byte(program), 0o600))

	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", commands)
	cmd.Dir, cmd.Stderr = dir, &stderr
	cmd.Env = append(cmd.Environ(), "GOPROXY=off", "GOSUMDB=off", "GOWORK=off")
	got, err := cmd.Output()
	require.NoError(t, err, stderr.String())
	require.Equal(t, want, string(got))
}
