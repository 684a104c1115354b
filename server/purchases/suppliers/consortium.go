package suppliers

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

// Several firms may bid together as a consortium, led by the supplier who submits the offer. This file reads and
// checks the members in the offer form.

// agreementField is the input of a consortium's agreement (联合协议).
const agreementField = "agreement"

// memberRow is one member in the offer form, as it was typed. Row 1 is the supplier itself.
type memberRow struct {
	No                int
	Name, Code, Share string
	Small             bool
}

func (r memberRow) isBlank() bool { return r.Name+r.Code+r.Share == "" && !r.Small }

// memberRows reads all purchases.MaxMembers consortium rows of the offer form, including the blank ones.
func memberRows(form rest.Form) []memberRow {
	rows := make([]memberRow, purchases.MaxMembers)
	for i := range rows {
		field := "member" + strconv.Itoa(i+1) + "_"
		rows[i] = memberRow{
			No:    i + 1,
			Name:  form.Line(field + "name"),
			Code:  form.Line(field + "code"),
			Share: form.Line(field + "share"),
			Small: form.Get(field+"small") != "",
		}
	}
	return rows
}

// memberForm is the consortium's part of the offer form.
type memberForm struct {
	Lead            memberRow
	Shown, More     []memberRow
	Typed, TypedAll bool // Typed: some row is filled in; TypedAll: a row of More is
	LeadMayBeSmall  bool
}

// MemberForm returns the inputs for the members of a consortium.
func (p supplierPage) MemberForm() memberForm {
	const shown = 3 // the members shown, with the lead
	rows := memberRows(p.Form)
	typed := func(r memberRow) bool { return !r.isBlank() }
	return memberForm{
		Lead:           rows[0],
		Shown:          rows[1:shown],
		More:           rows[shown:],
		Typed:          slices.ContainsFunc(rows, typed),
		TypedAll:       slices.ContainsFunc(rows[shown:], typed),
		LeadMayBeSmall: identity.NonEnterpriseKind(p.Who.Code) == "",
	}
}

// Excluded returns why the signed-in supplier cannot take part in a reserved tender, or "" if nothing excludes it.
func (p supplierPage) Excluded() string {
	if p.Who == nil || !p.Tender.Reserved {
		return ""
	}
	return purchases.ReserveExclusion([]identity.Firm{{Name: p.Who.Name, Code: p.Who.Code}})
}

// readMembers reads the members of a consortium from the offer form, or nil if the supplier bids alone. It refuses
// firms that the notice excludes. It does not look at other offers, because a refusal would disclose them.
func readMembers(
	t purchases.Tender, lead bidding.Supplier, form rest.Form,
) (members []purchases.ConsortiumMember, err error) {
	if rows := memberRows(form); slices.ContainsFunc(rows, func(r memberRow) bool { return !r.isBlank() }) {
		if !t.Consortia {
			return nil, procedure.Errorf(procedure.Invalid, purchases.CodeConsortium, "本次采购不接受联合体，请单独递交。")
		}
		rows[0].Name, rows[0].Code = lead.Name, lead.Code
		for _, r := range slices.DeleteFunc(rows, memberRow.isBlank) {
			m := purchases.ConsortiumMember{Name: r.Name, Small: r.Small}
			m.Code, _ = identity.CreditCode(r.Code)
			// The error is ignored, because CheckMembers refuses an invalid share.
			m.Share, _ = strconv.ParseInt(strings.TrimRight(norm.NFKC.String(r.Share), "% "), 10, 64)
			members = append(members, m)
		}
		err = purchases.CheckMembers(members)
	}

	why := purchases.ReserveExclusion(purchases.Firms(identity.Firm{Name: lead.Name, Code: lead.Code}, members))
	if t.Reserved && why != "" {
		err = procedure.Errorf(procedure.Forbidden, bidding.CodeSocial, "%s。", why)
	}
	return members, err
}

// markAgreement flags the consortium agreement in o.Files, which has the order of sent. It refuses a
// consortium without one.
func markAgreement(o *bidding.Offer, sent []rest.FormFile) error {
	if len(o.Members) == 0 {
		return nil
	}
	at := slices.IndexFunc(sent, func(f rest.FormFile) bool { return f.Field == agreementField })
	if at < 0 {
		return procedure.Errorf(procedure.Invalid, purchases.CodeConsortium,
			"以联合体参加的，请上传各方签字盖章的联合协议。")
	}
	o.Files[at].Agreement = true
	return nil
}
