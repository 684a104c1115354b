package imports_test

import (
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"

	"gongzhi/tools/imports"
)

// TestPlanted proves that a forbidden import is found in every part of the repository.
func TestPlanted(t *testing.T) {
	t.Parallel()
	analysistest.Run(t, analysistest.TestData(), imports.Analyzer, "gongzhi/...")
}
