package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// approve plays the sample up to the decision of the joint meeting.
func approve(c *wt.Harness, decision procedure.Answer) {
	c.At("2026-09-07 10:00", func() { c.Answer("formal-review", wt.Office, procedure.Accept) })
	c.At("2026-09-08 10:00", func() {
		for _, u := range wt.Streets {
			c.Answer("street-hearing", wt.Person("街道"+u, u, procedure.StreetOffice), procedure.Agree)
		}
	})

	c.At("2026-09-10 10:00", func() {
		for i, u := range wt.Communities {
			a := procedure.Agree
			if i == 4 {
				a = procedure.AgreeIf
			}
			c.Answer("community-hearing", wt.Director(u), a)
		}
	})

	c.At("2026-09-18 10:00", func() {
		for _, u := range wt.Members {
			c.Answer("joint-review", wt.Member(u), procedure.Agree)
		}
	})
	c.At("2026-09-28 15:00", func() { c.Answer("decision", wt.Meeting, decision) })
}

func enact(c *wt.Harness) {
	c.At("2026-10-08 09:30", func() { c.Answer("publication", wt.Office, procedure.Publish) })
	c.At("2026-10-12 10:00", func() { c.Answer("funding", wt.Clerk, procedure.Paid) })
	c.At("2026-10-13 10:00", func() {
		for _, u := range wt.Communities {
			c.Answer("handover", wt.Director(u), procedure.Received)
		}
	})
}

func sendReports(c *wt.Harness, moment string, units ...string) {
	c.At(moment, func() {
		for _, u := range units {
			c.Answer("progress", wt.Director(u), procedure.Report)
		}
	})
}

func TestAdmission_FromApplicationToExit(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-09-07 09:00")
	approve(c, procedure.AgreeIf)
	enact(c)
	sendReports(c, "2026-11-20 10:00", wt.Communities...)
	sendReports(c, "2026-12-18 10:00", wt.Communities[:4]...) // one stays silent: recorded, never filled in

	o := c.Play(Admission, sample())

	require.Equal(t, procedure.Completed, o.State)
	wt.Golden(t, "admission", c.Transcript())
}
