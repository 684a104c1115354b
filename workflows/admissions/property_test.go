package admissions

import (
	"testing"

	"pgregory.net/rapid"

	wt "gongzhi/workflows/workflowtest"
)

func TestProperty_AdmissionHolds(t *testing.T) {
	t.Parallel()
	f := two(unchanged)
	stages := []string{"formal-review", "street-hearing", "joint-review", "decision", "correction"}
	rapid.Check(t, func(t *rapid.T) { wt.PlayRandomly(t, Admission, f, stages) })
}
