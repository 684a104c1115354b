package workflows

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// Where nothing runs side by side the record is the same to the last byte.
func TestRecord_TheSameToTheLastByte(t *testing.T) {
	t.Parallel()
	for _, s := range admissionFamily.Scripts() {
		if s.name != "admission-correction" && s.name != "revision" {
			continue
		}
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, admissionFamily.perform(t, s).totals(), admissionFamily.perform(t, s).totals())
		})
	}
}

// totals are the hashes of the lines, chained as the store chains them.
func (c *harness) totals() []string {
	var out []string
	prev := ""
	for _, e := range c.events {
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
			admissionFamily.performInManyRuns(t, admissionFamily.script(name))
		})
	}
}

func TestProperty_AdmissionHolds(t *testing.T) {
	t.Parallel()
	f := two(unchanged)
	stages := []string{"formal-review", "street-hearing", "joint-review", "decision", "correction"}
	rapid.Check(t, func(t *rapid.T) { riot(t, Admission, f, stages) })
}
