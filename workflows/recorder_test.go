//go:build record

package workflows

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestRecord writes the procedures and versions that the release has, unless that list exists.
func TestRecord(t *testing.T) {
	if *release == unreleased {
		return
	}
	file := filepath.Join(historiesFolder, *release, procedureList)
	if _, err := os.Stat(file); err != nil {
		writeNewFile(t, file, []byte(strings.Join(offeredVersions(), "\n")+"\n"))
	}
}
