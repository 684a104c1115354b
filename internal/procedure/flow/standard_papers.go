package flow

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// When new benefit rates (a new "standard") are applied to a running case, this file updates its register rows and
// writes the letter that tells the recipient the new amounts.

// standardLine takes the place of the step name in a letter about a new standard. No step can have this name.
const standardLine = "@standard"

// Entries returns the register entries that give the rows of a case the new values. They leave the rows'
// states as they are.
func (r Rerated) Entries(events []procedure.Event) (rows []procedure.Registered) {
	isChanged := func(c procedure.Column) bool { return slices.Contains(r.changed, c.Field) }
	for _, row := range procedure.EntriesInForce(events) {
		// a period's own row says what was paid then
		if row.Set != (procedure.Set{}) || !slices.ContainsFunc(row.Columns, isChanged) {
			continue
		}
		row.State = ""
		row.Replaces = 0
		row.EnteredAt = time.Time{}
		rows = slices.DeleteFunc(rows, func(earlier procedure.Registered) bool {
			return earlier.Register == row.Register
		})
		rows = append(rows, row)
	}
	return rows
}

// Letter returns the letter that tells the new amounts to whoever was last told the old ones, or nil. It replaces a
// letter about another standard from the same day.
func (s *NewStandard) Letter(
	r Rerated, applied procedure.Standard, signer string, events []procedure.Event,
) *procedure.IssuedLetter {
	d := s.next.Definition
	past := tracer{Comparison: procedure.Comparison{Was: events}}
	owed := slicex.Map(applied.Arrears, func(a procedure.Arrear) string { return a.Field })
	for _, told := range slices.Backward(past.lettersInForce()) {
		isQuoted := func(field string) bool { return told.Values[field] != "" }
		if !slices.ContainsFunc(slices.Concat(r.changed, owed), isQuoted) {
			continue
		}

		letter := procedure.IssuedLetter{
			Line:      standardLine,
			Subject:   applied.From.String(),
			Title:     d.Name + "标准调整告知书",
			To:        told.To,
			Text:      s.describeToBeneficiary(applied, events) + "无需重新申请。\n" + d.Appeal,
			Signed:    signer,
			Applicant: told.Applicant,
			Values:    map[string]string{},
		}

		for _, name := range VariablesIn(told.To) {
			letter.Values[name] = told.Values[name]
			if slices.Contains(told.Private, name) {
				letter.Private = append(letter.Private, name)
			}
		}

		return &letter
	}

	return nil
}

// RecordsPayments reports whether the benefit is paid at a stage, and not elsewhere.
func (s *NewStandard) RecordsPayments() bool {
	return slices.ContainsFunc(s.next.Procedure.Stages, procedure.Stage.CanPay)
}

// FirstDay returns the first day, not before from, for which a case is paid. Payments that are made elsewhere are taken
// to begin in the month after the grant. A case without a grant counts from its filing.
func (s *NewStandard) FirstDay(from calendar.Date, events []procedure.Event) (_ calendar.Date, isGranted bool) {
	granted, isGranted := slicex.Find(events, func(e procedure.Event) bool { return e.Type == procedure.CasePhased })
	if !isGranted {
		return calendar.Later(from, calendar.DateOf(events[0].At)), false
	}
	day := calendar.DateOf(granted.At)
	if !s.RecordsPayments() {
		day = day.AddDays(1 - day.Day).AddMonths(1)
	}
	return calendar.Later(from, day), true
}

// describeToBeneficiary gives the first day, the new amounts and the arrears. It names no amount that
// is being corrected.
func (s *NewStandard) describeToBeneficiary(applied procedure.Standard, events []procedure.Event) string {
	day, _ := s.FirstDay(applied.From, events)
	text := "自" + procedure.WithoutWeekdays(day.Long()) + "起按新标准计发"
	isCorrection := false
	var arrears []procedure.Arrear
	for _, e := range events {
		if earlier := e.AsStandard(); earlier != nil && earlier.From == applied.From {
			isCorrection = true
			arrears = append(arrears, earlier.Arrears...)
		}
	}

	owed := describeArrears(append(arrears, applied.Arrears...))
	if !isCorrection {
		return text + phrase.If(len(applied.Changes) > 0, "，"+procedure.DescribeChanges(applied.Changes)) + "。" + owed
	}
	for _, c := range applied.Changes {
		text += "，" + c.Title + "为 " + rules.Yuan(c.Is) + " 元"
	}

	return text + "。" + owed + phrase.If(owed != "", "以上金额含已结清的差额。") +
		"此前告知的金额与此不同的，以本告知书为准。"
}

// describeArrears returns a sentence for each payment, with the sum of its arrears.
func describeArrears(arrears []procedure.Arrear) (text string) {
	var sums []procedure.Arrear
	for _, a := range arrears {
		if i := slices.IndexFunc(sums, a.IsOfSamePayment); i >= 0 {
			sums[i].Is += a.Is - a.Was
		} else {
			sums = append(sums, a)
		}
	}
	for _, a := range sums {
		text += phrase.If(a.Is != a.Was, a.Describe()+"。")
	}
	return text
}
