package contracts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// This file holds the state of a purchase as the Open Contracting Data Standard (OCDS) models it: a contracting
// process with its planning, tender, awards and contracts. Each published release is a snapshot of that state.

// The schemes of identifiers: org-id's list for the unified social credit code, and a local list for
// the codes of units.
const (
	creditScheme = "CN-USCI"
	unitScheme   = "CN-GONGZHI-UNIT"
)

// process is the state of one contracting process.
type process struct {
	id        string
	buyer     ocdsRef
	planning  ocdsPlanning
	tender    ocdsTender
	related   []ocdsRelated
	awards    []award
	page      func(number string) string // see Publication.Page
	agency    string
	tenderers []ocdsRef
	codeless  []ocdsRef // the firms without a credit code

	releases []ocdsRelease
	last     any // the state at the last release, as a JSON tree
	merged   any // all states so far, overlaid
}

type award struct {
	purchases.PublicAward
	at        time.Time
	lot       int
	cancelled bool
	book      *Book // the contract's book; nil if none is registered or public
	bookID    string
	suppliers []ocdsRef // one for each firm
	notices   []ocdsDocument

	contract        *purchases.PublicContract // nil if the contract has no notice
	contractID      string
	contractNotices []ocdsDocument
	renewals        []ocdsRelated
}

func (p *process) findAward(id string) *award {
	if i := slices.IndexFunc(p.awards, func(a award) bool { return a.ID == id }); i >= 0 {
		return &p.awards[i]
	}
	return nil
}

// newAward returns an award with a reference to each of its firms. It adds new firms without a credit
// code to p.codeless.
func (p *process) newAward(public purchases.PublicAward) award {
	a := award{PublicAward: public}
	for i, firm := range a.Firms {
		a.suppliers = append(a.suppliers, p.firmRef(firm, fmt.Sprintf("%s-%d", a.ID, i+1)))
	}
	return a
}

// firmRef returns a firm's OCDS reference, whose ID is its credit code. A firm without a code is looked up by name in
// p.codeless, and is added there with the ID id if it is new.
func (p *process) firmRef(firm purchases.ConsortiumMember, id string) ocdsRef {
	if firm.Code != "" {
		return ocdsRef{firm.Code, firm.Name}
	}
	i := slices.IndexFunc(p.codeless, func(o ocdsRef) bool { return o.Name == firm.Name })
	if i < 0 {
		i, p.codeless = len(p.codeless), append(p.codeless, ocdsRef{id, firm.Name})
	}
	return p.codeless[i]
}

// noticeDocuments returns the link to a notice on the public page of its case, or nil if n has no text of its own.
func (p *process) noticeDocuments(n purchases.Notice, kind string) []ocdsDocument {
	if n.Heading == "" || n.Repeats {
		return nil
	}
	return []ocdsDocument{{
		ID:        n.ID,
		Type:      kind,
		Title:     n.Heading,
		URL:       p.page(n.Case),
		Published: releaseTime(n.FirstPublished()),
		Format:    "text/html",
	}}
}

// ocdsMethod maps a procurement method to "direct", "limited" or "open". invited says that a public invitation was
// issued, so that anybody could take part: that makes every method but sole source "open".
func ocdsMethod(c rules.Channel, invited bool) string {
	switch {
	case c == rules.SoleSource || (c == rules.Grant && !invited):
		return "direct"
	case c == rules.BelowLimit && !invited:
		return "limited"
	}
	return "open"
}

