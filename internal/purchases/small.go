package purchases

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file has the parts of the procedure for small purchases (package small) that other code reads too. A tier is a
// range of amounts, which determines the approvals and the number of quotes that a purchase needs.

// Small is the kind of a purchase below the purchase limit that follows the buyer's own rules (小额采购).
const Small procedure.Kind = "small-purchase"

// The stages that its documents depend on, and the answer at the acceptance when the delivery is not acceptable.
const (
	SmallRevision                    = "revision"
	SmallSigning                     = "signing"
	SmallPayment                     = "payment"
	SmallAcceptance                  = "acceptance"
	Rework          procedure.Answer = "rework"
)

// SmallDisplay is the code of the notice that displays an approved purchase.
const SmallDisplay = "choice"

// SmallForm is the form of a small purchase. Other purchases, the ledger and the documents read it. Money is in fen.
type SmallForm struct {
	// Version selects the steps: see versions.go of package small.
	Version procedure.StepsVersion `json:"version,omitempty"`

	Title       string        `json:"title"`
	Item        string        `json:"item"` // 品目
	Need        string        `json:"need,omitempty"`
	Communities []string      `json:"communities,omitempty"` // unit codes; none: the whole street
	From        calendar.Date `json:"from,omitzero"`
	Until       calendar.Date `json:"until,omitzero"` // zero: it is done on the day From
	BudgetLine  string        `json:"budget_line"`

	Supplier  string  `json:"supplier"`
	Amount    int64   `json:"amount"`           // the supplier's quote, which is put up for approval
	Quotes    []Quote `json:"quotes,omitempty"` // the quotes of the other suppliers
	WhyFew    string  `json:"why_few,omitempty"`
	WhyChosen string  `json:"why_chosen,omitempty"` // although another quote is lower

	Assessment string `json:"assessment,omitempty"` // computed: the tier, and what an approver should notice

	SignedOn     calendar.Date `json:"signed_on,omitzero"`
	ContractNo   string        `json:"contract_no,omitempty"`
	ProviderCode string        `json:"provider_code,omitempty"` // the supplier's unified social credit code
	Advance      int64         `json:"advance,omitempty"`
	// computed: ContractBook.SettleBy as the last answer found it
	PayBy   calendar.Date `json:"pay_by,omitzero"`
	PayStep SettleStep    `json:"pay_step,omitempty"` // computed: likewise ContractBook.SettleStep

	AcceptedOn calendar.Date `json:"accepted_on,omitzero"`
	Final      int64         `json:"final,omitempty"`
	WhyOver    string        `json:"why_over,omitempty"` // why Final is above Amount
	// why the quotes or the contract that the tier of Final requires are missing
	WhyUnmet string `json:"why_unmet,omitempty"`
	Variance string `json:"variance,omitempty"` // computed: how Final compares with Amount
	// OwnContract is the number of a written contract that the tier does not require. Such a contract has no book,
	// since the purchase is accepted and paid in its case.
	OwnContract string `json:"own_contract,omitempty"`

	PaidOn  calendar.Date `json:"paid_on,omitzero"`
	Voucher string        `json:"voucher,omitempty"`
	Invoice string        `json:"invoice,omitempty"`
	Payee   string        `json:"payee,omitempty"`
	Account string        `json:"account,omitempty"` // the account of the payee
}

// Quote is a supplier's price.
type Quote struct {
	Name  string `json:"name"`
	Price int64  `json:"price"`
}

// LastDay returns the day by which everything is to be delivered.
func (f SmallForm) LastDay() calendar.Date { return cmp.Or(f.Until, f.From) }

// PassesOverLowest reports whether another supplier has quoted less than the chosen one.
func (f SmallForm) PassesOverLowest() bool {
	return slices.ContainsFunc(f.Quotes, func(q Quote) bool { return q.Price < f.Amount })
}

// SmallCase is a small purchase that is under way or completed.
type SmallCase struct {
	Number string
	Open   bool
	// Reduced is what the acceptances of a completed purchase took off the price of its contract.
	Reduced int64
	SmallForm
}

// SmallCases is a list of small purchases.
type SmallCases []SmallCase

// CaseReads is the read access that ReadSmallCases needs.
type CaseReads interface {
	Books
	procedure.Cases
	procedure.Merges
	procedure.Units
}

// ClaimBuyer calls ClaimPurchases for the unit buyer and for each unit merged into it, and returns the
// codes of all these units.
func ClaimBuyer(ctx context.Context, r procedure.Merges, buyer string) ([]string, error) {
	merged, err := r.MergedInto(ctx, buyer)
	if err != nil {
		return nil, err
	}
	units := append([]string{buyer}, merged...)
	for _, unit := range units {
		if err := ClaimPurchases(ctx, unit); err != nil {
			return nil, err
		}
	}
	return units, nil
}

// ClaimPurchases takes an optimistic lock on one unit's purchases, contracts and vouchers: see claims.DeclareClaim.
func ClaimPurchases(ctx context.Context, unit string) error {
	return claims.DeclareClaim(ctx, "purchases/"+unit)
}

