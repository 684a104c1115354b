package past_test

import (
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"

	"gongzhi/tools/past"
)

// TestPlanted expects a report for each use of a version's number and each unlisted gate, and none in their homes.
func TestPlanted(t *testing.T) {
	t.Parallel()
	analysistest.Run(t, analysistest.TestData(), past.Analyzer, "gongzhi/...")
}
