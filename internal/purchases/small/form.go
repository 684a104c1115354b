package small

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// Form holds what users enter for a small purchase, at the filing and at the later stages.
type Form = purchases.SmallForm

// Facts holds the values of the form that the workflow needs for its decisions. It contains no personal names.
type Facts struct {
	Version     procedure.StepsVersion `json:"version,omitempty"` // see Form.Version
	Title       string                 `json:"title"`
	Host        string                 `json:"host"` // the street, as its notices are signed
	Communities []string               `json:"communities,omitempty"`
	// Tier is the tier of Fen when the form was last written. Fen is the amount applied for or, after an acceptance,
	// the final sum.
	Tier       Tier                 `json:"tier"`
	Fen        int64                `json:"fen"`
	LastDay    calendar.Date        `json:"last_day"`
	AcceptedOn calendar.Date        `json:"accepted_on,omitzero"`
	PayBy      calendar.Date        `json:"pay_by,omitzero"`
	PayStep    purchases.SettleStep `json:"pay_step,omitempty"`
	Overrun    bool                 `json:"overrun,omitempty"` // the final sum is above the approved one
	Begun      bool                 `json:"begun,omitempty"`   // the purchase began before it was filed

	// Requested is the tier of the amount applied for. OverrunTier is the number of the tier of a final sum above the
	// approved one, or 0. A correction that changes either sends the case back.
	Requested   Tier `json:"requested,omitzero"`
	OverrunTier int  `json:"overrun_tier,omitempty"`
}

// Parse decodes a form strictly.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

func deliveryPeriodOf(f Form) rules.Term {
	return rules.Term{From: f.From.String(), Until: f.LastDay().String()}
}
