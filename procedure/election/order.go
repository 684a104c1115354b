package election

// OrderFigure is the figure of the rule pack that says what becomes of the nomination while the Party organisation, which by custom elects
// first, has not done so.
const OrderFigure = "party_first"

// The values of OrderFigure. A nomination that waits does so until its last day at most: the days of the law go before a custom.
const (
	OrderReminds int64 = iota
	OrderWaits
	AnyOrder
)
