package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func withFinalReport(f *admission.Facts) { f.Reports = admission.FinalReport }

// silentReviewScript has a member who never answers, an excess that is stopped, and a final report.
func silentReviewScript() wt.Script {
	return wt.Script{
		Name:   "admission-silent-review",
		Start:  wt.Monday,
		Filing: two(withFinalReport),
		Until:  "2026-12-21 00:00",
		State:  procedure.Completed,
		Scenes: append(admitted()[:3],
			wt.Says("2026-09-10 10:00", "joint-review", procedure.Agree, wt.Actors(wt.Member, wt.Members[1:]...)...),
			wt.Says("2026-09-23 10:00", "decision", procedure.Agree, wt.Meeting),
			wt.Says("2026-09-23 11:00", "publication", procedure.Publish, wt.Office),
			wt.Says("2026-09-23 12:00", "funding", procedure.Paid, wt.Clerk),
			wt.Says("2026-09-23 13:00", "handover", procedure.Received, wt.Director("0101"), wt.Director("0102")),
			wt.Does("2026-11-02 10:00", "", complaining(wt.Director("0102"))),
			wt.Says("2026-11-03 10:00", "inquiry", admission.Rectified, wt.Office),
			wt.Says("2026-12-14 10:00", "progress", procedure.Report, wt.Director("0101"), wt.Director("0102"))),
	}
}

func TestJointReview_LeavesTheMeetingItsDays(t *testing.T) {
	for name, tc := range map[string]struct {
		leaves     int64
		meanwhile  func(c *wt.Harness)
		opens, due string
	}{
		"by default":            {leaves: 3, opens: "2026-09-23", due: "2026-09-28"},
		"the district's figure": {leaves: 5, opens: "2026-09-21", due: "2026-09-28"},
		"no day would be left":  {leaves: 15, opens: "2026-09-17", due: "2026-09-28"},
		"after a pause": {
			leaves: 3,
			opens:  "2026-09-24",
			due:    "2026-09-29",
			meanwhile: func(c *wt.Harness) {
				c.Order("2026-09-08 10:00", wt.Pausing("review"), "")
				c.Order("2026-09-09 10:00", wt.Resuming, "")
			},
		},
		"extended": {
			leaves: 3,
			opens:  "2026-09-25",
			due:    "2026-09-30",
			meanwhile: func(c *wt.Harness) {
				c.On("2026-09-16 10:00", "joint-review", wt.Members[0], procedure.Command{
					Action: procedure.ActExtend,
					Actor:  wt.Ops,
					Days:   2,
				}, "")
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
			if tc.meanwhile != nil {
				tc.meanwhile(c)
			}
			c.Say("2026-09-28 10:00", "decision", wt.Meeting, procedure.Object, "")
			filing := two(unchanged)
			filing.Figures[admission.MeetingPeriod] = tc.leaves

			c.Play(Admission, filing)

			tasks := c.Of(procedure.TaskOpened)
			decision := tasks[len(tasks)-1]
			require.Equal(t, tc.opens+" 00:00", wt.When(decision))
			require.Equal(t, tc.due, wt.Payload[procedure.Opened](decision).Day)
		})
	}
}
