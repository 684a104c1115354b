package purchases

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

// finalPricesPurchase: a correction moves the closing from 09:30 to 14:00. The call for final prices names a wrong day,
// and is repeated. No valid offer is left in the end.
func finalPricesPurchase() wt.Script {
	b, office := &buying{homeCare()}, wt.Street("XW-01")
	b.form.Deposit = 0
	s := wt.Script{
		Name:   "purchase-final-prices",
		Start:  "2026-08-03 09:00",
		Filing: purchaseFiling(b.form),
		State:  procedure.Rejected,
		Street: "XW-01",
	}

	calls := func(opened, answered, day string) []wt.Scene {
		return []wt.Scene{
			wt.Does(opened, "", procedure.Command{
				Action: procedure.ActAmend,
				Stage:  purchase.FinalCall.Name,
				Actor:  office,
			}),
			b.fills(answered, purchase.FinalCall.Name, procedure.Submit, func(f *purchase.Form) {
				f.FinalDay, f.FinalAt = wt.Date(day), "17:00"
			}),
		}
	}

	s.Scenes = slices.Concat(
		b.reviewed(),
		[]wt.Scene{
			b.fills("2026-09-24 10:00", "start", procedure.Publish, func(f *purchase.Form) {
				f.Open, f.OpenAt = wt.Date("2026-10-12"), "09:30"
			}),
			b.fills("2026-09-28 10:00", "change", procedure.Publish, func(f *purchase.Form) { f.OpenAt = "14:00" }),
			wt.Passes("2026-10-12 14:01"),
			b.fills("2026-10-12 14:30", "open", procedure.Submit, func(f *purchase.Form) {
				f.Bidders = []purchase.Bidder{
					{Name: "甲", Passed: true},
					{Name: "乙", Passed: true},
					{Name: "丙", Passed: true},
				}
			}),
		},
		calls("2026-10-12 15:00", "2026-10-12 15:05", "2026-10-21"),
		calls("2026-10-12 15:10", "2026-10-12 15:15", "2026-10-12"),
		[]wt.Scene{
			wt.Passes("2026-10-12 17:01"),
			b.ranked("2026-10-13 10:00"),
			wt.Says("2026-10-14 10:00", "again", procedure.Abandon, office),
		},
	)

	return s
}
