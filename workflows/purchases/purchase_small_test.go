package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/small"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// smallFacts are those of a small purchase that is delivered on a day, in its tier under the embedded pack.
func smallFacts(yuan int64, lastDay string) small.Facts {
	pack, err := rules.Load(purchase.PackID)
	if err != nil {
		panic(err)
	}
	return small.Facts{
		Version: small.Procedure().Versions().Latest(),
		Title:   "重阳节活动",
		Host:    "梧桐里街道",
		Tier:    small.TierOf(pack, yuan*100),
		Fen:     yuan * 100,
		LastDay: wt.Date(lastDay),
	}
}

func smallFiling(facts small.Facts) procedure.Filing {
	filing, err := small.Procedure().File(procedure.Filer{Actor: wt.Street("XW-01"), District: "XW"}, facts)
	if err != nil {
		panic(err)
	}
	filing.Case, filing.Command = wt.SampleFiling().Case, "start"
	return filing
}

// delivered is a scene in which a delivery is accepted on that day, with the facts of its final sum.
func delivered(moment string, final small.Facts, overrun bool) wt.Scene {
	final.AcceptedOn, final.Overrun = wt.Date(moment[:len("2006-01-02")]), overrun
	return amends(moment, "acceptance", procedure.Submit, final.Title, wt.Marshalled(final))
}

func smallScripts() []wt.Script {
	clerk, colleague := wt.Street("XW-01"), wt.Person("周同", "XW-01", procedure.StreetOffice)
	petty, large := smallFacts(3000, "2026-09-08"), smallFacts(40_000, "2026-12-31")
	reviewed, grown := petty, smallFacts(31_000, "2026-09-08")
	reviewed.Tier.Review, grown.Tier.Review = true, true

	signed := []wt.Scene{
		wt.Says("2026-09-07 10:00", "approval", procedure.Agree, streetHead),
		wt.Says("2026-09-09 10:00", "meeting", procedure.Agree, streetHead), // on display until 09-14
		wt.Passes("2026-09-15 01:00"),
		wt.Says("2026-09-15 10:00", "signing", procedure.Submit, clerk),
	}
	return []wt.Script{
		{
			Name:   "small-purchase",
			Start:  wt.Monday,
			Filing: smallFiling(petty),
			State:  procedure.Completed,
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "approval", procedure.Agree, streetHead),
				delivered("2026-09-08 16:00", petty, false),
				wt.Says("2026-09-09 10:00", "payment", procedure.Paid, clerk),
			},
		},
		{
			Name:   "small-purchase-overrun",
			Start:  wt.Monday,
			Filing: smallFiling(reviewed),
			State:  procedure.Completed,
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "review", procedure.Agree, colleague),
				wt.Says("2026-09-07 11:00", "approval", procedure.Agree, streetHead),
				wt.Says("2026-09-08 10:00", "acceptance", small.Rework, clerk),
				delivered("2026-09-09 10:00", grown, true),
				wt.Says("2026-09-09 11:00", "overrun_review", procedure.Object, colleague),
				delivered("2026-09-09 14:00", reviewed, false),
				wt.Says("2026-09-09 15:00", "payment", small.Redo, clerk),
				delivered("2026-09-10 10:00", grown, true),
				wt.Says("2026-09-10 11:00", "overrun_review", procedure.Agree, colleague),
				wt.Says("2026-09-10 14:00", "overrun_approval", procedure.Agree, streetHead),
				wt.Says("2026-09-11 10:00", "overrun_meeting", procedure.Agree, streetHead), // on display until 09-16
				wt.Passes("2026-09-17 01:00"),
				// its period has run since the acceptance
				wt.Says("2026-09-17 10:00", "payment", procedure.Paid, clerk),
			},
		},
		{
			Name:   "small-purchase-keeps-day",
			Start:  wt.Monday,
			Filing: smallFiling(petty),
			State:  procedure.Completed,
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "approval", procedure.Agree, streetHead),
				delivered("2026-09-08 16:00", petty, false),
				wt.Says("2026-09-15 10:00", "payment", small.Redo, clerk),
				delivered("2026-09-15 11:00", petty, false),
				wt.Says("2026-09-16 10:00", "payment", procedure.Paid, clerk),
			},
		},
		{
			Name:   "small-purchase-contract",
			Start:  wt.Monday,
			Filing: smallFiling(large),
			State:  procedure.Revoked,
			Scenes: append(signed,
				wt.Says("2026-09-15 11:00", "performance", small.Redo, clerk),
				wt.Says("2026-09-15 14:00", "signing", procedure.Submit, clerk),
				wt.Says("2026-11-02 10:00", "performance", small.Ended, clerk),
			),
		},
		{
			Name:   "small-purchase-revised",
			Start:  wt.Monday,
			Filing: smallFiling(petty),
			State:  procedure.Rejected,
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "approval", procedure.Supplement, streetHead),
				wt.Says("2026-09-07 11:00", "revision", procedure.Submit, clerk),
				wt.Says("2026-09-07 14:00", "approval", procedure.Agree, streetHead),
				wt.Says("2026-09-08 10:00", "acceptance", small.Revise, clerk),
				amends("2026-09-08 11:00", "revision", procedure.Submit, large.Title, wt.Marshalled(large)),
				wt.Says("2026-09-08 14:00", "approval", procedure.Agree, streetHead),
				wt.Says("2026-09-09 10:00", "meeting", procedure.Object, streetHead),
			},
		},
	}
}
