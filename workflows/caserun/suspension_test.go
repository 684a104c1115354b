package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// The stage opens on Monday the 7th, and its five working days end on the 14th. The 20th is a Sunday of work.
func TestSuspend_NobodyIsLateBecauseOfIt(t *testing.T) {
	for name, tc := range map[string]struct {
		isLegal               bool
		from, until, answered string
		day                   string // the task's new last day, if it gets one
		isOwn, isLate         bool
	}{
		"a default":         {from: "09-10", until: "09-21", answered: "09-23", day: "09-23"},
		"a default, missed": {from: "09-10", until: "09-21", answered: "09-24", day: "09-23", isLate: true},
		"late before":       {from: "09-16", until: "09-23", answered: "09-23", day: "09-21", isLate: true},
		"a law": {
			isLegal: true, from: "09-10", until: "09-21", answered: "09-22", day: "09-22", isOwn: true,
		},
		"a law, missed": {
			isLegal: true, from: "09-10", until: "09-21", answered: "09-23", day: "09-22", isOwn: true, isLate: true,
		},
		"a law, lifted on the last day": {
			isLegal: true, from: "09-10", until: "09-14", answered: "09-15", day: "09-15", isOwn: true,
		},
		"a law, with time left": {isLegal: true, from: "09-08", until: "09-10", answered: "09-15", isLate: true},
		"a law, late before":    {isLegal: true, from: "09-16", until: "09-23", answered: "09-23", isLate: true},
	} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			stage := wt.StageA
			stage.Basis.Tag = rules.Default
			if tc.isLegal {
				stage.Basis.Tag = rules.TextRead
			}
			c.Order("2026-"+tc.from+" 10:00", wt.Suspending, "")
			c.Order("2026-"+tc.until+" 10:00", wt.Continuing, "")
			c.Say("2026-"+tc.answered+" 17:00", "a", wt.Office, procedure.Agree, "")
			c.Trial(wt.Deciding(stage))

			require.Equal(t, []bool{tc.isLate}, lateAnswers(c))
			if tc.day == "" {
				require.Empty(t, c.Of(procedure.TaskRedated))
				return
			}
			redated := wt.One[procedure.Redated](c, procedure.TaskRedated)
			require.Equal(t, "2026-"+tc.day, redated.Day)
			require.Equal(t, tc.isOwn, redated.Overdue != nil && redated.Overdue.Counts, "the miss stays on the case")
		})
	}
}
