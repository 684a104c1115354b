package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

// lotScripts tell a purchase with two lots, one of its lots, and the two cases of a renewal.
func lotScripts() []wt.Script {
	office := wt.Street("XW-01")
	story := func(
		name, start string, state procedure.CaseState, change func(*purchase.Form), scenes func(b *buying) [][]wt.Scene,
	) wt.Script {
		b := &buying{homeCare()}
		change(&b.form)
		s := wt.Script{Name: name, Start: start, Filing: purchaseFiling(b.form), State: state, Street: "XW-01"}
		s.Scenes = slices.Concat(scenes(b)...)
		return s
	}

	// The first lot cannot be opened at once. One lot is served, the other finds no supplier.
	lots := story("purchase-lots", "2026-08-03 09:00", procedure.Completed, func(f *purchase.Form) {
		f.Lots = make([]purchase.Lot, 2)
	}, func(b *buying) [][]wt.Scene {
		return [][]wt.Scene{
			b.reviewed(),
			b.offered(3)[:1],
			{
				wt.Says("2026-09-24 11:00", "lots_retry", procedure.Submit, office),
				b.fills("2026-09-28 10:00", "change", procedure.Publish, asIs),
				wt.Passes("2026-10-12 01:00"),
				rulesOn("2026-10-23 10:00", "XW-lot-1", purchase.Awarded, ""),
				wt.Ends("2026-12-01 10:00", "XW-lot-2", procedure.Rejected, "采购未成交，街道不再采购"),
				wt.Ends("2027-12-14 10:00", "XW-lot-1", procedure.Completed, "服务已完成"),
			},
		}
	})

	lots.ChildRefusal = "经办人目前不在岗位上，不能发起。"
	// A lot begins with the notice. It calls for final prices, and tells its parent of the award.
	lot := story("purchase-lot", "2026-09-24 09:00", procedure.Completed, func(f *purchase.Form) {
		f.Origin = &purchase.Origin{Case: "XW-project", Lot: 1}
	}, func(b *buying) [][]wt.Scene {
		return [][]wt.Scene{
			b.offered(3),
			{
				wt.Does("2026-10-12 15:00", "", procedure.Command{
					Action: procedure.ActAmend,
					Stage:  purchase.FinalCall.Name,
					Actor:  office,
				}),
				b.fills("2026-10-12 15:05", purchase.FinalCall.Name, procedure.Submit, func(f *purchase.Form) {
					f.FinalDay, f.FinalAt = wt.Date("2026-10-12"), "17:00"
				}),
				wt.Passes("2026-10-12 17:01"),
				b.ranked("2026-10-14 10:00", "丙", "乙", "甲"),
			},
			awarded(),
			b.served(),
		}
	})

	lot.Filing.Parent = &procedure.Parent{Case: "XW-project"}
	return []wt.Script{
		lots,
		lot,
		// The question comes sixty days before the year ends, and again when the renewal is withdrawn.
		story("purchase-renewable", "2026-08-03 09:00", procedure.Completed, func(f *purchase.Form) { f.Renewals = 2 },
			func(b *buying) [][]wt.Scene {
				before := slices.Concat(b.reviewed(), b.offered(3),
					[]wt.Scene{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")}, awarded())
				served := b.served()
				last := slices.IndexFunc(served, func(s wt.Scene) bool { return s.At > "2027-08" })
				return [][]wt.Scene{
					before,
					served[:last],
					{
						wt.Passes("2027-10-01 01:00"),
						wt.Says("2027-10-11 10:00", "renewal_appraisal", procedure.Agree, office),
						wt.Ends("2027-10-12 10:00", "XW-renewal-1", procedure.Withdrawn, "填错了"),
						wt.Says("2027-10-13 10:00", "renewal_appraisal", procedure.Agree, office),
					},
					served[last:],
				}
			}),
		story("purchase-renewal", "2026-10-12 09:00", procedure.Completed, func(f *purchase.Form) {
			f.Renewals = 1
			f.Deposit = 0
			f.Origin = &purchase.Origin{Year: 2, Since: wt.Date("2025-12-01")}
		}, func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				{
					b.fills("2026-10-13 10:00", "renewal_terms", procedure.Submit, asIs),
					wt.Says("2026-10-14 10:00", "renewal_funding", procedure.Accept, purchaseOffice),
				},
				slices.DeleteFunc(b.served(), func(s wt.Scene) bool { return s.At == "2026-11-27 10:00" }),
			} // there is no deposit
		}),
	}
}

func TestLots_ARemedyAgainstThePurchaseReachesEveryLot(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, wt.WithScenes(family.Script("purchase-lots"),
		joins("2026-10-13 10:00", "XW-TS-1", purchase.Complaint, false),
		joins("2026-10-14 10:00", "XW-TS-1", purchase.Complaint, true),
		rulesOn("2026-10-15 10:00", "XW-TS-1", purchase.Anew, "投诉成立，重新采购")))
	require.Equal(t, []bool{false, false, true, true}, c.Linked.Holds,
		"both lots hear of the complaint, and then of the suspension")
	for _, lot := range []string{"case:XW-lot-1", "case:XW-lot-2"} {
		require.Equal(t, purchase.Anew, c.Linked.Told[lot].Outcome.Asks, lot)
	}
}

func TestLots_ThePurchaseCanBeWithdrawnUntilALotIsAwarded(t *testing.T) {
	t.Parallel()
	s := family.Script("purchase-lots") // the first lot is awarded on 23 October
	withdrawal := wt.Withdrawing(s.Filing.Initiator)
	family.Perform(t,
		s.Branch("withdrawn", "2026-10-22", procedure.Withdrawn, wt.Does("2026-10-22 10:00", "", withdrawal)))
	family.Perform(t, wt.WithScenes(s, wt.Refused("case.sealed", wt.Does("2026-10-26 10:00", "", withdrawal))))
}
