package workflows

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestAdmission_OfAStreetThatHasJoined(t *testing.T) {
	t.Parallel()
	c := newHarness(t, "2026-09-07 09:00")
	c.approve(procedure.Agree)
	c.at("2026-10-01 10:00", func() { c.joined = "LH" })
	c.enact()

	require.Equal(t, procedure.Completed, c.play(Admission, e6()).State)
	lists, notices := all[procedure.Published](c, procedure.ListPublished), all[procedure.Posted](c, procedure.NoticePosted)
	require.Equal(t, []string{"LH", "LH", "LH", "LH"}, []string{lists[0].District, lists[1].District, notices[0].District, notices[1].District})
}

func TestAdmission_AsksMergedCommunitiesOnce(t *testing.T) {
	t.Parallel()
	c := newHarness(t, "2026-09-07 09:00")
	c.approve(procedure.Agree)
	c.enact()
	c.at("2026-11-01 10:00", func() { c.merged = communities[1] }) // during the first of two periods

	require.Equal(t, procedure.Completed, c.play(Admission, e6()).State)
	reports := map[string]int{}
	for _, o := range all[procedure.Opened](c, procedure.TaskOpened) {
		if o.Stage == "progress" {
			reports[o.Holder.Unit]++
		}
	}
	require.Equal(t, []int{2, 1}, []int{reports[communities[0]], reports[communities[1]]})
}

func TestAdmission_HandsOverToMergedCommunitiesOnce(t *testing.T) {
	t.Parallel()
	c := newHarness(t, "2026-09-07 09:00")
	c.approve(procedure.Agree)
	c.at("2026-10-01 10:00", func() { c.merged = communities[0] })
	c.say("2026-10-08 09:30", "publication", office, procedure.Publish, "")
	c.say("2026-10-12 10:00", "funding", clerk, procedure.Paid, "")
	c.at("2026-10-13 10:00", func() {
		for _, u := range communities[1:] {
			c.answer("handover", director(u), procedure.Received)
		}
	})

	require.Equal(t, procedure.Completed, c.play(Admission, e6()).State)
}

// The server names a holder by its unit's present name, the workflow by that of the day on which the task opened.
func TestReseat_AfterARenaming(t *testing.T) {
	t.Parallel()
	c := newHarness(t, "2026-09-07 09:00")
	c.at("2026-09-07 09:30", func() {
		o := all[procedure.Opened](c, procedure.TaskOpened)[0]
		o.Holder.UnitName = "区社工部"
		c.send(procedure.Command{Task: o.Task, Action: procedure.ActReseat, Actor: procedure.SystemEngine, Seats: []procedure.Assignment{{Holder: o.Holder, Vacant: true}}},
			func(err error) { require.NoError(t, err) })
	})
	c.say("2026-09-08 10:00", "formal-review", office, procedure.Refuse, "")

	c.play(Admission, e6())
	require.Equal(t, 1, c.count(procedure.TaskUnmanned))
}
