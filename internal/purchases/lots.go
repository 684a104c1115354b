package purchases

// Lot is a separately awarded part of a purchase (采购包), with the values that notices have made public. Money is in
// fen, a hundredth of a yuan.
type Lot struct {
	No      int    `json:"no"`
	Title   string `json:"title"`
	Need    string `json:"need"`
	Budget  int64  `json:"budget"`
	Ceiling int64  `json:"ceiling,omitempty"`
	Case    string `json:"case,omitempty" doc:"the number of its own case, once the notice is published"`
	Winner  string `json:"winner,omitempty" doc:"the winning supplier, once the result is announced"`
	Price   int64  `json:"price,omitempty"`
	// Terminated reports that its contract was ended early.
	Terminated bool `json:"-"`
}
