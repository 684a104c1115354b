package purchases

import "time"

// FinalRound is one call for the final prices (最后报价), which the qualified bidders submit under seal after
// negotiating with the committee.
type FinalRound struct {
	From    time.Time
	Until   time.Time // a price that comes at this moment is late
	Changed time.Time // the buyer last announced it
	Note    string    // what the buyer tells the bidders
	// Ended: the evaluation is over, or the purchase has gone on without it.
	Ended   bool
	Bidders []FinalBidder
}

// FinalBidder is a qualified bidder.
type FinalBidder struct {
	Name, Code string
	// PaperFen is the final price that the buyer entered from paper before the round closed; 0: none.
	PaperFen int64
}

// FinalPrice is what a bidder has submitted online in a closed round of final prices.
type FinalPrice struct {
	Name, Code  string
	Round       int   // the round's number, from 1
	Fen         int64 // 0: the bidder has left
	At          time.Time
	Fingerprint string
}
