package lettertags_test

import (
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"

	"gongzhi/tools/lettertags"
)

// TestPlanted expects a report for each tag that is a letter, and none for the constants or for other text.
func TestPlanted(t *testing.T) {
	t.Parallel()
	analysistest.Run(t, analysistest.TestData(), lettertags.Analyzer, "gongzhi/...")
}
