package purchasing

import "context"

// Divider is a Tenderer whose cases can be divided into lots (采购包), each of which is a case of its own.
type Divider interface {
	// Lots returns the lots of a case in their order; none if it is not divided.
	Lots(ctx context.Context, number string) ([]Lot, error)
}

// Lot is one lot, as far as notices have made it public. Money is in fen.
type Lot struct {
	No      int    `json:"no"`
	Title   string `json:"title"`
	Need    string `json:"need"`
	Budget  int64  `json:"budget"`
	Ceiling int64  `json:"ceiling,omitempty"`
	Case    string `json:"case,omitempty" doc:"the number of its own case, once the notice is published"`
	Winner  string `json:"winner,omitempty" doc:"once the result is announced"`
	Price   int64  `json:"price,omitempty"`
	// Terminated tells that its contract was ended early.
	Terminated bool `json:"-"`
}
