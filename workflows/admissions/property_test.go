package admissions

import (
	"testing"

	"pgregory.net/rapid"

	"gongzhi/test/need"
	wt "gongzhi/workflows/workflowtest"
)

func TestProperty_AdmissionHolds(t *testing.T) {
	t.Parallel()
	need.Time(t)
	f := two(unchanged)
	stages := []string{"formal-review", "street-hearing", "joint-review", "decision", "correction"}
	rapid.Check(t, func(t *rapid.T) { wt.PlayRandomly(t, Admission, f, stages) })
}
