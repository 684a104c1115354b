package purchases

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// homeCare is 居家养老 for two communities, bought by 竞争性磋商 across the National Day break of 2026: each
// act on its last day.
func homeCare() purchase.Form {
	return purchase.Form{
		Version:      purchase.Procedure().Versions().Latest(),
		Title:        "居家养老服务",
		Communities:  []string{"0101", "0102"},
		Channel:      rules.Talks,
		Budget:       960_000_00,
		Deposit:      10_000_00,
		ScoringRules: purchase.ScoringRules{Weight: 20, Deduction: 10},
		From:         wt.Date("2026-12-01"),
		Until:        wt.Date("2027-11-30"),
		Start:        wt.Date("2026-09-24"),
	}
}

func purchaseFacts(f purchase.Form) json.RawMessage {
	facts, err := f.Facts(rules.District{}, "梧桐里街道")
	if err != nil {
		panic(err)
	}
	raw, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}
	return raw
}

var (
	streetHead     = wt.Person("邵街", "XW-01", procedure.StreetHead)
	streetCounsel  = wt.Person("容法", "XW-01", procedure.StreetCounsel)
	purchaseReview = wt.Person("任审", "XW-01", procedure.PurchaseReview)
	purchaseOffice = wt.Person("贝财", "XW-CZJ", procedure.PurchaseOffice)
)

// buying tells the story of one purchase: what the street fills in stays in its form.
type buying struct{ form purchase.Form }

func (b *buying) fills(moment, stage string, a procedure.Answer, change func(*purchase.Form)) wt.Scene {
	change(&b.form)
	return wt.Does(moment, stage, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Street("XW-01"),
		Answer:  a,
		Amended: &procedure.Amended{Title: b.form.Title, Facts: purchaseFacts(b.form)},
	})
}

func purchaseFiling(f purchase.Form) procedure.Filing {
	pack, err := rules.Load(purchase.PackID)
	if err != nil {
		panic(err)
	}
	return procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      purchase.Kind,
		Version:   1,
		District:  "XW",
		Initiator: wt.Street("XW-01"),
		Pack:      pack.ID,
		Figures:   pack.Values(),
		Facts:     purchaseFacts(f),
		Command:   "start",
	}
}

func asIs(*purchase.Form) {}

// approved are the scenes up to the answer of the review group.
func (b *buying) approved() []wt.Scene {
	return []wt.Scene{
		wt.Says("2026-08-04 10:00", "voices", procedure.Agree, wt.Director("0101"), wt.Director("0102")),
		wt.Passes("2026-08-11 01:00"),
		b.fills("2026-08-12 10:00", "need", procedure.Submit, asIs),
		wt.Says("2026-08-13 10:00", "funding", procedure.Accept, purchaseOffice),
		wt.Says("2026-08-14 10:00", "counsel", procedure.Agree, streetCounsel),
		wt.Says("2026-08-14 11:00", "review", procedure.Agree, purchaseReview),
	}
}

// reviewed are the scenes up to the day on which the purchase may begin.
func (b *buying) reviewed() []wt.Scene { return append(b.approved(), wt.Passes("2026-09-24 01:00")) }

// declines are the scenes in which the winner refuses to sign on a day, and loses its deposit.
func declines(day string) []wt.Scene {
	return []wt.Scene{
		wt.Says(day+" 10:00", "signed", purchase.Declined, wt.Street("XW-01")),
		wt.Says(day+" 10:30", "bond_declined", procedure.Keep, wt.Street("XW-01")),
	}
}

// offered are the scenes from the notice to the report of the evaluation, with so many suppliers who pass.
func (b *buying) offered(passed int) []wt.Scene {
	return []wt.Scene{
		b.fills("2026-09-24 10:00", "start", procedure.Publish, func(f *purchase.Form) {
			f.Open = wt.Date("2026-10-12")
		}),
		wt.Passes("2026-10-12 01:00"),
		b.fills("2026-10-12 10:00", "open", procedure.Submit, func(f *purchase.Form) {
			f.Bidders = nil
			for i, name := range []string{"甲", "乙", "丙"} {
				f.Bidders = append(f.Bidders, purchase.Bidder{Name: name, Passed: i < passed})
			}
		}),
	}
}

