package contracts

// Account is an account of the double-entry ledger. Every posting debits one account and credits another, so the
// balances always sum to zero.
type Account string

// The accounts. The first of each pair is never below zero, except Funds after money was already paid beyond the
// budget.
const (
	Funds   Account = "funds"   // the available budget
	Granted Account = "granted" // minus the budget that was granted
	Open    Account = "open"    // contracted work that is not accepted yet
	Owed    Account = "owed"    // accepted work that is not paid yet
	Claim   Account = "claim"   // minus what is still to be accepted or paid
	Paid    Account = "paid"    // what has been paid
	Held    Account = "held"    // deposits that the buyer holds
	Given   Account = "given"   // minus the deposits that the provider has given and not got back
	Forfeit Account = "forfeit" // deposits that were kept after a breach
)

var accountTitles = map[Account]string{
	Funds:   "可用预算",
	Granted: "财政安排",
	Open:    "合同未验收",
	Owed:    "已验收待付",
	Claim:   "合同义务",
	Paid:    "已支付",
	Held:    "代管保证金",
	Given:   "承接单位交存",
	Forfeit: "违约扣留",
}

// Title returns the account in Chinese.
func (a Account) Title() string { return accountTitles[a] }

// Posting is money that one entry moves from an account to another.
type Posting struct {
	Seq  int     `json:"seq"`
	From Account `json:"from"`
	To   Account `json:"to"`
	Fen  int64   `json:"fen"`
}

// post moves money between two accounts. An amount of 0 makes no posting.
func (b *Book) post(seq int, from, to Account, fen int64) {
	if fen == 0 {
		return
	}
	b.Postings = append(b.Postings, Posting{Seq: seq, From: from, To: to, Fen: fen})
	b.Balances[from] -= fen
	b.Balances[to] += fen
}
