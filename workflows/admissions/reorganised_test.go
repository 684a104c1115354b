package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func TestAdmission_OfAStreetThatHasJoined(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-09-07 09:00")
	approve(c, procedure.Agree)
	c.At("2026-10-01 10:00", func() { c.Joined = "LH" })
	enact(c)

	require.Equal(t, procedure.Completed, c.Play(Admission, sample()).State)
	lists := wt.All[procedure.Published](c, procedure.ListPublished)
	notices := wt.All[procedure.Posted](c, procedure.NoticePosted)
	require.Equal(t, []string{"LH", "LH", "LH", "LH"}, []string{
		lists[0].District,
		lists[1].District,
		notices[0].District,
		notices[1].District,
	})
}

func TestAdmission_AsksMergedCommunitiesOnce(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-09-07 09:00")
	approve(c, procedure.Agree)
	enact(c)
	c.At("2026-11-01 10:00", func() { c.Merged = wt.Communities[1] }) // during the first of two periods

	require.Equal(t, procedure.Completed, c.Play(Admission, sample()).State)
	reports := map[string]int{}
	for _, o := range wt.All[procedure.Opened](c, procedure.TaskOpened) {
		if o.Stage == "progress" {
			reports[o.Holder.Unit]++
		}
	}
	require.Equal(t, []int{2, 1}, []int{reports[wt.Communities[0]], reports[wt.Communities[1]]})
}

func TestAdmission_HandsOverToMergedCommunitiesOnce(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-09-07 09:00")
	approve(c, procedure.Agree)
	c.At("2026-10-01 10:00", func() { c.Merged = wt.Communities[0] })
	c.Say("2026-10-08 09:30", "publication", wt.Office, procedure.Publish, "")
	c.Say("2026-10-12 10:00", "funding", wt.Clerk, procedure.Paid, "")
	c.At("2026-10-13 10:00", func() {
		for _, u := range wt.Communities[1:] {
			c.Answer("handover", wt.Director(u), procedure.Received)
		}
	})

	require.Equal(t, procedure.Completed, c.Play(Admission, sample()).State)
}

// The server names a holder by its unit's present name, the workflow by that of the day on which the task opened.
func TestReseat_AfterARenaming(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-09-07 09:00")
	c.At("2026-09-07 09:30", func() {
		o := wt.All[procedure.Opened](c, procedure.TaskOpened)[0]
		o.Holder.UnitName = "区社工部"
		c.Send(procedure.Command{
			Task:   o.Task,
			Action: procedure.ActReseat,
			Actor:  procedure.SystemEngine,
			Seats:  []procedure.Assignment{{Holder: o.Holder, Vacant: true}},
		}, func(err error) { require.NoError(t, err) })
	})
	c.Say("2026-09-08 10:00", "formal-review", wt.Office, procedure.Refuse, "")

	c.Play(Admission, sample())
	require.Equal(t, 1, c.Count(procedure.TaskUnmanned))
}
