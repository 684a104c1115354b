//go:build drill

package docs_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// copyCheckout copies the tracked files and the console's packages into the folder $1. It keeps the times of the files,
// so that make does not install the packages again, and links the packages where the file system allows it.
// It leaves out their cache, which the copy would otherwise write through those links.
const copyCheckout = `git -c safe.directory='*' ls-files -z | xargs -0 cp -P -p --parents -t "$1"
cp -al web/node_modules "$1/web" 2>/dev/null || cp -a web/node_modules "$1/web"
rm -rf "$1/web/node_modules/.cache"`

// TestDrillWorkedChanges makes each change of first-changes.md in a copy of its own, and runs the page's commands
// there. With -trimpath, which the Makefile sets, the copies share the build cache.
func TestDrillWorkedChanges(t *testing.T) {
	for _, c := range readWorkedChanges(t) {
		t.Run(c.title, func(t *testing.T) {
			dir := t.TempDir()
			runScript(t, "..", copyCheckout, dir)
			for file, text := range c.editedFiles(t) {
				require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o644))
			}
			for _, command := range c.commands {
				began := time.Now()
				require.NotContains(t, runScript(t, dir, command), "no tests to run", command)
				t.Log(command, time.Since(began).Round(time.Second))
			}
		})
	}
}

// runScript runs a shell script in a folder, and returns its output. To save time, go test does not vet.
func runScript(t *testing.T, dir, script string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "sh", append([]string{"-ec", script, "sh"}, args...)...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "GOFLAGS="+strings.TrimSpace(os.Getenv("GOFLAGS")+" -vet=off -ldflags=-s"))
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s\n%s", script, out)
	return string(out)
}