// applyNotice updates the process from a notice, and returns the tags of its release.
func (p *process) applyNotice(notice purchases.Notice) (tags []string) {
	t := &p.tender
	p.buyer.Name = cmp.Or(notice.Buyer, p.buyer.Name)
	if notice.Channel != "" || len(notice.Awards) > 0 {
		p.agency = cmp.Or(notice.Agency, p.agency)
	}

	for i := range p.awards {
		if slices.Contains(notice.Withdrawn, p.awards[i].ID) {
			p.awards[i].cancelled, tags = true, []string{"awardCancellation"}
		}
	}

	switch {
	case notice.Step == purchases.Planned:
		tags = []string{map[bool]string{true: "planning", false: "planningUpdate"}[t.Status == ""]}
		t.Title = notice.Title
		t.Status = "planning"
		t.Category = "services"
		p.planning.Rationale = notice.Need
		kind := "hearingNotice"
		if notice.Budget > 0 {
			t.Status = "planned"
			p.planning.Budget.Amount = ocdsValueOfFen(notice.Budget)
			kind = "plannedProcurementNotice"
		}
		p.planning.Documents = slices.Concat(p.planning.Documents, p.noticeDocuments(notice, kind))
	case notice.Step == purchases.Amended && notice.Lot > 0:
		tags = append(tags, p.amendLot(notice))
	case notice.Channel != "" && notice.Lot == 0: // a lot only repeats the invitation
		tags = append(tags, p.applyInvitation(notice))
	case notice.Step == purchases.Failed:
		tags = append(tags, "tenderUpdate")
		p.setFinalStatus(notice.Lot, "unsuccessful")
	case notice.Step == purchases.Cancelled:
		tags = append(tags, map[bool]string{true: "tenderCancellation", false: "tenderUpdate"}[notice.Lot == 0])
		p.setFinalStatus(notice.Lot, "cancelled")
	}

	if kind := tenderDocuments[notice.Step]; kind != "" {
		t.Documents = slices.Concat(t.Documents, p.noticeDocuments(notice, kind))
	}

	for _, public := range notice.Awards {
		a := p.newAward(public)
		a.at, a.lot = releaseTime(notice.At), notice.Lot
		if notice.Step == purchases.Awarded {
			a.notices = p.noticeDocuments(notice, "awardNotice")
		}
		p.awards = append(p.awards, a)
	}

	for i, firm := range notice.Tenderers {
		ref := p.firmRef(firm, fmt.Sprintf("%s-t%d", notice.ID, i+1))
		if !slices.ContainsFunc(p.tenderers, func(o ocdsRef) bool { return o.ID == ref.ID }) {
			p.tenderers = append(p.tenderers, ref)
		}
	}

	if len(notice.Awards) > 0 {
		tags = append(tags, "award")
		p.setFinalStatus(notice.Lot, "complete")
	}
	return append(tags, p.applyContractNotice(notice)...)
}

// tenderDocuments are the document types of the notices that belong to the tender.
var tenderDocuments = map[purchases.Step]string{
	purchases.Invited:   "tenderNotice",
	purchases.Amended:   "tenderNotice",
	purchases.Failed:    "cancellationDetails",
	purchases.Cancelled: "cancellationDetails",
}

var awardCriteria = map[purchases.AwardBasis]string{
	purchases.LowestPrice:  "priceOnly",
	purchases.HighestScore: "ratedCriteria",
}

// applyInvitation updates the tender from a notice that invites offers, amends the invitation or announces a renewal,
// and returns the tag of its release.
func (p *process) applyInvitation(n purchases.Notice) (tag string) {
	t := &p.tender
	t.Title = n.Title
	t.Description = n.Need
	t.Value = ocdsValueOfFen(cmp.Or(n.Ceiling, n.Budget))
	t.Category = "services"
	t.Term = termPeriod(n.Term)
	t.Criteria = awardCriteria[n.Basis]
	t.CriteriaDetails = n.Criteria
	p.planning.Budget.Amount = ocdsValueOfFen(n.Budget)
	defer p.sumLots()

	t.Method, t.Details = ocdsMethod(n.Channel, true), n.Channel.Label()
	if n.Step == purchases.Contracted {
		t.Details, t.Rationale = "续签", n.Renewal
	} else if n.Renewal != "" {
		t.Description = strings.TrimSpace(t.Description + "\n续签：" + n.Renewal)
	}
	if !n.Closes.IsZero() {
		t.Period = ocdsPeriod{cmp.Or(t.Period.Start, releaseTime(n.FirstPublished())), releaseTime(n.Closes)}
	}

	if n.Step == purchases.Amended {
		p.addAmendment(n, "")
		return "tenderAmendment"
	}

	t.Status, t.Lots = "active", nil
	for i, lot := range n.Lots {
		t.Lots = append(t.Lots, ocdsLot{
			ID:          fmt.Sprint(i + 1),
			Title:       lot.Title,
			Description: lot.Need,
			Status:      "active",
			Value:       ocdsValueOfFen(cmp.Or(lot.Ceiling, lot.Budget)),
		})
	}

	return "tender"
}

// addAmendment adds the correction in n to the tender's amendments. scope begins its description, and may name a lot.
func (p *process) addAmendment(n purchases.Notice, scope string) {
	p.tender.Amendments = append(slices.Clone(p.tender.Amendments), ocdsAmendment{
		ID:          n.ID,
		Date:        releaseTime(n.FirstPublished()),
		Rationale:   "澄清、修改采购文件",
		Description: scope + cmp.Or(n.Change, "更正公告"),
	})
}