// ReadSmallCases returns the open and completed small purchases of the filer's unit, the units merged into it and their
// communities, except the filer's own case. It takes an optimistic lock on their purchases (ClaimBuyer).
func ReadSmallCases(ctx context.Context, r CaseReads, who procedure.Filer) (all SmallCases, err error) {
	units, err := ClaimBuyer(ctx, r, who.Actor.Unit)
	if err != nil {
		return nil, err
	}

	for _, unit := range units {
		concerning, err := r.Concerning(ctx, unit, Small)
		if err != nil {
			return nil, err
		}
		for _, c := range concerning {
			if c.Number == who.Case || c.Kind != Small {
				continue
			}

			open, err := isUnderWay(ctx, r, c)
			if err != nil {
				return nil, err
			}
			if !open && c.State != procedure.Completed {
				continue
			}

			own, err := isBoughtBy(ctx, r, c, unit, who.Actor.Unit)
			if err != nil {
				return nil, err
			}
			if !own || slices.ContainsFunc(all, func(o SmallCase) bool { return o.Number == c.Number }) {
				continue
			}

			form, err := procedure.Decode[SmallForm](c.Form)
			if err != nil {
				return nil, err
			}
			one, err := withoutLaterAcceptance(ctx, r, SmallCase{Number: c.Number, Open: open, SmallForm: form})
			if err != nil {
				return nil, err
			}

			if !one.Open && !form.SignedOn.IsZero() {
				if one.Reduced, err = sumReductions(ctx, r, c.Number); err != nil {
					return nil, err
				}
			}

			all = append(all, one)
		}
	}

	return all, nil
}

type momentKey struct{}

// WithMoment returns a context in which ReadSmallCases treats purchases that were given up or accepted after the time
// at as still under way. It is used to check an earlier entry again, against the purchases as they were then.
func WithMoment(ctx context.Context, at time.Time) context.Context {
	return context.WithValue(ctx, momentKey{}, at)
}

// isUnderWay reports whether a case is open, or has been given up after the moment of ctx.
func isUnderWay(ctx context.Context, r CaseReads, c procedure.Filed) (bool, error) {
	at, hasMoment := ctx.Value(momentKey{}).(time.Time)
	if !hasMoment || c.State.Open() || c.State == procedure.Completed {
		return c.State.Open(), nil
	}
	h, err := procedure.ReadState(ctx, r, c.Number, FoldHistory)
	return h.Closing != nil && h.Closing.At.After(at), err
}

// withoutLaterAcceptance returns c as under way and without its final amount, if it was first accepted after
// the moment of ctx.
func withoutLaterAcceptance(ctx context.Context, r CaseReads, c SmallCase) (SmallCase, error) {
	at, hasMoment := ctx.Value(momentKey{}).(time.Time)
	if !hasMoment || c.Final == 0 {
		return c, nil
	}
	h, err := procedure.ReadState(ctx, r, c.Number, FoldHistory)
	first := slices.IndexFunc(h.Answers, func(a procedure.TaskAnswer) bool {
		return a.Stage == SmallAcceptance && a.Answer == procedure.Submit
	})
	if first >= 0 && h.Answers[first].Typed.After(at) {
		c.Open, c.Final = true, 0
	}
	return c, err
}

// isBoughtBy reports whether a case was filed by unit, or by a community that now belongs to the street buyer.
func isBoughtBy(ctx context.Context, r CaseReads, c procedure.Filed, unit, buyer string) (bool, error) {
	if c.Unit == unit {
		return true, nil
	}
	filer, err := r.Successors(ctx, c.Unit)
	if err != nil || len(filer) == 0 {
		return false, err
	}
	communities, err := r.CommunitiesOf(ctx, buyer)
	return slices.Contains(communities, filer[0]), err
}

// sumReductions returns the total price reduction of a case's contract; 0 if its ledger is missing or damaged.
func sumReductions(ctx context.Context, r Books, number string) (fen int64, err error) {
	book, err := r.ContractBook(ctx, number)
	if procedure.AsError(err) != nil { // a damaged book must not stop other purchases: the full price counts
		return 0, nil
	}
	if err != nil || book == nil {
		return 0, err
	}
	return book.Reduced, nil
}

// Bought converts the cases for the rule against splitting purchases. Each is dated on its first day, and counts with
// its final amount less reductions or, while it is open, with the larger of the requested and the final amount.
func (all SmallCases) Bought() []rules.Bought {
	bought := make([]rules.Bought, len(all))
	for i, c := range all {
		fen := max(cmp.Or(c.Final, c.Amount)-c.Reduced, 1) // the rule takes no purchase without a sum
		if c.Open {
			fen = max(c.Final, c.Amount)
		}
		bought[i] = rules.Bought{
			Number:      c.Number,
			Item:        c.Item,
			Day:         c.From.String(),
			Budget:      fen,
			Channel:     rules.BelowLimit,
			OwnContract: c.OwnContract,
		}
	}
	return bought
}

// SelfBought returns the purchases that were made below the purchase limit. Only they count towards it: the others have
// gone through a procurement method.
func SelfBought(all []rules.Bought) []rules.Bought {
	return slices.DeleteFunc(slices.Clone(all), func(b rules.Bought) bool { return b.Channel != rules.BelowLimit })
}

// CountedWith returns those of all that count, under the rule against splitting, towards the total of a purchase by the
// given method. For a purchase below the purchase limit, only others below that limit count.
func CountedWith(channel rules.Channel, all []rules.Bought) []rules.Bought {
	if channel == rules.BelowLimit {
		return SelfBought(all)
	}
	return all
}

// MergeSimilar returns a copy of all in which each Item name that resembles item is replaced by item. It
// combines no entries.
func MergeSimilar(all []rules.Bought, item string) []rules.Bought {
	all = slices.Clone(all)
	for i, b := range all {
		if identity.SimilarItem(b.Item, item) {
			all[i].Item = item
		}
	}
	return all
}
