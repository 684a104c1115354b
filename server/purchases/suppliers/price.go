package suppliers

import (
	"net/url"

	"gongzhi/rules"
)

// A supplier sees a typed price again, in digits and in words, and confirms it before the offer is stored. This file
// builds that confirmation. Amounts are in fen (0.01 yuan).

// priceView is a sum as it is shown back to the supplier who typed it.
type priceView struct {
	Yuan, Words string
	// Above names the limit that the sum exceeds; empty: none.
	Above string
}

// viewSum formats an amount in yuan, in digits and in Chinese capital numerals.
func viewSum(fen int64) priceView {
	return priceView{Yuan: rules.Yuan(fen), Words: rules.CapitalYuan(fen)}
}

// viewPrice formats a price, and names the tender's ceiling or budget if the price exceeds it.
func (t tenderView) viewPrice(fen int64) priceView {
	v := viewSum(fen)
	switch {
	case t.Call != nil:
	case t.Tender.Ceiling > 0 && fen > t.Tender.Ceiling:
		v.Above = "最高限价 " + rules.Yuan(t.Tender.Ceiling) + " 元"
	case fen > t.Tender.Budget:
		v.Above = "预算 " + rules.Yuan(t.Tender.Budget) + " 元"
	}
	return v
}

// confirmation is what a supplier reads before an offer or a final price is sealed.
type confirmation struct {
	Price priceView
	// Readings are the sums that an ambiguous entry may mean. With them, Price is empty.
	Readings []priceView
	Offer    *offerView
	// Before is the first price, beside a final one.
	Before *priceView
	Higher bool
	// Fields are the typed fields other than the price. The page posts them again.
	Fields url.Values
}

// newConfirmation starts the confirmation of a typed form: it copies all fields but the price, and lists what an
// ambiguous price may mean.
func newConfirmation(typed url.Values) *confirmation {
	c := &confirmation{Fields: url.Values{}}
	for name, values := range typed {
		if name != "price" {
			c.Fields[name] = values
		}
	}
	if _, err := rules.ReadYuan(typed.Get("price")); err != nil {
		for _, fen := range rules.YuanReadings(typed.Get("price")) {
			c.Readings = append(c.Readings, viewSum(fen))
		}
	}
	return c
}

// CeilingYuan returns the highest price that the buyer accepts (最高限价) in yuan, or "" if there is none.
func (t tenderView) CeilingYuan() string {
	if t.Tender.Ceiling == 0 {
		return ""
	}
	return rules.Yuan(t.Tender.Ceiling)
}
