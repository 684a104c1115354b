package workflows

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

func opensCorrection(moment string) scene {
	return does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: purchase.Restatement.Name, Actor: street("XW-01")})
}

// correctedPurchase: a refusal was entered by mistake, so nothing is to be mended. Later a payment is corrected, which needs no notice.
func correctedPurchase() script {
	b, office := &buying{homeCare()}, street("XW-01")
	s := script{name: "purchase-corrected", start: "2026-08-03 09:00", filing: purchaseFiling(b.form), state: procedure.Completed, street: "XW-01"}
	s.scenes = slices.Concat(b.reviewed(), b.offered(3), []scene{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")}, awarded(),
		slices.DeleteFunc(b.served(), func(s scene) bool { return s.at > "2027-06-04" }), []scene{
			opensCorrection("2027-06-04 10:00"),
			b.fills("2027-06-04 11:00", "correction", procedure.Publish, func(f *purchase.Form) { f.Corrected = []string{"助浴：合格"} }),
			b.fills("2027-06-07 10:00", "accepted", procedure.Submit, func(f *purchase.Form) { f.PayBy = date("2027-06-18") }),
			says("2027-06-09 10:00", "payment", procedure.Paid, office),
			opensCorrection("2027-06-10 10:00"),
			says("2027-06-10 11:00", "correction", procedure.Abandon, office),
			opensCorrection("2027-06-11 10:00"),
			b.fills("2027-06-11 11:00", "correction", procedure.Publish, asIs),
			passes("2027-12-01 01:00"),
			says("2027-12-02 10:00", "opinion", procedure.Fair, director("0101"), director("0102")),
			b.fills("2027-12-03 10:00", "accepted", procedure.Submit, func(f *purchase.Form) { f.PayBy = date("2028-02-01") }),
			says("2027-12-06 10:00", "payment", procedure.Paid, office),
			says("2027-12-13 10:00", "performance", procedure.Submit, office),
			says("2027-12-14 10:00", "archive", procedure.Submit, office),
		})
	return s
}
