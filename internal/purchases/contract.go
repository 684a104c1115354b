package purchases

import (
	"math/big"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file has the types that a case and the contract ledger exchange. The ledger is the register in which a signed
// contract's acceptances and payments are entered.

// SignedContract is a contract as recorded in the purchase case that led to it. Money is in fen.
type SignedContract struct {
	Number       string // the number on the contract; empty: the case does not know it
	Title        string
	Item         string // 采购品目
	Communities  []string
	Channel      rules.Channel
	Provider     string
	ProviderCode string             // its unified social credit code; empty: the case does not know it
	Members      []ConsortiumMember // the members of a consortium, the lead first
	Others       map[string]string  // the names of the other bidders, by their codes
	Budget       int64
	BudgetLine   string
	// The date on the contract lies between Earliest and Signed. Both are the same where the case has asked for it.
	Earliest, Signed calendar.Date
	Term             rules.Term
	Parts            []ContractPart
	PayWithin        int   // days from an acceptance; 0: the case does not know them
	Bond             int64 // 履约保证金; 0: the case knows of none
	Registers        bool  // the signing registers it in the ledger
}

// ContractPart is a part of the service that is accepted and paid by itself.
type ContractPart struct {
	Name    string        // empty: it is named by its place
	Due     calendar.Date // the last day of its service
	Fen     int64
	Advance bool  // paid by then without an acceptance
	SetOff  int64 // the share of the advance that Fen leaves out
	// What is delivered, and by which standard it is accepted. Without What, the contract's item stands for it.
	What, Standard string
}

// TerminationStage is the amendment that records in a case that its contract was ended early.
const TerminationStage = "termination"

// Payment is a kind of payment under a grant.
type Payment int

// The kinds of payment.
const (
	AfterAcceptance Payment = iota
	AfterSettlement
	SurplusBack
)

// Settlement is what the contract ledger has to say about a stage that depends on it, such as why the stage cannot be
// completed yet.
type Settlement struct {
	// Lacks says why the stage cannot be answered yet, and is nil if it can. First names what must be done in the
	// contract before, if that has a name.
	Lacks *procedure.Error
	First string
	// Says is the text that the case's event log copies from the ledger: 2027年6月2日支付 456,000.00 元，凭证 P-1。
	Says string
	// Covers are the keys of the changes or restatements that Says describes. They are stored with the answer.
	Covers []string
	// Answer is the answer that follows from the ledger. Lacks does not block it. If it is empty,
	// any answer may be given.
	Answer procedure.Answer
	// Closes is true if the ledger entry that completed the stage gives that answer automatically, so that nobody has
	// to confirm it.
	Closes bool
	// Accepts is true if an acceptance completes the stage. Otherwise an entry about money does.
	Accepts bool
	// DoneOn is the day of the acceptance or payment that completes the stage, or zero.
	DoneOn calendar.Date

	AwaitsHead bool // only the head can take the step First, and other holders wait for him
}

// CaseEntry is an entry of the ledger that is made by answering a task of the contract's case.
type CaseEntry struct {
	// the name of the milestone that the answer accepts; empty: the answer settles a grant
	Milestone string
	Spent     int64                 // the expenses that a settlement recognises
	Answer    *procedure.TaskAnswer // nil: it has not been given, or was taken back
}

// Opinion is what a community has said about a service.
type Opinion struct {
	Text    string // 槐荫社区：不满意，送餐常常晚到
	Objects bool
	Public  string // what a notice prints: Text, or only the rating if the note was written for the buyer alone
}

// ListUnheard returns the opinions that were given after the acceptances of the milestones had been entered.
func ListUnheard(opinions []Opinion, milestones []BookedMilestone) []Opinion {
	return slices.DeleteFunc(slices.Clone(opinions), func(o Opinion) bool {
		return slices.ContainsFunc(milestones, func(m BookedMilestone) bool { return slices.Contains(m.Said, o.Text) })
	})
}

// NeedsSecondLook reports whether the buyer must answer the acceptance task by hand, because a community gave
// its opinion after the milestones were accepted. Only an objection counts, except that with
// EarlyEntriesByHand any opinion does.
func NeedsSecondLook(v Versioned, opinions []Opinion, milestones []BookedMilestone) bool {
	return slices.ContainsFunc(ListUnheard(opinions, milestones), func(o Opinion) bool {
		return o.Objects || v.Has(EarlyEntriesByHand)
	})
}

// DescribeAcceptances returns when and by whom the milestones were accepted, since the system may record that later.
// It is empty with EarlyEntriesByHand.
func DescribeAcceptances(v Versioned, milestones []BookedMilestone) (text string) {
	if v.Has(EarlyEntriesByHand) {
		return ""
	}
	for _, m := range milestones {
		if len(m.Group) > 0 {
			text += "“" + m.Name + "”已于" + m.Day.Long() + "验收，验收组：" + strings.Join(m.Group, "、") + "。"
		}
	}
	return text
}

// CountUsers returns how many users took part in the largest of the milestones' acceptances, and how many of them were
// satisfied. A sum could count the same people twice.
func CountUsers(milestones []BookedMilestone) (asked, satisfied int64) {
	for _, m := range milestones {
		if m.Asked > asked {
			asked, satisfied = m.Asked, m.Satisfied
		}
	}
	return asked, satisfied
}

// IsRating reports whether an answer rates a service. That of an added signer or a helper does not.
func IsRating(a procedure.Answer) bool {
	return a == procedure.Satisfied || a == procedure.Fair || a == procedure.Dissatisfied
}

// OpinionOf returns a community's answer as an Opinion. isQuoted says that its task has announced its publication.
func OpinionOf(a procedure.TaskAnswer, isQuoted bool) Opinion {
	rating := a.Holder.UnitName + "：" + a.Label
	text := rating
	if note := strings.Join(strings.Fields(a.Note), " "); note != "" {
		text += "，" + note
	}
	o := Opinion{Text: text, Objects: a.Answer == procedure.Dissatisfied, Public: rating}
	if isQuoted {
		o.Public = text
	}
	return o
}

// Apportion divides a sum in proportion to some amounts. The last amount that is not 0 takes the remainder.
func Apportion(sum int64, amounts []int64) []int64 {
	var total int64
	for _, fen := range amounts {
		total += fen
	}
	shares := make([]int64, len(amounts))
	for i, fen := range amounts {
		if sum > 0 && total > 0 {
			product := new(big.Int).Mul(big.NewInt(sum), big.NewInt(fen))
			shares[i] = product.Quo(product, big.NewInt(total)).Int64()
		}
		sum, total = sum-shares[i], total-fen
	}
	return shares
}

// BlockStage returns a Settlement that blocks a stage with a Conflict error. first names what the user must do first,
// and may be empty.
func BlockStage(first, code, format string, args ...any) *Settlement {
	return &Settlement{Lacks: procedure.Errorf(procedure.Conflict, code, format, args...), First: first}
}

// DoubtPayee returns the doubt about a payment to somebody other than the provider and its firms, or to an
// account without a name.
func DoubtPayee(code, payee, account, provider string, firms ...string) (found procedure.Findings) {
	isPayee := func(firm string) bool { return identity.SameName(firm, payee) }
	if strings.TrimSpace(payee) == "" && strings.TrimSpace(account) != "" {
		found.Doubt(code, "payee", "已填写收款账号但未填写收款单位，请核对该账号是否属于%s", provider)
	}
	if strings.TrimSpace(payee) != "" && !slices.ContainsFunc(firms, isPayee) {
		found.Doubt(code, "payee", "收款单位为%s，供应商为%s，请核对是否有垫付、委托收款或更名的凭据",
			payee, provider)
	}
	return found
}
