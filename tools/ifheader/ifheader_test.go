package ifheader_test

import (
	"testing"

	"golang.org/x/tools/go/analysis/analysistest"

	"gongzhi/tools/ifheader"
)

// TestPlanted expects a report for each unrelated statement in a header, and none for the usual forms.
func TestPlanted(t *testing.T) {
	t.Parallel()
	analysistest.Run(t, analysistest.TestData(), ifheader.Analyzer, "planted")
}
