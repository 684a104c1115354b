package election

// OrderFigure is the key of the figure that says whether the nomination waits for the Party's election, which by
// custom comes first.
const OrderFigure = "party_first"

// The values of OrderFigure. A nomination that waits does so until its last day at most: the days of the
// law go before a custom.
const (
	OrderReminds int64 = iota
	OrderWaits
	AnyOrder
)
