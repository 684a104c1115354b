package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	wt "gongzhi/workflows/workflowtest"
)

// withAmount returns a filing with so much money for each community.
func withAmount(fen int64) procedure.Filing {
	return two(func(f *admission.Facts) {
		withFinalReport(f)
		f.Fen, f.NoMoney = fen, fen == 0
	})
}

// onDays returns a filing with money, for work from start to end.
func onDays(start, end string) procedure.Filing {
	filing := withAmount(200_000)
	filing.Facts = wt.SetFacts(filing.Facts, map[string]any{"start": start, "end": end})
	return filing
}

// correctsAmount is the scene in which the applicant corrects the money of a filing.
func correctsAmount(moment string, filing procedure.Filing, fen int64) wt.Scene {
	right := map[string]any{"fen": fen, "no_money": fen == 0}
	return wt.Slip{By: wt.Clerk, Before: filing.Facts, Right: right}.Corrected(moment)
}

// publishedWork returns the script of work that is published, goes through the scenes, and is accepted.
func publishedWork(name string, filing procedure.Filing, scenes ...wt.Scene) wt.Script {
	published := admitted()[:6:6]
	accepted := wt.Says("2026-09-16 10:00", "handover", procedure.Received, wt.Director("0101"), wt.Director("0102"))

	return wt.Script{
		Name:   name,
		Start:  wt.Monday,
		Filing: filing,
		Until:  "2026-12-26 00:00",
		State:  procedure.Completed,
		Scenes: slices.Concat(published, scenes, []wt.Scene{accepted}),
	}
}

// paysOnTuesday is the scene in which the applicant pays for published work.
func paysOnTuesday() wt.Scene {
	return wt.Says("2026-09-15 10:00", "funding", procedure.Paid, wt.Clerk)
}

// trueEntryScripts are the paths of work without money, and of work that is published after its first day.
func trueEntryScripts() []wt.Script {
	return []wt.Script{
		publishedWork("admission-no-money", withAmount(0)),
		publishedWork("admission-published-late", onDays("2026-09-10", "2026-12-20"), paysOnTuesday()),
	}
}

// correctedMoneyScripts are the paths on which a correction adds or removes the money of published work.
func correctedMoneyScripts() []wt.Script {
	without, with := withAmount(0), withAmount(200_000)
	paid := paysOnTuesday()

	return []wt.Script{
		publishedWork("admission-money-added", without, correctsAmount("2026-09-14 15:00", without, 200_000), paid),
		publishedWork("admission-money-removed", with, correctsAmount("2026-09-14 15:00", with, 0)),
		publishedWork("admission-money-removed-late", with, paid, correctsAmount("2026-09-15 15:00", with, 0)),
	}
}

// tasksOf returns the tasks that a case has opened at a stage.
func tasksOf(c *wt.Harness, stage procedure.Stage) []procedure.Opened {
	return slices.DeleteFunc(wt.All[procedure.Opened](c, procedure.TaskOpened), func(o procedure.Opened) bool {
		return o.Stage != stage.Name
	})
}

func TestNoMoney_NobodyIsAskedAboutAPayment(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("admission-no-money"))

	require.Empty(t, tasksOf(c, admission.Funding))
	handover := tasksOf(c, admission.Handover)[0]
	require.Len(t, handover.Options, 1)
	require.Equal(t, "接收任务", handover.Options[0].Label)
}

func TestNoMoney_NoVersionCallsTheWorkUnpaid(t *testing.T) {
	earlier := inVersion(1, withAmount(0))
	for name, filing := range map[string]procedure.Filing{"today": withAmount(0), "version 1": earlier} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := family.Perform(t, wt.Script{
				Start:  wt.Monday,
				Filing: filing,
				Until:  "2026-12-21 00:00",
				State:  procedure.Lapsed,
				Scenes: admitted()[:6],
			})

			for _, e := range c.Events {
				text, _ := wording.EventText(e)
				require.NotRegexp(t, "拨付|经费到位", text)
			}
			for _, task := range tasksOf(c, admission.Funding) {
				require.False(t, task.Options[0].Attachment)
			}
		})
	}
}

func TestPayment_IsNeverDueBeforeThePublication(t *testing.T) {
	for name, row := range map[string]struct{ start, end, due string }{
		"the start is ahead":    {start: "2026-09-15", end: "2026-09-30", due: "2026-09-15"},
		"the start has passed":  {start: "2026-09-10", end: "2026-09-30", due: "2026-09-20"},
		"the end is near":       {start: "2026-09-10", end: "2026-09-16", due: "2026-09-16"},
		"the only day is today": {start: "2026-09-14", end: "2026-09-14", due: "2026-09-20"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := family.Perform(t, wt.Script{
				Start:  wt.Monday,
				Filing: onDays(row.start, row.end),
				Until:  "2026-10-01 00:00",
				State:  procedure.Lapsed,
				Scenes: admitted()[:6],
			})

			require.Equal(t, row.due, tasksOf(c, admission.Funding)[0].Day)
		})
	}
}
