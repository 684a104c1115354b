package contracts

// Account is an account of the double-entry ledger. Every posting debits one account and credits another, so the
// balances always sum to zero.
type Account string

// The accounts. The first of each pair is never below zero.
const (
	Funds   Account = "funds"   // 可用预算
	Granted Account = "granted" // 财政安排: minus what was granted
	Open    Account = "open"    // 合同未验收
	Owed    Account = "owed"    // 已验收待付
	Claim   Account = "claim"   // 合同义务: minus what is still to be accepted or paid
	Paid    Account = "paid"    // 已支付
	Held    Account = "held"    // 代管保证金
	Given   Account = "given"   // 承接单位交存: minus what it has given and not got back
	Forfeit Account = "forfeit" // 扣下的保证金: kept after a breach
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
