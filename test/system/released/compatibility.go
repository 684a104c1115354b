package released

import (
	"slices"
	"strings"
	"testing"

	"gongzhi/test/filetest"
)

// What a release has offered to others is kept in testdata/released/<release>, one thing a line.
const (
	offeredAPI      = "api.txt"      // routes, what they take and what they answer
	offeredPackages = "packages.txt" // exported names and signatures of the Go packages for other programs
	offeredCommands = "commands.txt" // commands and flags
	offeredSettings = "settings.txt" // environment variables
	offeredMeasures = "metrics.txt"  // our own metrics with their labels
)

// missing are the lines that are not there any more.
func missing(offered, today []string) (gone []string) {
	for _, line := range offered {
		if !slices.Contains(today, line) {
			gone = append(gone, line+" is gone")
		}
	}
	return gone
}

func readLines(t *testing.T, file string) []string {
	t.Helper()
	return strings.Split(strings.TrimSpace(string(filetest.Read(t, file))), "\n")
}
