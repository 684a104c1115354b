package flow

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file defines the form fields that the server computes from other fields, such as a total or an age.

// Computed says how the server finds the value of a field. It reads fields that stand earlier in the form. The value is
// empty if one of them is, except in a sum, a count and bands.
type Computed struct {
	Op       Op       `json:"op" enum:"sum,count,difference,product,quotient,age,after,days,bands,cases" doc:"the operation. Results are rounded down to the field's last place"`
	Of       []string `json:"of,omitempty" doc:"the fields that it reads; with cases: an identity number, then choices that must be the same too"`
	Column   string   `json:"column,omitempty" doc:"the column of the rows that a sum adds up"`
	Period   *Period  `json:"period,omitempty" doc:"the period that after adds, or within which the cases that cases counts were filed"`
	SameYear bool     `json:"same_year,omitempty" doc:"whether cases counts only those filed in the same calendar year"`
	AtMost   int64    `json:"at_most,omitempty" doc:"the cap on a sum of fields, a difference, a product or a quotient: a higher result counts as this; money in fen"`
	Bands    []Band   `json:"bands,omitempty" doc:"the first whose tests hold gives the value"`
}

// Op is a way to compute a value. Results are rounded down, so a value that is below a figure stays below it.
type Op string

// The ways to compute a value.
const (
	OpSum        Op = "sum"        // the sum of fields, or of a column
	OpCount      Op = "count"      // the number of rows, or of the ticked choices
	OpDifference Op = "difference" // never below 0
	OpProduct    Op = "product"    // the product of two fields
	OpQuotient   Op = "quotient"   // the quotient of two fields
	// in whole years on the day of filing or of an update, from a date or an identity number
	OpAge   Op = "age"
	OpAfter Op = "after" // the day a period after another
	OpDays  Op = "days"  // the days from one day to another, both included
	OpBands Op = "bands" // a constant, by conditions
	OpCases Op = "cases" // the number of the same person's other open, completed or paid cases
)

// Band is a constant that applies under some conditions.
type Band struct {
	When  []Test `json:"when,omitempty" doc:"the conditions under which the band applies; absent: always"`
	Value int64  `json:"value" doc:"the band's constant; money in fen"`
}

// maxAge is the highest age that a form can have.
const maxAge = 150

// Op returns the operation that computes a field, or "" if a user fills it in.
func (f Field) Op() Op {
	if f.Computed == nil {
		return ""
	}
	return f.Computed.Op
}

// ForStaff reports whether f counts a person's other cases. Residents must never see such a count: it
// reveals who has applied.
func (f Field) ForStaff() bool { return f.Op() == OpCases }

// IsCapped reports whether f is computed and has a cap.
func (f Field) IsCapped() bool { return f.Computed != nil && f.Computed.AtMost != 0 }

// BandTests returns the conditions of all bands of a computed field.
func (f Field) BandTests() (all []Test) {
	if f.Computed != nil {
		all = slicex.FlatMap(f.Computed.Bands, func(b Band) []Test { return b.When })
	}
	return all
}

// Sources names the fields from which a field is computed.
func (f Field) Sources() []string {
	if f.Computed == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Concat(f.Computed.Of, NamesIn(f.BandTests()...)), func(name string) bool {
		return name == FiledOn
	})
}

func (d *Definition) computedFields() []string {
	return slicex.FilterMap(d.Form, func(f Field) (string, bool) { return f.Name, f.Computed != nil })
}

// isComputedFromFiling reports whether a computed field depends on a filed one, so that a correction can change it.
func (d *Definition) isComputedFromFiling(name string) bool {
	if f := d.Field(name); f == nil || f.Computed == nil {
		return false
	}
	following := map[string]bool{}
	for _, f := range d.Form {
		following[f.Name] = f.At == "" ||
			slices.ContainsFunc(f.Sources(), func(source string) bool { return following[source] })
	}
	return following[name]
}

// isCorrectableAt reports whether a correction (补正) can change the value that the named field had at the named line.
// That holds for a field of the filing, and for one that is computed from the filing no later than that line.
func (d *Definition) isCorrectableAt(name, line string) bool {
	return d.IsFiledField(name) || (d.isComputedFromFiling(name) && !d.IsLater(d.Field(name).At, line))
}