func (b *buying) ranked(moment string, names ...string) wt.Scene {
	return b.fills(moment, "report", procedure.Submit, func(f *purchase.Form) {
		f.Judges, f.Offers = []rules.Assessor{{Name: "评审"}}, nil
		for _, name := range names { // equal ones stay in their order
			f.Offers = append(f.Offers, purchase.Offer{Name: name, Price: f.Budget * 9 / 10, Points: "60"})
		}
	})
}

// awarded are the scenes from the decision to the return of the losers' deposits.
func awarded() []wt.Scene {
	return []wt.Scene{
		wt.Says("2026-10-21 10:00", "decide", procedure.Agree, streetHead),
		wt.Says("2026-10-23 10:00", "result", procedure.Publish, wt.Street("XW-01")),
		wt.Says("2026-10-30 10:00", "bond_losers", procedure.Submit, wt.Street("XW-01")),
	}
}

// served are the scenes from the signature to the archive: two parts, and an item of the first one that is
// not good at once.
func (b *buying) served() []wt.Scene {
	office := wt.Street("XW-01")
	checks := func(good bool) func(*purchase.Form) {
		return func(f *purchase.Form) {
			f.Checked = []purchase.Checked{{Item: "送餐", Passed: true}, {Item: "助浴", Passed: good}}
		}
	}
	return []wt.Scene{
		b.fills("2026-11-20 10:00", "signed", procedure.Submit, func(f *purchase.Form) {
			f.Parts = []purchase.Part{
				{Day: wt.Date("2027-05-31"), Price: 450_000_00},
				{Day: wt.Date("2027-11-30"), Price: 450_000_00},
			}
		}),
		wt.Says("2026-11-24 10:00", "contract_notice", procedure.Publish, office),
		wt.Says("2026-11-27 10:00", "bond_winner", procedure.Submit, office),
		wt.Passes("2027-06-01 01:00"),
		wt.Says("2027-06-02 10:00", "opinion", procedure.Satisfied, wt.Director("0101")),
		wt.Says("2027-06-02 11:00", "opinion", procedure.Dissatisfied, wt.Director("0102")),
		b.fills("2027-06-03 10:00", "accepted", procedure.Submit, checks(false)),
		wt.Says("2027-06-10 10:00", "rectify", procedure.Submit, office),
		b.fills("2027-06-11 10:00", "accepted", procedure.Submit, checks(true)),
		wt.Says("2027-07-09 10:00", "payment", procedure.Paid, office),
		wt.Passes("2027-12-01 01:00"),
		wt.Says("2027-12-02 10:00", "opinion", procedure.Fair, wt.Director("0101"), wt.Director("0102")),
		b.fills("2027-12-03 10:00", "accepted", procedure.Submit, asIs),
		wt.Says("2027-12-06 10:00", "payment", procedure.Paid, office),
		wt.Says("2027-12-14 10:00", "archive", procedure.Submit, office),
	}
}

// joins is a scene in which somebody files a remedy about the purchase, or says that it may go on.
func joins(moment, number string, kind procedure.Kind, holds bool) wt.Scene {
	s := wt.Passes(moment)
	s.Signal = procedure.FamilySignal
	s.News = procedure.FamilyNews{
		Case: number,
		Joins: &procedure.Joining{
			By: wt.Street("XW-01"),
			Child: procedure.Child{
				Key:   number,
				Kind:  kind,
				Name:  map[procedure.Kind]string{purchase.Challenge: "采购质疑", purchase.Complaint: "采购投诉"}[kind],
				Case:  number,
				Holds: holds,
			},
		},
	}

	return s
}

// rulesOn is a scene in which a remedy has been decided.
func rulesOn(moment, number string, asks procedure.Answer, result string) wt.Scene {
	s := wt.Passes(moment)
	s.Signal = procedure.FamilySignal
	s.News = procedure.FamilyNews{
		Case:    number,
		Outcome: procedure.Outcome{State: procedure.Completed, Result: result, Asks: asks},
	}
	return s
}

