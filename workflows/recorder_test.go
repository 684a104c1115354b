//go:build record

package workflows

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	wt "gongzhi/workflows/workflowtest"
)

// TestRecord writes the procedures and versions that the release has, unless that list exists.
func TestRecord(t *testing.T) {
	if *wt.Release == wt.Unreleased {
		return
	}
	file := filepath.Join(wt.HistoriesFolder, *wt.Release, procedureList)
	if _, err := os.Stat(file); err != nil {
		wt.WriteNewFile(t, file, []byte(strings.Join(offeredVersions(), "\n")+"\n"))
	}
}
