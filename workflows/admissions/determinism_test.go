package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	wt "gongzhi/workflows/workflowtest"
)

// Where nothing runs side by side the record is the same to the last byte.
func TestRecord_TheSameToTheLastByte(t *testing.T) {
	t.Parallel()
	for _, s := range family.Scripts() {
		if s.Name != "admission-correction" && s.Name != "revision" {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, totals(family.Perform(t, s)), totals(family.Perform(t, s)))
		})
	}
}

// totals are the hashes of the lines, chained as the store chains them.
func totals(c *wt.Harness) []string {
	var out []string
	prev := ""
	for _, e := range c.Events {
		e.Prev = prev
		prev = e.Sum()
		out = append(out, string(e.Type)+" "+prev)
	}
	return out
}

func TestJournal_ANewRunAtEveryStepChangesNoAdmission(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"admission-exit", "admission-return", "revision"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			family.PerformInManyRuns(t, family.Script(name))
		})
	}
}
