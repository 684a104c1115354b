// Package invoices sees to it that an invoice is claimed once in a district. It compares the invoices of a form with
// those that are claimed or paid elsewhere, and refuses a claim of what is certainly the same invoice. A number that
// shops may repeat only raises a doubt, and so does a payment, which has already been made.
//
// Begin with [Checker.WithCheck].
package invoices

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Checker finds repeated invoices.
type Checker struct {
	Access     *access.Directory
	Reader     Reader
	Lists      Lists
	Procedures Procedures
	Catalog    func() []procedure.Procedure
	// Paid return the invoices that only the modules' own tables have.
	Paid  []func(context.Context) ([]Use, error)
	Clock clock.Clock
	// Uses holds the invoices of each case.
	Uses *casecache.Cache[Use]
}

// Reader reads single cases.
type Reader interface {
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	Visible(ctx context.Context, scope record.Scope, numbers []string) (map[string]bool, error)
}

// Lists finds the cases and commands of a procedure.
type Lists interface {
	CaseHeads(ctx context.Context, s record.Scope, kind procedure.Kind, since time.Time) ([]record.CaseHead, error)
	PendingCommandsOfKinds(ctx context.Context, kinds []procedure.Kind) ([]record.Command, error)
}

// Procedures finds the latest and the earlier versions of a procedure.
type Procedures interface {
	Procedure(kind procedure.Kind) (procedure.Procedure, bool)
	ProcedureOf(ctx context.Context, kind procedure.Kind, version int) (procedure.Procedure, error)
}

// Claim is a case whose invoices are compared with all others.
type Claim struct {
	Proc  procedure.Procedure
	Case  record.Case
	Tasks []record.Task
}

// The codes of the findings about a repeated invoice.
const (
	codeInvoiceTwice = "invoice.twice"
	CodeRepeated     = "invoice.repeated"
)

// repeatedInvoice is an invoice that is used in another place too.
type repeatedInvoice struct {
	finance.Invoice
	other     Use // zero: an earlier row of the same form
	isCertain bool
}

