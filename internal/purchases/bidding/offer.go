package bidding

import (
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// Round is one bidding round of a purchase. A purchase that starts again has a new one.
type Round struct {
	Case string
	No   int // its number, from 1
	// Final numbers a round of final prices within it, from 1; 0 is the round of the offers themselves.
	Final int
	// Until is the deadline, at which offers are opened. An offer that arrives exactly then is late.
	Until time.Time
	// Least is how many offers the round must have for any to be opened.
	Least int
}

// Offer is a supplier's bid (响应文件). The price is in fen.
type Offer struct {
	Supplier Supplier `json:"supplier"`
	Price    int64    `json:"price"`
	Project  string   `json:"project,omitempty"` // the proposed project's name, in a call for projects
	Lines    []Line   `json:"lines,omitempty"`   // the proposed project's budget
	// Members are the firms of a consortium, the supplier first; none: it bids alone.
	Members []purchases.ConsortiumMember `json:"members,omitempty"`

	Statement string    `json:"statement"`
	Files     []File    `json:"files"`
	At        time.Time `json:"at"` // the time of arrival, by the database's clock
	// Fingerprint is the same as on the receipt.
	Fingerprint string `json:"-"`
	// Withheld: the round has too few offers, so this says only who has bid and when.
	Withheld bool `json:"-"`
}

// File is a file of an offer. Its content is encrypted in the blob store.
type File struct {
	Name string `json:"name"`
	Type string `json:"type"`
	Size int    `json:"size"`
	Key  string `json:"key"` // the blob key of the encrypted content
	// SHA256 is the digest of the plain content, by which a repeated file is recognised. Older offers lack it.
	SHA256 string `json:"sha256,omitempty"`
	// Agreement marks the agreement of a consortium (联合协议).
	Agreement bool `json:"agreement,omitempty"`
}

// Receipt confirms that an offer arrived, and when. The buyer sees the same fingerprint at the opening.
type Receipt struct {
	At          time.Time
	Fingerprint string
	Files       int // how many the offer has
	// Offer is what was sealed, for its own supplier. Safe.Receipts sets it; it is zero if the offer is damaged.
	Offer Offer
}

// maxStatement is the most characters in an offer's statement or a letter. Longer texts belong in a file.
const maxStatement = 5000

// CheckPrice refuses a price that is not a valid amount of money.
func CheckPrice(fen int64) error {
	if err := rules.CheckMoney("报价", fen); err != nil {
		return procedure.Errorf(procedure.Invalid, CodePrice, "%s。", strings.TrimSuffix(err.Error(), "。"))
	}
	return nil
}

// Bidder returns the name of the supplier, or of its consortium with all members.
func (o Offer) Bidder() string { return purchases.BidderName(o.Supplier.Name, o.Members) }

// Check validates the price and the statement. It refuses an offer that has neither a statement nor a file.
func (o Offer) Check() error {
	if err := CheckPrice(o.Price); err != nil {
		return err
	}
	if n := utf8.RuneCountInString(o.Statement); n == 0 && len(o.Files) == 0 {
		return procedure.Errorf(procedure.Invalid, CodeText, "请填写服务方案或上传文件。")
	} else if n > maxStatement || !utf8.ValidString(o.Statement) ||
		strings.ContainsFunc(o.Statement, isForbiddenControl) {
		return procedure.Errorf(procedure.Invalid, CodeText,
			"说明最多 %d 个字，不得包含特殊控制字符；超出的内容请以文件形式上传。", maxStatement)
	}
	return nil
}

// ReadYuan is rules.ReadYuan with this package's error code.
func ReadYuan(typed string) (int64, error) {
	fen, err := rules.ReadYuan(typed)
	if err != nil {
		return 0, procedure.Errorf(procedure.Invalid, CodePrice, "%s", procedure.FullStop(err.Error()))
	}
	return fen, nil
}
