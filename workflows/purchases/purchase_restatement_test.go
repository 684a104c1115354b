package purchases

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

func opensCorrection(moment string) wt.Scene {
	return wt.Does(moment, "", procedure.Command{
		Action: procedure.ActAmend,
		Stage:  purchase.Restatement.Name,
		Actor:  wt.Street("XW-01"),
	})
}

// correctedPurchase: a refusal was entered by mistake, so nothing is to be mended. Later a payment is corrected,
// which needs no notice.
func correctedPurchase() wt.Script {
	b, office := &buying{homeCare()}, wt.Street("XW-01")
	s := wt.Script{
		Name:   "purchase-corrected",
		Start:  "2026-08-03 09:00",
		Filing: purchaseFiling(b.form),
		State:  procedure.Completed,
		Street: "XW-01",
	}

	s.Scenes = slices.Concat(
		b.reviewed(),
		b.offered(3),
		[]wt.Scene{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")},
		awarded(),
		slices.DeleteFunc(b.served(), func(s wt.Scene) bool { return s.At > "2027-06-04" }),
		[]wt.Scene{
			opensCorrection("2027-06-04 10:00"),
			b.fills("2027-06-04 11:00", "correction", procedure.Publish, func(f *purchase.Form) {
				f.Corrected = []string{"助浴：合格"}
			}),
			b.fills("2027-06-07 10:00", "accepted", procedure.Submit, func(f *purchase.Form) {
				f.PayBy = wt.Date("2027-06-18")
			}),
			wt.Says("2027-06-09 10:00", "payment", procedure.Paid, office),
			opensCorrection("2027-06-10 10:00"),
			wt.Says("2027-06-10 11:00", "correction", procedure.Abandon, office),
			opensCorrection("2027-06-11 10:00"),
			b.fills("2027-06-11 11:00", "correction", procedure.Publish, asIs),
			wt.Passes("2027-12-01 01:00"),
			wt.Says("2027-12-02 10:00", "opinion", procedure.Fair, wt.Director("0101"), wt.Director("0102")),
			b.fills("2027-12-03 10:00", "accepted", procedure.Submit, func(f *purchase.Form) {
				f.PayBy = wt.Date("2028-02-01")
			}),
			wt.Says("2027-12-06 10:00", "payment", procedure.Paid, office),
			wt.Says("2027-12-14 10:00", "archive", procedure.Submit, office),
		},
	)

	return s
}
