package purchases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

// finishedScript is a tender that an agency has finished in July. It is entered on one day, up to its report.
func finishedScript(name string, offers []purchase.Offer, then ...wt.Scene) wt.Script {
	b := buying{form: homeCare()}
	b.form.Deposit = 0
	b.form.Agency.Name, b.form.Finished = "正信招标代理", true
	b.form.IntentOn, b.form.Start = wt.Date("2026-05-20"), wt.Date("2026-07-01")
	filing := purchaseFiling(b.form)

	scenes := []wt.Scene{
		b.fills("2026-09-07 09:10", "need", procedure.Submit, asIs).HappenedOn("2026-06-15"),
		wt.Says("2026-09-07 09:20", "funding", procedure.Accept, purchaseOffice).HappenedOn("2026-06-18"),
		wt.Says("2026-09-07 09:30", "counsel", procedure.Agree, streetCounsel).HappenedOn("2026-06-16"),
		wt.Says("2026-09-07 09:40", "review", procedure.Agree, purchaseReview).HappenedOn("2026-06-22"),
		b.fills("2026-09-07 10:00", purchase.AgencyReport.Name, procedure.Submit, func(f *purchase.Form) {
			f.Open, f.Meeting.Day = wt.Date("2026-07-14"), wt.Date("2026-07-15")
			f.Offers = offers
			for _, o := range offers {
				f.Bidders = append(f.Bidders, purchase.Bidder{Name: o.Name, Passed: true})
				f.ResultOn = wt.Date("2026-07-17")
			}
		}),
	}
	return wt.Script{
		Name:   name,
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Terminated,
		Scenes: append(append(scenes, then...), wt.Terminates("2026-09-07 16:00")),
	}
}

func placedAt(moment string, placed procedure.Placed) wt.Scene {
	return wt.Does(
		moment,
		"",
		procedure.Command{Action: procedure.ActPlace, Actor: wt.Street("XW-01"), Placed: &placed},
	)
}

// paperScripts are the paths of purchases whose steps were taken, or whose notices have appeared, elsewhere.
func paperScripts(set wt.ScriptSet) []wt.Script {
	office := wt.Street("XW-01")
	offers := []purchase.Offer{
		{Name: "甲", Price: 900_000_00, Total: "80"},
		{Name: "乙", Price: 910_000_00, Total: "86.5"},
		{Name: "丙", Price: 920_000_00, Total: "70"},
	}
	awards := wt.Says("2026-09-07 11:00", purchase.Decided, procedure.Agree, streetHead)
	resultDaySlip := wt.Slip{
		By:     office,
		Before: json.RawMessage(`{"result_on":"2026-07-17"}`),
		Right:  map[string]any{"result_on": "2026-07-20"},
	}

	return []wt.Script{
		finishedScript("purchase-finished-corrected", offers, awards.HappenedOn("2026-07-16"),
			resultDaySlip.Corrected("2026-09-07 14:00")),
		finishedScript("purchase-finished", offers, awards.HappenedOn("2026-07-16")),
		finishedScript("purchase-finished-awarded-late", offers, awards,
			wt.Says("2026-09-07 14:00", purchase.Result, procedure.Publish, office).HappenedOn("2026-07-17")),
		finishedScript("purchase-finished-failed", nil),
		agencyStory(set).Branch("purchase-unfinished", "2026-09-24 10:00", procedure.Terminated,
			wt.Says("2026-09-24 10:00", purchase.Start, purchase.ByReport, office),
			wt.Says("2026-09-24 11:00", purchase.AgencyReport.Name, purchase.Unfinished, office),
			wt.Terminates("2026-09-24 15:00")),

		// The intention appears on 29 August, which is registered only when the notice's task has opened.
		set.Get("purchase").Branch("purchase-intent-placed", "2026-09-24 10:00", procedure.Terminated,
			placedAt("2026-09-24 10:00", procedure.Placed{What: purchase.NoticeIntent, Later: wt.Date("2026-08-29")}),
			wt.Passes("2026-09-28 01:00"),
			wt.Terminates("2026-09-28 15:00")),
		set.Get("purchase").Branch("purchase-intent-placed-overdue", "2026-09-24 10:00", procedure.Terminated,
			placedAt("2026-09-25 10:00", procedure.Placed{What: purchase.NoticeIntent, Later: wt.Date("2026-08-29")}),
			wt.Terminates("2026-09-25 15:00")),
		set.Get("purchase-sole").Branch("purchase-sole-placed", "2026-09-25", procedure.Terminated,
			placedAt("2026-10-08 10:00", procedure.Placed{What: purchase.NoticeStart, Later: wt.Date("2026-10-08")}),
			wt.Passes("2026-10-15 01:00"),
			wt.Says("2026-10-15 10:00", purchase.Objections.Name, purchase.Unopposed, office),
			wt.Terminates("2026-10-15 15:00")),
		set.Get("purchase").Branch("purchase-result-placed-late", "2026-10-24", procedure.Terminated,
			placedAt("2026-10-27 10:00", procedure.Placed{What: purchase.NoticeResult, Later: wt.Date("2026-10-27")}),
			placedAt("2026-10-27 11:00", procedure.Placed{
				What:       purchase.NoticeStart,
				Day:        wt.Date("2026-09-20"),
				BeforeStep: true,
			}),
			wt.Terminates("2026-11-05 15:00")),
	}
}

func TestPurchase_AFinishedTenderKeepsItsDaysAndNeverWaits(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-finished"))
	days := map[string]calendar.Date{}
	for _, left := range wt.All[procedure.Left](c, procedure.StageLeft) {
		if left.Happened != nil {
			days[left.Stage] = left.Happened.Day
		}
	}

	for stage, day := range map[string]string{
		purchase.Start: "2026-07-01", purchase.Open: "2026-07-14", purchase.Reported: "2026-07-15",
		purchase.Result: "2026-07-17",
	} {
		require.Equal(t, wt.Date(day), days[stage], stage)
		require.Empty(t, c.OpenedAt(stage, ""), stage)
	}
	require.Empty(t, c.Of(procedure.WaitOpened))
	require.Len(t, c.OpenedAt(purchase.Signed, ""), 1)
}

func TestPurchase_TheNoticeIsDueOnTheFirstDayAfterTheRegisteredIntention(t *testing.T) {
	t.Parallel()
	tasks := family.PerformOnce(t, family.Script("purchase-intent-placed")).OpenedAt(purchase.Start, "")
	require.Len(t, tasks, 2)
	require.Equal(t, "2026-09-28", tasks[1].Day)
}

func TestPurchase_ALaterRegisteredDayProlongsTheDisplayOfASingleSource(t *testing.T) {
	t.Parallel()
	sole := family.PerformOnce(t, family.Script("purchase-sole-placed"))
	asked := sole.OpenedAt(purchase.Objections.Name, "")
	require.Len(t, asked, 1)
	require.Equal(t, "2026-10-22", asked[0].Day, "the display has run until 14 October")
}

func TestPurchase_TheSigningIsDueFromTheCorrectedDayOfAReportedResult(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-finished-corrected"))
	moved := wt.All[procedure.Clocked](c, procedure.ClockRedated)
	require.Len(t, moved, 1)
	require.Equal(t, wt.Date("2026-08-19"), moved[0].Deadline.Day)
}

func TestPurchase_TheBuyersNoticeMayHaveAppearedDuringTheWait(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase"))
	require.Equal(t, wt.Date("2026-08-14"), c.OpenedAt(purchase.Start, "")[0].Reached)
}
