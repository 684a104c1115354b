package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// An invoice is claimed once in a district. This file compares the invoices of a form with those that are claimed or
// paid elsewhere, which invoices_used.go reads. It refuses a claim of what is certainly the same invoice. A number that
// shops may repeat only raises a doubt, and so does a payment, which has already been made.

// The codes of the findings about a repeated invoice.
const (
	codeInvoiceTwice    = "invoice.twice"
	codeInvoiceRepeated = "invoice.repeated"
)

// repeatedInvoice is an invoice that is used in another place too.
type repeatedInvoice struct {
	procedure.Invoice
	other     InvoiceUse // zero: an earlier row of the same form
	isCertain bool
}

// findRepeats returns those of some invoices that are in one of the uses, or earlier among them.
func findRepeats(invoices []procedure.Invoice, uses []InvoiceUse) (repeats []repeatedInvoice) {
	for i, invoice := range invoices {
		all := append(slices.Clip(uses), InvoiceUse{Invoices: invoices[:i]})
		other, isCertain := slicex.Find(all, func(u InvoiceUse) bool {
			return slices.ContainsFunc(u.Invoices, invoice.IsSame)
		})
		isRepeated := isCertain
		if !isCertain {
			other, isRepeated = slicex.Find(all, func(u InvoiceUse) bool {
				return slices.ContainsFunc(u.Invoices, invoice.MayBeSame)
			})
		}
		if isRepeated {
			repeats = append(repeats, repeatedInvoice{Invoice: invoice, other: other, isCertain: isCertain})
		}
	}
	return repeats
}

// describe says in Chinese where the invoice is used. name is what the reader may know of that place, or "". It does
// not quote the number, which may be private.
func (r repeatedInvoice) describe(name string) string {
	what := "该票据"
	if r.Row > 0 {
		what = fmt.Sprintf("第 %d 行的票据", r.Row)
	}
	if r.other.Unit == "" {
		return what + "与本表此前填写的号码相同"
	}

	where := "其他办件或合同"
	if name != "" {
		where = name + " "
	}
	if r.isCertain {
		return what + "已在" + where + "中申请报销或付款"
	}
	return what + "与" + where + "中的票据号码相同"
}

// doubt returns the doubt about the invoice.
func (r repeatedInvoice) doubt(name string) (found procedure.Findings) {
	found.Doubt(codeInvoiceRepeated, r.Field, "%s，请核对是否重复报销", r.describe(name))
	return found
}

// nameForReader returns the name of the case that has a use, if the user may read it, and otherwise "".
func (s *Service) nameForReader(ctx context.Context, use InvoiceUse) (string, error) {
	who := access.From(ctx)
	if who == nil || use.Case == "" {
		return "", nil
	}
	visible, err := s.Reader.Visible(ctx, who.Scope, []string{use.Case})
	if !visible[use.Case] {
		return "", err
	}
	return "办件 " + use.Case, err
}

// withInvoiceCheck returns an intake of p whose check also compares the invoices that a stage enters.
func (s *Service) withInvoiceCheck(intake procedure.Intake, p procedure.Procedure) procedure.Intake {
	own := intake.Check
	intake.Check = func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (procedure.Check, error) {
		check, err := own(ctx, form, who, now)
		if err == nil {
			check.Findings, err = s.addInvoiceFindings(ctx, check.Findings, p, form, who)
		}
		return check, err
	}
	return intake
}

// addInvoiceFindings returns found with the findings about the repeated invoices that a stage enters. A doubt is
// stored for all who read this case, so only a refusal names the other.
func (s *Service) addInvoiceFindings(
	ctx context.Context, found procedure.Findings, p procedure.Procedure, form json.RawMessage, who procedure.Filer,
) (procedure.Findings, error) {
	fields, err := s.listInvoiceFields(ctx, p)
	if err != nil {
		return nil, err
	}
	entered := slicex.Filter(fields, func(f procedure.InvoiceField) bool {
		return slices.Contains(p.Writable(who.Stage), cmp.Or(f.Table, f.Number))
	})

	repeats, err := s.loadRepeats(ctx, who.District, procedure.ReadInvoices(form, entered), func(u InvoiceUse) bool {
		_, isCheckedAgain := procedure.PastOf(ctx, u.Case) // the Filer of a filing names no case
		return u.Case != "" && (u.Case == who.Case || isCheckedAgain)
	})
	if err != nil {
		return nil, err
	}

	stage, _ := p.Stage(who.Stage)
	for _, r := range repeats {
		isRefused := func(f procedure.Finding) bool { return IsBlocking(f) && f.Field == r.Field }
		switch {
		case slices.ContainsFunc(found, isRefused):
		case !r.isCertain || stage.CanPay():
			found = append(found, r.doubt("")...)
		default:
			name, err := s.nameForReader(ctx, r.other)
			if err != nil {
				return nil, err
			}
			found.Block(codeInvoiceTwice, r.Field, "%s，同一张发票不得重复报销。请核对号码，或删除该行", r.describe(name))
		}
	}
	return found, nil
}

// renewInvoiceWarnings gives the view of a form a warning for each invoice that is used elsewhere now, in place of the
// stored ones. These name the other case to its readers, and cover claims that an earlier release has accepted.
func (s *Service) renewInvoiceWarnings(ctx context.Context, loaded Loaded, v *FilingView) error {
	v.Warnings = slices.DeleteFunc(v.Warnings, func(f procedure.Finding) bool { return f.Code == codeInvoiceRepeated })
	fields, err := s.listInvoiceFields(ctx, loaded.proc)
	if err != nil || !claimsInvoices(loaded.Case, loaded.Tasks) {
		return err
	}

	isOwn := func(u InvoiceUse) bool { return u.Case == loaded.Case.Number }
	repeats, err := s.loadRepeats(ctx, loaded.Case.District, procedure.ReadInvoices(v.Form, fields), isOwn)
	if err != nil {
		return err
	}

	for _, r := range repeats {
		name, err := s.nameForReader(ctx, r.other)
		if err != nil {
			return err
		}
		warning := r.doubt(name)[0]
		warning.Doubt = false
		v.Warnings = append(v.Warnings, warning)
	}
	return nil
}

// DoubtPaidInvoice returns the doubts about the invoice of a payment in a contract, for which own stands. They name
// only other contracts of the same buyer.
func (s *Service) DoubtPaidInvoice(ctx context.Context, own InvoiceUse) (found procedure.Findings, _ error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	isOwn := func(u InvoiceUse) bool { return u.Unit == own.Unit && u.Contract == own.Contract }
	repeats, err := s.loadRepeats(ctx, access.DistrictOf(own.Unit, units), own.Invoices, isOwn)
	for _, r := range repeats {
		r.Field = "invoice"
		name := ""
		if r.other.Unit == own.Unit && r.other.Contract != "" {
			name = "合同 " + r.other.Contract
		}
		found = record.AppendOnce(found, r.doubt(name)...)
	}
	return found, err
}
