package purchases

import (
	"slices"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// Standings is the table that shows each bidder's status, scores and rank in the evaluation of the offers. Points are
// computed exactly and rounded once, to two decimals.
type Standings struct {
	Scored    bool        `json:"scored"`    // false: the lowest price wins, and nobody has points
	Weight    int64       `json:"weight"`    // the weight of the price among 100 points
	Deduction int64       `json:"deduction"` // percent off the price of small firms
	Criteria  []Criterion `json:"criteria"`  // empty: only the sums of the members' marks are recorded
	Experts   []string    `json:"experts"`   // the members of the committee
	Failed    bool        `json:"failed"`    // too few offers are valid, and nobody is ranked
	Informal  bool        `json:"informal"`  // below the purchase limit: no signs of collusion are looked for
	Bidders   []Standing  `json:"bidders"`   // the bidders, in the order of the opening
}

// BidStatus is how far a bidder has come.
type BidStatus string

// The statuses of a bidder.
const (
	BidValid       BidStatus = "valid"
	BidUnqualified BidStatus = "unqualified" // it failed the qualification review
	BidInvalid     BidStatus = "invalid"     // the committee struck its offer out
	BidLeft        BidStatus = "left"        // it qualified and made no final offer
)

// Title returns the status in Chinese.
func (s BidStatus) Title() string {
	return map[BidStatus]string{
		BidValid:       "有效",
		BidUnqualified: "未通过资格审查",
		BidInvalid:     "响应无效",
		BidLeft:        "已退出",
	}[s]
}

// Standing is one bidder's row. A text is empty, and a number 0, where it is not known or does not apply.
type Standing struct {
	// its name in rankings and sheets: with the credit code if it has a namesake
	Label   string             `json:"label"`
	Name    string             `json:"name"`
	Code    string             `json:"code"`
	Members []ConsortiumMember `json:"members,omitempty"`
	Status  BidStatus          `json:"status"`
	Why     string             `json:"why"` // why it is not valid
	Low     string             `json:"low"` // why its price must be explained as abnormally low
	Small   bool               `json:"small"`
	// a consortium whose small firms earn it the deduction for consortia
	Mixed bool `json:"mixed,omitempty"`
	// NonEnterprise is what its credit code says that it is, such as 社会组织, if that is no enterprise.
	NonEnterprise string `json:"non_enterprise,omitempty"`

	FirstPrice int64 `json:"first_price"` // fen
	FinalPrice int64 `json:"final_price"` // fen
	// fen: the final price as the supplier submitted it, while the report is typed
	OnRecord  int64  `json:"on_record"`
	Evaluated string `json:"evaluated"` // the final price after the deduction, in yuan

	PriceScore string        `json:"price_score"`
	Sheets     []MemberMarks `json:"sheets"`          // the sheets, in the order of Experts
	Means      []string      `json:"means,omitempty"` // the means of the members' marks, in the order of Criteria
	OtherScore string        `json:"other_score"`     // the mean of the members' totals
	Total      string        `json:"total"`
	Rank       int           `json:"rank"`
	Tied       bool          `json:"tied"` // its score and price equal another's
}

// MemberMarks is what one member has given one bidder.
type MemberMarks struct {
	Expert string   `json:"expert"`
	Marks  []string `json:"marks"` // the marks, in the order of Criteria; empty: the sheet is missing or wrong
	Total  string   `json:"total"`
	Online bool     `json:"online"` // the member entered it through a link; otherwise it was typed from paper
}

// Ranked returns the bidders that have a rank, the best first.
func (s Standings) Ranked() []Standing {
	ranked := slices.DeleteFunc(slices.Clone(s.Bidders), func(b Standing) bool { return b.Rank == 0 })
	slices.SortStableFunc(ranked, func(a, b Standing) int { return a.Rank - b.Rank })
	return ranked
}

// RowOf returns the row of a firm, or else that of its consortium.
func (s Standings) RowOf(firm identity.Firm) (Standing, bool) {
	firms := slicex.Map(s.Bidders, func(b Standing) identity.Firm { return identity.Firm{Name: b.Name, Code: b.Code} })
	if at := firm.Find(firms); len(at) == 1 {
		return s.Bidders[at[0]], true
	}
	return slicex.Find(s.Bidders, func(b Standing) bool {
		return slices.ContainsFunc(b.Members, func(m ConsortiumMember) bool { return firm.Same(MemberFirm(m)) })
	})
}
