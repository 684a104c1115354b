package gate

// The gates of a purchase's signing and remedies.
const (
	SigningIsDatedFromResult ID = "a signing is dated from the result"             // next
	RenewalTakesItsTrueDay   ID = "a renewal is dated before its funding"          // next
	BuyerIsToldOfUpholding   ID = "the buyer is told that it can end the contract" // next
)
