package purchases

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Reads is the stored data that the procedures of purchases and grants can read.
type Reads interface {
	procedure.Reads
	Books
	Offers
}

// Books reads the contract ledger (合同台账), the register of signed contracts with their acceptances and payments.
type Books interface {
	// ContractBook returns the ledger state of the contract that a case has led to, or nil if none is registered.
	ContractBook(ctx context.Context, number string) (*ContractBook, error)
	// WithContracts adds to the purchases that a unit has made in cases those that only its contracts show.
	WithContracts(ctx context.Context, unit string, cases []rules.Bought) ([]rules.Bought, error)
	// ContractWithVoucher returns the number of the unit's contract in which a payment of that year has the
	// voucher; empty: none has.
	ContractWithVoucher(ctx context.Context, unit, voucher string, year int) (string, error)
}

// Offers reads what suppliers have submitted for a purchase, and when its notices have reached them.
type Offers interface {
	// OpenedOffers returns the offers of a tender's last round in order of arrival; none until they are opened.
	OpenedOffers(ctx context.Context, number string, t Tender) ([]OpenedOffer, error)
	// FinalPrices returns what was submitted in the closed rounds of final prices of a tender's last round, and whether
	// one is still sealed.
	FinalPrices(ctx context.Context, number string, t Tender) (prices []FinalPrice, sealed bool, err error)
	// UnregisteredLetters returns the letters of suppliers about a purchase that have not become cases,
	// the oldest first.
	UnregisteredLetters(ctx context.Context, number string) ([]Letter, error)
	// PlacedDays returns the days on which a case's notices appeared in the designated medium, by the notice's id.
	PlacedDays(ctx context.Context, number string) (map[string]calendar.Date, error)
}

// OpenedOffer is the summary of an offer that is read out at the opening.
type OpenedOffer struct {
	Name    string // the supplier's name
	Code    string // its 统一社会信用代码
	Contact string // the person who acts for it
	Fen     int64
	Project string // the title of the proposed project in a call for grants; otherwise empty
	// Members are the firms of a consortium, the supplier first; none: it bids alone.
	Members []ConsortiumMember
	// Withheld: too few offers have come to open any (TenderRound.Least), so only the bidder is known.
	Withheld bool
}
