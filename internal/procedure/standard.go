package procedure

import (
	"encoding/json"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// The "standard" of a welfare benefit is its set of rates. This file describes what new rates do to a running case:
// which amounts change, and which past payments were too low or too high (arrears).

// StandardStep is the title of the step at which a post confirms the new standard of a benefit.
const StandardStep = "确认新标准"

// Standard is what the new standard of a benefit does to one case. It comes with a migration, whose event
// carries the new form.
type Standard struct {
	From       calendar.Date  `json:"from"`
	Approver   Actor          `json:"approver"`
	ApprovedAt time.Time      `json:"approved_at"`
	Changes    []AmountChange `json:"changes,omitempty"`
	Arrears    []Arrear       `json:"arrears,omitempty"`
	// Replaced has the former formula of each field with new rates: null for one that was typed into each case.
	Replaced map[string]json.RawMessage `json:"replaced,omitempty"`
}

// Formulas are those of a definition's form.
type Formulas interface {
	// Recompute returns a stored form in which an amount is computed anew, by the rates from before some standards.
	// These are the latest that the case has adopted, oldest first.
	Recompute(form json.RawMessage, amount string, undone []Standard) json.RawMessage
}

// AmountChange is an amount under the old and the new standard, in fen.
type AmountChange struct {
	Field string `json:"field"`
	Title string `json:"title"`
	Was   int64  `json:"was"`
	Is    int64  `json:"is"`
}

// Arrear is a payment that was made by the old standard when the new one already applied.
type Arrear struct {
	AmountChange
	// Payment is the event that has recorded it. It is 0 if the definition records no payments: the arrear then stands
	// for each one since Day.
	Payment int64         `json:"payment,omitempty"`
	Day     calendar.Date `json:"day"`
	// without Payment: the first day that it no longer covers, if there is one
	Until calendar.Date `json:"until,omitzero"`
	Payer Holder        `json:"payer"`
}

// IsOfSamePayment reports whether two arrears of a case concern the same amount of the same payment.
func (a Arrear) IsOfSamePayment(o Arrear) bool {
	hasSameDay := a.Payment != 0 || a.Day == o.Day // the day of a recorded payment may be corrected
	return a.Payment == o.Payment && hasSameDay && a.Until == o.Until && a.Field == o.Field
}

// Describe says which payment was too low or too high, and by how much.
func (a Arrear) Describe() string {
	payment := WithoutWeekdays(a.Day.Long()) + "发放的"
	if a.Payment == 0 {
		payment = WithoutWeekdays(a.Day.Long()) + "起已按原标准发放的，每期"
	}
	if !a.Until.IsZero() {
		payment = WithoutWeekdays(a.Day.Long()) + "至" + WithoutWeekdays(a.Until.AddDays(-1).Long()) +
			"发放的，每期另"
	}
	if a.Is < a.Was {
		return payment + "多发 " + rules.Yuan(a.Was-a.Is) + " 元"
	}
	return payment + "应补发 " + rules.Yuan(a.Is-a.Was) + " 元"
}

// DescribeChanges gives the old and the new figure of each amount.
func DescribeChanges(changes []AmountChange) string {
	if len(changes) == 0 {
		return "本件当前金额不变"
	}
	return strings.Join(slicex.Map(changes, func(c AmountChange) string {
		return c.Title + "由 " + rules.Yuan(c.Was) + " 元调整为 " + rules.Yuan(c.Is) + " 元"
	}), "，")
}

// Describe says from which day the standard applies, and what it changes.
func (s Standard) Describe() string {
	return "自" + WithoutWeekdays(s.From.Long()) + "起执行新标准，" + DescribeChanges(s.Changes) + "。"
}

// AsStandard returns the new standard that e brings, or nil.
func (e Event) AsStandard() *Standard {
	var p Migrated
	if e.Type != CaseMigrated || json.Unmarshal(e.Data, &p) != nil {
		return nil
	}
	return p.Standard
}
