package workflows

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// lotScripts tell a purchase with two lots, one of its lots, and the two cases of a renewal.
func lotScripts() []script {
	office := street("XW-01")
	story := func(name, start string, state procedure.CaseState, change func(*purchase.Form), scenes func(b *buying) [][]scene) script {
		b := &buying{homeCare()}
		change(&b.form)
		s := script{name: name, start: start, filing: purchaseFiling(b.form), state: state, street: "XW-01"}
		s.scenes = slices.Concat(scenes(b)...)
		return s
	}
	// The first lot cannot be opened at once. One lot is served, the other finds no supplier.
	lots := story("purchase-lots", "2026-08-03 09:00", procedure.Completed, func(f *purchase.Form) { f.Lots = make([]purchase.Lot, 2) },
		func(b *buying) [][]scene {
			return [][]scene{b.reviewed(), b.offered(3)[:1], {
				says("2026-09-24 11:00", "lots_retry", procedure.Submit, office),
				b.fills("2026-09-28 10:00", "change", procedure.Publish, asIs),
				passes("2026-10-12 01:00"),
				rulesOn("2026-10-23 10:00", "XW-lot-1", purchase.Awarded, ""),
				ends("2026-12-01 10:00", "XW-lot-2", procedure.Rejected, "采购没有成交，街道不再采购"),
				ends("2027-12-14 10:00", "XW-lot-1", procedure.Completed, "服务已完成"),
			}}
		})
	lots.bars = "经办人目前不在岗位上，不能发起。"
	// A lot begins with the notice. It calls for final prices, and tells its parent of the award.
	lot := story("purchase-lot", "2026-09-24 09:00", procedure.Completed, func(f *purchase.Form) { f.Origin = &purchase.Origin{Case: "XW-project", Lot: 1} },
		func(b *buying) [][]scene {
			return [][]scene{b.offered(3), {
				does("2026-10-12 15:00", "", procedure.Command{Action: procedure.ActAmend, Stage: purchase.FinalCall.Name, Actor: office}),
				b.fills("2026-10-12 15:05", purchase.FinalCall.Name, procedure.Submit, func(f *purchase.Form) { f.FinalDay, f.FinalAt = date("2026-10-12"), "17:00" }),
				passes("2026-10-12 17:01"),
				b.ranked("2026-10-14 10:00", "丙", "乙", "甲"),
			}, awarded(), b.served()}
		})
	lot.filing.Parent = &procedure.Parent{Case: "XW-project"}
	return []script{lots, lot,
		// The question comes sixty days before the year ends, and again when the renewal is withdrawn.
		story("purchase-renewable", "2026-08-03 09:00", procedure.Completed, func(f *purchase.Form) { f.Renewals = 2 }, func(b *buying) [][]scene {
			before := slices.Concat(b.reviewed(), b.offered(3), []scene{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")}, awarded())
			served := b.served()
			last := slices.IndexFunc(served, func(s scene) bool { return s.at > "2027-08" })
			return [][]scene{before, served[:last], {
				passes("2027-10-01 01:00"),
				says("2027-10-11 10:00", "renewal_appraisal", procedure.Agree, office),
				ends("2027-10-12 10:00", "XW-renewal-1", procedure.Withdrawn, "填错了"),
				says("2027-10-13 10:00", "renewal_appraisal", procedure.Agree, office),
			}, served[last:]}
		}),
		story("purchase-renewal", "2026-10-12 09:00", procedure.Completed, func(f *purchase.Form) {
			f.Renewals, f.Deposit, f.Origin = 1, 0, &purchase.Origin{Year: 2, Since: date("2025-12-01")}
		}, func(b *buying) [][]scene {
			return [][]scene{{
				b.fills("2026-10-13 10:00", "renewal_terms", procedure.Submit, asIs),
				says("2026-10-14 10:00", "renewal_funding", procedure.Accept, purchaseOffice),
			}, slices.DeleteFunc(b.served(), func(s scene) bool { return s.at == "2026-11-27 10:00" })} // there is no deposit
		}),
	}
}