func purchaseScripts() []wt.Script {
	const start = "2026-08-03 09:00"
	office := wt.Street("XW-01")
	story := func(
		name string, state procedure.CaseState, f purchase.Form, scenes func(b *buying) [][]wt.Scene,
	) wt.Script {
		b := &buying{f}
		s := wt.Script{Name: name, Start: start, Filing: purchaseFiling(f), State: state, Street: "XW-01"}
		s.Scenes = slices.Concat(scenes(b)...)
		return s
	}

	abandon := wt.Says("2026-12-01 10:00", "again", procedure.Abandon, office)
	return append(remedyScripts(), terminatedPurchase(), heldFinalAccount(), correctedPurchase(), finalPricesPurchase(),
		story(string(purchase.Kind), procedure.Completed, homeCare(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.reviewed(),
				b.offered(3),
				{
					b.ranked("2026-10-14 10:00", "丙", "乙", "甲"),
				},
				awarded(),
				b.served(),
			}
		}),
		// Who asks for the least wins, and nobody gives points.
		story("purchase-negotiation", procedure.Completed, func() purchase.Form {
			f := homeCare()
			f.Channel = rules.Negotiation
			return f
		}(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.reviewed(),
				b.offered(3),
				{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")},
				awarded(),
				b.served(),
			}
		}),
		// An objection to the 单一来源 does not stand, and the only supplier signs. He has given no deposit.
		story("purchase-sole", procedure.Completed, func() purchase.Form {
			f := homeCare()
			f.Channel, f.Deposit = rules.SoleSource, 0
			return f
		}(), func(b *buying) [][]wt.Scene {
			// that are given back
			deposits := func(s wt.Scene) bool { return s.At == "2026-10-30 10:00" || s.At == "2026-11-27 10:00" }
			return [][]wt.Scene{
				b.reviewed(),
				{
					b.fills("2026-09-24 10:00", "start", procedure.Publish, func(f *purchase.Form) {
						f.Open = wt.Date("2026-10-16")
					}),
					wt.Passes("2026-10-10 01:00"),
					wt.Says("2026-10-15 10:00", "argument", procedure.Agree, office),
					wt.Passes("2026-10-16 01:00"),
					b.fills("2026-10-16 10:00", "open", procedure.Submit, func(f *purchase.Form) {
						f.Bidders = []purchase.Bidder{{Name: "甲", Passed: true}}
					}),
					b.ranked("2026-10-20 10:00", "甲"),
				},
				slices.DeleteFunc(awarded(), deposits),
				slices.DeleteFunc(b.served(), deposits),
			}
		}),
		// 公开招标 across the Spring Festival of 2027: each act on its last day.
		story("purchase-tender", procedure.Completed, func() purchase.Form {
			f := homeCare()
			f.Channel = rules.Tender
			f.Budget = 2_600_000_00
			f.Start = wt.Date("2027-01-18")
			f.From = wt.Date("2027-04-01")
			f.Until = wt.Date("2027-12-31")
			return f
		}(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.approved(),
				{
					wt.Passes("2027-01-18 01:00"),
					b.fills("2027-01-18 10:00", "start", procedure.Publish, func(f *purchase.Form) {
						f.Open = wt.Date("2027-02-15")
					}),
					wt.Passes("2027-02-15 01:00"),
					b.fills("2027-02-15 10:00", "open", procedure.Submit, func(f *purchase.Form) {
						f.Bidders = []purchase.Bidder{
							{Name: "甲", Passed: true},
							{Name: "乙", Passed: true},
							{Name: "丙", Passed: true},
						}
					}),
					b.ranked("2027-02-17 10:00", "丙", "乙", "甲"),
					wt.Says("2027-02-24 10:00", "decide", procedure.Agree, streetHead),
					wt.Says("2027-02-26 10:00", "result", procedure.Publish, office),
					wt.Says("2027-03-05 10:00", "bond_losers", procedure.Submit, office),
					b.fills("2027-03-24 10:00", "signed", procedure.Submit, func(f *purchase.Form) {
						f.Parts = []purchase.Part{{Day: wt.Date("2027-12-31"), Price: 900_000_00}}
					}),
					wt.Says("2027-03-26 10:00", "contract_notice", procedure.Publish, office),
					wt.Says("2027-03-31 10:00", "bond_winner", procedure.Submit, office),
					wt.Passes("2028-01-01 01:00"),
					wt.Says("2028-01-04 10:00", "opinion", procedure.Satisfied, wt.Director("0101"),
						wt.Director("0102")),
					b.fills("2028-01-05 10:00", "accepted", procedure.Submit, func(f *purchase.Form) {
						f.Checked = []purchase.Checked{{Item: "送餐", Passed: true}}
					}),
					wt.Says("2028-01-06 10:00", "payment", procedure.Paid, office),
					wt.Says("2028-01-10 10:00", "archive", procedure.Submit, office),
				},
			}
		}),
		// One supplier is not enough. The second time the documents are changed late, which postpones the end, and
		// nobody's offer is good.
		story("purchase-void", procedure.Rejected, homeCare(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.reviewed(),
				b.offered(1),
				{
					wt.Says("2026-10-13 09:00", "bond_losers", procedure.Submit, office),
					b.fills("2026-10-13 10:00", "again", procedure.Submit, func(f *purchase.Form) {
						f.Channel, f.Start = rules.Negotiation, wt.Date("2026-10-15")
					}),
					wt.Passes("2026-10-15 01:00"),
					b.fills("2026-10-15 10:00", "start", procedure.Publish, func(f *purchase.Form) {
						f.Open = wt.Date("2026-10-22")
					}),
					b.fills("2026-10-20 10:00", "change", procedure.Publish, func(f *purchase.Form) {
						f.Open = wt.Date("2026-10-23")
					}),
					wt.Passes("2026-10-22 01:00"),
					wt.Passes("2026-10-23 01:00"),
					b.fills("2026-10-23 10:00", "open", procedure.Submit, func(f *purchase.Form) {
						f.Bidders[1].Passed, f.Bidders[2].Passed = true, true
					}),
					b.ranked("2026-10-26 10:00"),
					wt.Says("2026-10-27 10:00", "bond_losers", procedure.Submit, office),
					abandon,
				},
			}
		}),
		// The objection to a 单一来源 is upheld. What the reviewers find goes back to whoever wrote it.
		story("purchase-single", procedure.Rejected, func() purchase.Form {
			f := homeCare()
			f.Channel = rules.SoleSource
			return f
		}(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.approved()[:5],
				{
					wt.Does("2026-08-17 10:00", "review", wt.Returning(purchaseReview, "counsel", procedure.Straight)),
					wt.Says("2026-08-17 11:00", "counsel", procedure.Agree, streetCounsel),
					wt.Says("2026-08-17 12:00", "review", procedure.Agree, purchaseReview),
					wt.Passes("2026-09-24 01:00"),
					b.fills("2026-09-24 10:00", "start", procedure.Publish, func(f *purchase.Form) {
						f.Open = wt.Date("2026-10-16")
					}),
					wt.Passes("2026-10-10 01:00"),
					wt.Says("2026-10-12 10:00", "argument", purchase.Hold, office),
					abandon,
				},
			}
		}),
		story("purchase-small", procedure.Completed, func() purchase.Form {
			f := homeCare()
			f.Channel = rules.BelowLimit
			f.Budget = 200_000_00
			f.Deposit = 0
			f.Start = wt.Date("2026-08-24")
			f.From = wt.Date("2026-09-14")
			f.Until = wt.Date("2026-12-11")
			return f
		}(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.approved(),
				{
					wt.Passes("2026-08-24 01:00"),
					b.fills("2026-08-24 10:00", "start", procedure.Publish, func(f *purchase.Form) {
						f.Open = wt.Date("2026-08-27")
					}),
					wt.Passes("2026-08-27 01:00"),
					b.fills("2026-08-27 10:00", "open", procedure.Submit, func(f *purchase.Form) {
						f.Bidders = []purchase.Bidder{
							{Name: "甲", Passed: true},
							{Name: "乙", Passed: true},
							{Name: "丙", Passed: true},
						}
					}),
					b.ranked("2026-08-27 11:00", "乙", "甲"),
					wt.Says("2026-08-28 10:00", "decide", procedure.Agree, streetHead),
					wt.Says("2026-08-28 11:00", "result", procedure.Publish, office),
					b.fills("2026-09-04 10:00", "signed", procedure.Submit, func(f *purchase.Form) {
						f.Parts = []purchase.Part{{Day: wt.Date("2026-12-11"), Price: 900_000_00}}
					}),
					wt.Says("2026-09-04 11:00", "contract_notice", procedure.Publish, office),
					wt.Passes("2026-12-12 01:00"),
					wt.Says("2026-12-14 10:00", "opinion", procedure.Satisfied, wt.Director("0101"),
						wt.Director("0102")),
					b.fills("2026-12-15 10:00", "accepted", procedure.Submit, func(f *purchase.Form) {
						f.Checked = []purchase.Checked{{Item: "送餐", Passed: true}}
					}),
					wt.Says("2026-12-16 10:00", "payment", procedure.Paid, office),
					wt.Says("2026-12-18 10:00", "archive", procedure.Submit, office),
				},
			}
		}),
		// The head lets his time pass: the first stands. A 质疑 holds the signature and comes to nothing; a 投诉
		// suspends all and leads to the second supplier, who does not sign; the third has signed when another 投诉
		// cancels his contract.
		story("purchase-held", procedure.Rejected, homeCare(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.reviewed(),
				b.offered(3),
				{
					b.ranked("2026-10-14 10:00", "丙", "乙", "甲"),
					wt.Passes("2026-10-22 01:00"),
					wt.Says("2026-10-22 10:00", "result", procedure.Publish, office),
					wt.Says("2026-10-23 10:00", "bond_losers", procedure.Submit, office),
					joins("2026-11-02 10:00", "XW-ZY-1", purchase.Challenge, true),
					rulesOn("2026-11-10 10:00", "XW-ZY-1", procedure.NoAnswer, "质疑不成立"),
					joins("2026-11-18 10:00", "XW-TS-1", purchase.Complaint, false),
					joins("2026-11-19 10:00", "XW-TS-1", purchase.Complaint, true),
					rulesOn("2026-12-15 10:00", "XW-TS-1", purchase.Next, "投诉成立，由下一名候选供应商成交"),
					wt.Says("2026-12-16 10:00", "decide", procedure.Agree, streetHead),
					wt.Says("2026-12-17 10:00", "result", procedure.Publish, office),
					wt.Says("2026-12-18 10:00", "bond_losers", procedure.Submit, office),
				},
				declines("2026-12-30"),
				{
					wt.Says("2027-01-04 10:00", "decide", procedure.Agree, streetHead),
					wt.Says("2027-01-05 10:00", "result", procedure.Publish, office),
					b.fills("2027-01-18 10:00", "signed", procedure.Submit, func(f *purchase.Form) {
						f.From, f.Until = wt.Date("2027-03-01"), wt.Date("2028-02-29")
						f.Parts = []purchase.Part{{Day: wt.Date("2028-02-29"), Price: 900_000_00}}
					}),
					wt.Says("2027-01-19 10:00", "contract_notice", procedure.Publish, office),
					wt.Says("2027-01-19 12:00", "bond_winner", procedure.Submit, office),
					joins("2027-01-20 10:00", "XW-TS-2", purchase.Complaint, false),
					rulesOn("2027-02-22 10:00", "XW-TS-2", purchase.Anew, "投诉成立，重新采购"),
					wt.Says("2027-02-23 10:00", "again", procedure.Abandon, office),
				},
			}
		}),
		// A 质疑 is upheld before the signed contract is published: its duties end, and the head decides on the next
		// candidate at once.
		story("purchase-annulled", procedure.Rejected, homeCare(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.reviewed(),
				b.offered(3),
				{b.ranked("2026-10-14 10:00", "丙", "乙")},
				awarded(),
				b.served()[:1],
				{
					joins("2026-11-20 11:00", "XW-ZY-1", purchase.Challenge, true),
					rulesOn("2026-11-20 12:00", "XW-ZY-1", purchase.Next, "质疑成立，由下一名候选供应商成交"),
					wt.Says("2026-11-23 10:00", "decide", procedure.Agree, streetHead),
					wt.Says("2026-11-23 11:00", "result", procedure.Publish, office),
					wt.Says("2026-11-24 10:00", "bond_losers", procedure.Submit, office),
				},
				declines("2026-12-08"),
				{wt.Says("2026-12-09 10:00", "again", procedure.Abandon, office)},
			}
		}),
		// Too few quotes come, and a ruling on that round arrives after it. The street changes to 竞争性磋商,
		// which needs a published intention. The contract is recorded three days after the day on the paper,
		// and a 投诉 cancels it.
		story("purchase-changed", procedure.Rejected, func() purchase.Form {
			f := homeCare()
			f.Channel = rules.BelowLimit
			f.Budget = 200_000_00
			f.Deposit = 0
			f.Start = wt.Date("2026-08-17")
			return f
		}(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.approved(),
				{
					b.fills("2026-08-17 12:00", "start", procedure.Publish, func(f *purchase.Form) {
						f.Open = wt.Date("2026-08-20")
					}),
					joins("2026-08-18 10:00", "XW-ZY-1", purchase.Challenge, true),
					wt.Passes("2026-08-20 01:00"),
					b.fills("2026-08-20 10:00", "open", procedure.Submit, asIs),
					rulesOn("2026-08-21 10:00", "XW-ZY-1", purchase.Anew, "质疑成立，重新采购"),
					b.fills("2026-08-24 10:00", "again", procedure.Submit, func(f *purchase.Form) {
						f.Channel, f.Start = rules.Talks, wt.Date("2026-08-26")
					}),
					wt.Passes("2026-09-24 01:00"),
				},
				b.offered(3),
				{
					b.ranked("2026-10-14 10:00", "丙", "乙"),
					wt.Says("2026-10-21 10:00", "decide", procedure.Agree, streetHead),
					wt.Says("2026-10-23 10:00", "result", procedure.Publish, office),
					b.fills("2026-11-19 10:00", "signed", procedure.Submit, func(f *purchase.Form) {
						f.SignedOn, f.Parts =
							wt.Date("2026-11-16"), []purchase.Part{{Day: wt.Date("2027-11-30"), Price: 180_000_00}}
					}),
					wt.Says("2026-11-19 11:00", "contract_notice", procedure.Publish, office),
					joins("2026-11-20 10:00", "XW-TS-1", purchase.Complaint, false),
					rulesOn("2026-11-27 10:00", "XW-TS-1", purchase.Anew, "投诉成立，重新采购"),
					abandon,
				},
			}
		}),
		// The head orders a new tender after a refusal to sign.
		story("purchase-restarted", procedure.Rejected, homeCare(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{
				b.reviewed(),
				b.offered(3),
				{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")},
				awarded(),
				declines("2026-11-10"),
				{wt.Says("2026-11-11 10:00", "decide", purchase.Anew, streetHead), abandon},
			}
		}),
		story("purchase-unbudgeted", procedure.Rejected, homeCare(), func(b *buying) [][]wt.Scene {
			return [][]wt.Scene{{
				wt.Passes("2026-08-11 01:00"), // the communities have said nothing
				b.fills("2026-08-12 10:00", "need", procedure.Submit, asIs),
				wt.Says("2026-08-13 10:00", "funding", procedure.Refuse, purchaseOffice),
			}}
		}),
		story("purchase-dropped", procedure.Withdrawn, homeCare(), func(*buying) [][]wt.Scene {
			return [][]wt.Scene{{
				wt.Says("2026-08-04 10:00", "voices", procedure.Object, wt.Director("0101"), wt.Director("0102")),
				wt.Passes("2026-08-11 01:00"),
				wt.Says("2026-08-12 10:00", "need", procedure.Abandon, office),
			}}
		}),
	)
}