// findRepeats returns those of some invoices that are in one of the uses, or earlier among them.
func findRepeats(invoices []finance.Invoice, uses []Use) (repeats []repeatedInvoice) {
	for i, invoice := range invoices {
		all := append(slices.Clip(uses), Use{Invoices: invoices[:i]})
		other, isCertain := slicex.Find(all, func(u Use) bool {
			return slices.ContainsFunc(u.Invoices, invoice.IsSame)
		})
		isRepeated := isCertain
		if !isCertain {
			other, isRepeated = slicex.Find(all, func(u Use) bool {
				return slices.ContainsFunc(u.Invoices, invoice.MayBeSame) ||
					slices.ContainsFunc(u.sincePayment, invoice.MayBeSame)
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
	what := "所填票据"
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
	if !slices.ContainsFunc(r.other.Invoices, r.MayBeSame) {
		return what + "与" + where + "中付款后被更正的票据号码相同"
	}
	return what + "与" + where + "中的票据号码相同"
}

// doubt returns the doubt about the invoice.
func (r repeatedInvoice) doubt(name string) (found procedure.Findings) {
	found.Doubt(CodeRepeated, r.Field, "%s，请核对是否重复报销", r.describe(name))
	return found
}

// nameForReader returns the name of the case that has a use, if the user may read it, and otherwise "".
func (s Checker) nameForReader(ctx context.Context, use Use) (string, error) {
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

// WithCheck returns an intake of p whose check also compares the invoices that a stage enters.
func (s Checker) WithCheck(intake hook.Intake, p procedure.Procedure) hook.Intake {
	own := intake.Check
	intake.Check = func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (hook.Check, error) {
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
func (s Checker) addInvoiceFindings(
	ctx context.Context, found procedure.Findings, p procedure.Procedure, form json.RawMessage, who procedure.Filer,
) (procedure.Findings, error) {
	fields, err := s.listInvoiceFields(ctx, p)
	if err != nil {
		return nil, err
	}
	entered := slicex.Filter(fields, func(f finance.InvoiceField) bool { return isEnteredAt(p, who.Stage, f) })

	repeats, err := s.lockRepeats(ctx, who.District, finance.ReadInvoices(form, entered), func(u Use) bool {
		_, isCheckedAgain := procedure.PastOf(ctx, u.Case) // the Filer of a filing names no case
		return u.Case != "" && (u.Case == who.Case || isCheckedAgain)
	})
	if err != nil {
		return nil, err
	}

	stage, _ := p.Stage(who.Stage)
	for _, r := range repeats {
		if !r.isCertain || stage.CanPay() {
			found = append(found, r.doubt("")...)
			continue
		}
		name, err := s.nameForReader(ctx, r.other)
		if err != nil {
			return nil, err
		}
		found.Block(codeInvoiceTwice, r.Field, "%s，同一张发票不得重复报销。请核对号码，或删除该行", r.describe(name))
	}
	return found, nil
}

func isEnteredAt(p procedure.Procedure, stage string, f finance.InvoiceField) bool {
	return slices.Contains(p.Writable(stage), cmp.Or(f.Table, f.Number))
}

// loadRepeatsOfCase returns the invoices of a case that are used elsewhere now. These include claims that were filed
// after it, and those that an earlier release has accepted. It skips the fields of the stage entering, unless that is
// "": the check of that stage's form compares them.
func (s Checker) loadRepeatsOfCase(ctx context.Context, claim Claim, entering string) ([]repeatedInvoice, error) {
	fields, err := s.listInvoiceFields(ctx, claim.Proc)
	fields = slicex.Filter(fields, func(f finance.InvoiceField) bool {
		return entering == "" || !isEnteredAt(claim.Proc, entering, f)
	})
	if err != nil || len(fields) == 0 || !claimsInvoices(claim.Case, claim.Tasks) {
		return nil, err
	}

	form, err := s.Reader.CaseForm(ctx, claim.Case.Number)
	if err != nil {
		return nil, err
	}
	isOwn := func(u Use) bool { return u.Case == claim.Case.Number }
	return s.loadRepeats(ctx, claim.Case.District, finance.ReadInvoices(form, fields), isOwn)
}

// RenewWarnings returns the warnings of an application with one for each invoice that is used elsewhere now, in
// place of the stored ones. These name the other case to its readers.
func (s Checker) RenewWarnings(
	ctx context.Context, claim Claim, stored []procedure.Finding,
) ([]procedure.Finding, error) {
	repeats, err := s.loadRepeatsOfCase(ctx, claim, "")
	if err != nil {
		return nil, err
	}

	warnings := slices.DeleteFunc(stored, IsRepeated)
	for _, r := range repeats {
		name, err := s.nameForReader(ctx, r.other)
		if err != nil {
			return nil, err
		}
		warning := r.doubt(name)[0]
		warning.Doubt = false
		warnings = append(warnings, warning)
	}
	return warnings, nil
}

// IsRepeated reports whether a finding is the doubt about a repeated invoice.
func IsRepeated(f procedure.Finding) bool { return f.Code == CodeRepeated }

// DoubtToPay returns the doubts about the invoices that a stage is about to pay. form is nil if the payer
// enters nothing. Of a hidden table they name no row.
func (s Checker) DoubtToPay(
	ctx context.Context, claim Claim, stage string, form json.RawMessage, hidden []string,
) (found procedure.Findings, _ error) {
	if form == nil {
		stage = ""
	}
	repeats, err := s.loadRepeatsOfCase(ctx, claim, stage)
	for _, r := range repeats {
		if slices.Contains(hidden, procedure.Finding{Field: r.Field}.RootField()) {
			r.Field, r.Row = "", 0
		}
		found = record.AppendOnce(found, r.doubt("")...)
	}
	return found, err
}

// DoubtPaid returns the doubts about the invoice of a payment in a contract, for which own stands. They name
// only other contracts of the same buyer.
func (s Checker) DoubtPaid(ctx context.Context, own Use) (found procedure.Findings, _ error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	isOwn := func(u Use) bool { return u.Unit == own.Unit && u.Contract == own.Contract }
	repeats, err := s.lockRepeats(ctx, access.DistrictOf(own.Unit, units), own.Invoices, isOwn)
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