// IsComputedAt reports whether a stage computes a field anew; the empty stage is the filing.
func (d *Definition) IsComputedAt(f Field, stage string) bool {
	s := d.Stage(stage)
	follows := s != nil &&
		((s.Corrects && d.isComputedFromFiling(f.Name)) || (!d.keepsFiledCount(f) && d.IsUpdatedAt(f.Name, s)))
	return f.Computed != nil && (f.At == stage || (follows && !d.IsLater(f.At, stage)))
}

// keepsFiledCount reports whether f is a count of earlier cases that is not computed again after an update. Since
// format 7, such a count keeps the value that it had in the application.
func (d *Definition) keepsFiledCount(f Field) bool { return f.Op() == OpCases && d.Format >= format7 }

// countsChoices reports whether f is the number of ticked choices of another field.
func (d *Definition) countsChoices(f Field) bool {
	return f.Op() == OpCount && len(f.Computed.Of) > 0 &&
		cmp.Or(d.Field(f.Computed.Of[0]), &Field{}).Type == procedure.FieldChoices
}

// CountDays returns the number of days from the day number first to last, both included. It is below 1 if
// last is the earlier.
func CountDays(first, last int64) int64 { return last - first + 1 }

// decimals returns how many of the last digits of the field's stored integer are decimal places: 2 for money, and
// otherwise f.Places.
func (f Field) decimals() int {
	if f.Type == procedure.FieldMoney {
		return 2
	}
	return f.Places
}

// overflow stands for a result above every limit.
const overflow = math.MaxInt64 / 4

// mulDiv returns a·b/c rounded down, and whether no remainder was dropped. No argument may be negative. A result that
// is too large, or c == 0, gives the constant overflow, and exact then means nothing.
func mulDiv(a, b, c int64) (n int64, exact bool) {
	high, low := bits.Mul64(uint64(a), uint64(b)) //nolint:gosec // no value is negative
	if high >= uint64(c) {                        //nolint:gosec // as above
		return overflow, true
	}
	quotient, rest := bits.Div64(high, low, uint64(c)) //nolint:gosec // as above
	return int64(min(quotient, overflow)), rest == 0   //nolint:gosec // it is at most overflow
}

// CapResult returns the result n of an operation, or AtMost if that is set and lower.
func (c *Computed) CapResult(n int64) int64 { return min(n, cmp.Or(c.AtMost, n)) }

// ArithmeticFunc returns the function that computes f from its operands: a sum, a difference (never below 0), a product
// or a quotient. exact is false if the result was rounded down. A divisor must not be 0.
func (d *Definition) ArithmeticFunc(f Field) func(of []int64) (n int64, exact bool) {
	switch f.Op() {
	case OpSum:
		return func(of []int64) (sum int64, exact bool) {
			for _, n := range of {
				sum += n
			}
			return sum, true
		}
	case OpDifference:
		return func(of []int64) (int64, bool) { return max(of[0]-of[1], 0), true }
	}

	a, b := d.Field(f.Computed.Of[0]).decimals(), d.Field(f.Computed.Of[1]).decimals()
	shift := f.decimals() - a - b
	if f.Op() == OpQuotient {
		shift = f.decimals() - a + b
	}

	up, down := int64(math.Pow10(max(shift, 0))), int64(math.Pow10(max(-shift, 0)))
	if f.Op() == OpQuotient {
		return func(of []int64) (int64, bool) { return mulDiv(of[0], up, of[1]*down) }
	}
	return func(of []int64) (int64, bool) { return mulDiv(of[0], of[1]*up, down) }
}

// AgeOn returns the full years from born to on, or -1 before the birth. In common years a birthday on 29 February
// falls on the 28th.
func AgeOn(born, on calendar.Date) int64 {
	years := on.Year - born.Year
	if on.Before(born.AddMonths(12 * years)) {
		years--
	}
	return int64(max(years, -1))
}

// ToGap converts the period to a Gap of the same length, which can be added to a date without a calendar.
func (p Period) ToGap() Gap { return Gap{N: p.N, Unit: p.Unit} }

// MatchingBand returns the index of the first band whose tests hold, or -1.
func (c *Computed) MatchingBand(values Values) int {
	return slices.IndexFunc(c.Bands, func(b Band) bool { return values.Hold(b.When) })
}

// WithSources returns names plus the fields from which they are computed, directly or indirectly.
func (d *Definition) WithSources(names []string) []string {
	for _, f := range slices.Backward(d.Form) {
		if slices.Contains(names, f.Name) {
			names = slices.Concat(names, f.Sources())
		}
	}
	return names
}
