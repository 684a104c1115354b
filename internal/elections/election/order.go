package election

// OrderFigure is the key of a district's setting. By custom, the community's Communist Party organisation holds its
// own election first, and the setting says whether the nomination of candidates waits for that election.
const OrderFigure = "party_first"

// The values of OrderFigure. A nomination waits only until its own last day, because legal deadlines take precedence
// over a custom.
const (
	OrderReminds int64 = iota
	OrderWaits
	AnyOrder
)