// amendLot updates the value of the lot that n corrects, adds an amendment unless n.Repeats, and returns
// the release's tag.
func (p *process) amendLot(n purchases.Notice) (tag string) {
	if t := &p.tender; n.Lot <= len(t.Lots) {
		t.Lots = slices.Clone(t.Lots)
		t.Lots[n.Lot-1].Value = ocdsValueOfFen(cmp.Or(n.Ceiling, n.Budget))
		p.sumLots()
	}
	if !n.Repeats {
		p.addAmendment(n, fmt.Sprintf("第 %d 包\n", n.Lot))
	}
	return "tenderAmendment"
}

// sumLots sets the value of a tender with lots to the sum of theirs.
func (p *process) sumLots() {
	if t := &p.tender; len(t.Lots) > 0 {
		t.Value = ocdsValueOfFen(0)
		for _, lot := range t.Lots {
			t.Value.Amount += lot.Value.Amount
		}
	}
}

// setFinalStatus sets the status of a lot, or of all active lots if lot is 0. The tender becomes the first of active,
// complete and unsuccessful that any lot is; if there is no such lot, it gets status.
func (p *process) setFinalStatus(lot int, status string) {
	t := &p.tender
	t.Lots = slices.Clone(t.Lots)
	for i := range t.Lots {
		if lot == i+1 || (lot == 0 && t.Lots[i].Status == "active") {
			t.Lots[i].Status = status
		}
	}
	for _, first := range []string{"active", "complete", "unsuccessful"} {
		if slices.ContainsFunc(t.Lots, func(l ocdsLot) bool { return l.Status == first }) {
			t.Status = first
			return
		}
	}
	t.Status = status
}

// state returns the current state of the process as an OCDS release without id, date and tags.
func (p *process) state() ocdsRelease {
	release := ocdsRelease{
		InitiationType: "tender",
		Language:       "zh",
		Buyer:          p.buyer,
		Planning:       p.planning,
		Tender:         p.tender,
		Related:        p.related,
		Parties: []ocdsParty{{
			ocdsRef:    p.buyer,
			Identifier: ocdsIdentifier{Scheme: unitScheme, ID: p.buyer.ID, LegalName: p.buyer.Name},
			Roles:      []string{"buyer"},
		}},
	}

	for _, a := range p.awards {
		o := ocdsAward{
			ID:        a.ID,
			Status:    "active",
			Date:      a.at,
			Value:     ocdsValueOfFen(a.Fen),
			Suppliers: a.suppliers,
			Documents: a.notices,
		}

		if a.lot > 0 {
			o.Lots = []string{fmt.Sprint(a.lot)}
		}

		for i, firm := range a.Firms {
			if i == 0 && firm.Code == "" && a.book != nil { // only the register has asked for it
				firm.Code = a.book.Provider.Code
			}
			release.addPartyRole(a.suppliers[i], firm.Code, "supplier")
		}

		if a.cancelled {
			o.Status = "cancelled"
		}
		release.Awards = append(release.Awards, o)
		c, signed := p.contractOf(a)
		if !signed {
			continue
		}

		for _, t := range c.Implementation.Transactions {
			release.addPartyRole(t.Payer, "", "payer")
			release.addPartyRole(t.Payee, "", "payee")
		}
		release.Contracts = append(release.Contracts, c)
	}

	// The tenderers come after the buyer and the supplier.
	release.Tender.Tenderers, release.Tender.TendererCount = p.tenderers, len(p.tenderers)
	for _, ref := range p.tenderers {
		code := ref.ID
		if slices.Contains(p.codeless, ref) {
			code = ""
		}
		release.addPartyRole(ref, code, "tenderer")
	}

	if p.agency != "" {
		release.Tender.Entity = ocdsRef{"agency-" + p.agency, p.agency}
		release.addPartyRole(release.Tender.Entity, "", "procuringEntity")
	}
	return release
}

// addPartyRole gives a party a role, adding the party if it is new. code is its credit code, if known.
func (r *ocdsRelease) addPartyRole(ref ocdsRef, code, role string) {
	i := slices.IndexFunc(r.Parties, func(o ocdsParty) bool { return o.ID == ref.ID })
	if i < 0 {
		i, r.Parties = len(r.Parties), append(r.Parties, ocdsParty{ocdsRef: ref})
	}
	if code != "" {
		r.Parties[i].Identifier = ocdsIdentifier{Scheme: creditScheme, ID: code, LegalName: ref.Name}
	}
	if !slices.Contains(r.Parties[i].Roles, role) {
		r.Parties[i].Roles = append(r.Parties[i].Roles, role)
	}
}

// firms returns the provider, or the members of its consortium.
func (p Provider) firms() []purchases.ConsortiumMember {
	if len(p.Members) > 0 {
		return p.Members
	}
	return []purchases.ConsortiumMember{{Name: p.Name, Code: p.Code}}
}
