package purchase

import (
	"cmp"
	"fmt"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file converts the form of a purchase into the values that its printed documents show.

// ProjectNumber is the project number (项目编号) on the documents of a case. A lot (a separately awarded part) and a
// renewal of the contract have the number of the original purchase. The number of the case's agency comes first.
func (f Form) ProjectNumber(number string) string {
	if f.Origin != nil {
		number = cmp.Or(f.Origin.Awarded, f.Origin.Case)
	}
	return cmp.Or(oneLine(f.Agency.ProjectNo), number)
}

// providerCode returns known, the winner's credit code from the opening, or else the one typed at the signing.
func (f Form) providerCode(known string) string {
	typed, _ := identity.CreditCode(f.ProviderCode)
	return cmp.Or(known, typed)
}

// projectFacts returns the facts of a form that documents print. number is that of its case.
func (f Form) projectFacts(number string) purchases.Project {
	project := purchases.Project{
		Number:         f.ProjectNumber(number),
		Title:          f.Title,
		Need:           f.Need,
		Communities:    f.Communities,
		Channel:        f.Channel,
		Budget:         f.Budget,
		Ceiling:        f.Ceiling,
		Deposit:        f.Deposit,
		From:           f.From,
		Until:          f.Until,
		Renewal:        f.RenewalText(),
		Contact:        purchases.Party{Name: f.Contact.Name, Phone: f.Contact.Phone, Address: f.Contact.Address},
		Agency:         purchases.Party{Name: f.Agency.Name, Phone: f.Agency.Phone, Address: f.Agency.Address},
		AgencyFee:      f.Agency.Fee,
		WinnerPays:     f.Agency.WinnerPays,
		Qualifications: f.Qualifications,
		Consortia:      f.AdmitsConsortia(),
		Closes:         f.Open,
		ClosesAt:       f.OpenAt,
		Place:          f.Place,
		DepositAccount: f.DepositAccount,
		AdvanceRate:    f.AdvanceRate,
		BondRate:       f.BondRate,
		Rhythm:         f.Rhythm,
		Industry:       f.Industry,
	}

	for n, l := range f.Lots {
		project.Lots = append(project.Lots, purchases.LotTerms{
			Title:       l.Title,
			Need:        l.Need,
			Communities: l.Communities,
			Budget:      l.Budget,
			Ceiling:     l.Ceiling,
			Deposit:     f.LotForm(n + 1).Deposit,
		})
	}

	if f.isCompetitive() {
		project.SmallOnly = f.Reserve == KeptWhole
		project.Deduction = f.Deduction
		project.ConsortiumDeduction = f.consortiumRate()
		_, project.TieRule = tieRule(f.Channel)
		if f.Reserve == KeptPart {
			project.Reserved = f.Kept
		}
		if f.Reserve == KeptPart || f.Reserve == KeptWhole {
			project.ReservedSmall = f.KeptSmall
		}
	}

	if isScored(f.Channel) {
		project.Weight, project.Criteria = f.Weight, f.Criteria
	}
	return project
}

// BidOf converts a row of the evaluation table to a dossier's bid.
func BidOf(s purchases.Standing) purchases.Bid {
	qualified := s.Status != purchases.BidUnqualified
	b := purchases.Bid{
		Name:       s.Label,
		Code:       s.Code,
		Members:    s.Members,
		Qualified:  &qualified,
		Why:        s.Why,
		Small:      s.Small,
		First:      s.FirstPrice,
		Final:      s.FinalPrice,
		Evaluated:  s.Evaluated,
		PriceScore: s.PriceScore,
		OtherScore: s.OtherScore,
		Total:      s.Total,
		Rank:       s.Rank,
	}

	if s.Status != purchases.BidValid {
		b.Invalid = s.Status.Title()
	}
	for _, m := range s.Sheets {
		b.Marks = append(b.Marks, purchases.Marks{ByFactor: m.Marks, Total: m.Total, Online: m.Online})
	}

	return b
}

// evaluationFacts converts the form's report and the evaluation table s to the dossier's evaluation. blank says that
// the report is a draft without offers; neither the qualified bidders nor the round are then marked as failed.
func (f Form) evaluationFacts(s purchases.Standings, blank bool) purchases.Evaluation {
	e := purchases.Evaluation{
		Day:     f.Meeting.Day,
		Members: f.Judges,
		Blank:   blank,
		Failed:  s.Failed && !blank,
		Talks:   f.Meeting.Talks,
		Dissent: f.Meeting.Dissent,
		Finals:  f.FinalRecord,
	}

	e.Replaced = slicex.Map(f.Replaced, func(r purchases.Replacement) string { return r.Name + "（" + r.Why + "）" })
	e.Collusion = slicex.Map(f.Signs, evaluation.DescribeSign)
	for _, row := range s.Bidders {
		b := BidOf(row)
		if blank && row.Status != purchases.BidUnqualified {
			b.Invalid, b.Why = "", ""
		}

		o := f.offerByLabel(row.Label)
		if row.Status == purchases.BidValid {
			var notes []string
			if row.Mixed {
				notes = append(notes, fmt.Sprintf("联合体，小微企业份额 %d%%，报价扣除 %d%%",
					smallShare(row.Members), f.consortiumRate()))
			}
			if ground := correctionGrounds[o.Correction]; ground != "" {
				notes = append(notes, "报价经修正，"+ground+"："+o.CorrectionNote)
			}
			if o.Proof != "" {
				notes = append(notes, "报价的说明和审查意见："+o.Proof)
			}
			b.Note = strings.Join(notes, "；")
		}

		if row.Tied && f.TieBy != "" {
			e.Tie = tieBreakTitles[f.TieBy] + "。" + f.TieNote
		}
		e.Bids = append(e.Bids, b)
	}

	return e
}
