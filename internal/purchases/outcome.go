package purchases

// Outcome is what a bidder is told of its own offer. It says nothing of any other.
type Outcome struct {
	Verdict string // the verdict in Chinese: 成交, 未通过资格审查
	Why     string // why its offer did not count
	Won     bool   // an award to it stands
	// Price is in yuan. The scores are empty, and Rank is 0, where there are none.
	Price, PriceScore, OtherScore, Total string
	Rank                                 int
}

// The stages whose answers are sent to the supplier who wrote an inquiry (询问) or a challenge (质疑), in addition to
// LetterDismissal.
const (
	LetterReply  = "reply"  // a reply to a 询问
	LetterRuling = "answer" // a ruling on a 质疑
)
