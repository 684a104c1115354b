package polls

import (
	"testing"

	wt "gongzhi/workflows/workflowtest"
)

func TestTheDayOfEntryChangesNoDeadline(t *testing.T) {
	t.Parallel()
	family.CheckLateEntry(t, wt.LateEntry{
		FromEntry: map[string]string{
			"opinions": wt.RunsHere,
			"notice":   wt.RunsHere,
			"display":  wt.RunsHere,
			"filing":   "the street's period begins when it gets the minutes",
		},
	})
}
