package small

import (
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Form is the application, with what the later stages add.
type Form = purchasing.SmallForm

// Facts holds what the workflow decides on: no names.
type Facts struct {
	Version     procedure.StepsVersion `json:"version,omitempty"` // see Form.Version
	Title       string                 `json:"title"`
	Host        string                 `json:"host"` // the street, as its notices are signed
	Communities []string               `json:"communities,omitempty"`
	// Tier is that of Fen when the form was last written: of the amount applied for or, after an
	// acceptance, of the final sum.
	Tier       Tier                  `json:"tier"`
	Fen        int64                 `json:"fen"`
	LastDay    calendar.Date         `json:"last_day"`
	AcceptedOn calendar.Date         `json:"accepted_on,omitzero"`
	PayBy      calendar.Date         `json:"pay_by,omitzero"`
	PayStep    purchasing.SettleStep `json:"pay_step,omitempty"`
	Overrun    bool                  `json:"overrun,omitempty"` // the final sum is above the approved one

	// Requested is the tier of the amount applied for, and OverrunTier the number of the tier of an overrun, or 0. A
	// correction that changes either sends the case back.
	Requested   Tier `json:"requested,omitzero"`
	OverrunTier int  `json:"overrun_tier,omitempty"`
}

// Parse decodes a form strictly.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

func deliveryPeriodOf(f Form) rules.Term {
	return rules.Term{From: f.From.String(), Until: f.LastDay().String()}
}
