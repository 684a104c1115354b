package docs_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	releaseRow = regexp.MustCompile(`(?m)^\| ([0-9a-f]{7}) \|`)
	// releaseOfGate matches a commit in a comment of the list of gates.
	releaseOfGate = regexp.MustCompile(`// ([0-9a-f]{7})\b`)
)

func TestEveryReleaseIsInTheTable(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("versions.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(page), "\n## Releases\n")
	section, _, _ = strings.Cut(section, "\n## ")
	var listed []string
	for _, row := range releaseRow.FindAllStringSubmatch(section, -1) {
		listed = append(listed, row[1])
	}

	gates, err := os.ReadFile("../workflows/gate/gate.go")
	require.NoError(t, err)
	comments := releaseOfGate.FindAllStringSubmatch(string(gates), -1)
	require.NotEmpty(t, comments)
	for _, comment := range comments {
		require.Contains(t, listed, comment[1], "a gate names a release that the table in versions.md lacks")
	}

	folders, err := os.ReadDir("../test/system/testdata/released")
	require.NoError(t, err)
	require.NotEmpty(t, folders)
	for _, folder := range folders {
		assert.Contains(t, listed, folder.Name(), "the table in versions.md lacks a kept release")
	}
}
