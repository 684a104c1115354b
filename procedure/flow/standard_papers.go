package flow

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// standardLine stands for the line of a letter about a new standard. No definition can have this name.
const standardLine = "@standard"

// Entries returns the register entries that give the rows of a case the new values. They leave the rows' states as they are.
func (r Rerated) Entries(events []procedure.Event) (rows []procedure.Registered) {
	isChanged := func(c procedure.Column) bool { return slices.Contains(r.changed, c.Field) }
	for _, row := range procedure.EntriesInForce(events) {
		if row.Set != (procedure.Set{}) || !slices.ContainsFunc(row.Columns, isChanged) { // a period's own row says what was paid then
			continue
		}
		row.State, row.Replaces, row.EnteredAt = "", 0, time.Time{}
		rows = slices.DeleteFunc(rows, func(earlier procedure.Registered) bool { return earlier.Register == row.Register })
		rows = append(rows, row)
	}
	return rows
}

// Letter returns the letter that tells the new amounts to whoever was last told the old ones, or nil. It replaces a letter
// about another standard from the same day.
func (s *NewStandard) Letter(r Rerated, applied procedure.Standard, signer string, events []procedure.Event) *procedure.IssuedLetter {
	d := s.next.Definition
	past := tracer{Comparison: procedure.Comparison{Was: events}}
	for _, told := range slices.Backward(past.lettersInForce()) {
		isQuoted := func(field string) bool { return told.Values[field] != "" }
		if !slices.ContainsFunc(r.changed, isQuoted) {
			continue
		}
		letter := procedure.IssuedLetter{Line: standardLine, Subject: applied.From.String(), Title: d.Name + "标准调整告知书", To: told.To,
			Text: describeToBeneficiary(applied, events) + "不用再申请。\n" + d.Appeal, Signed: signer, Applicant: told.Applicant, Values: map[string]string{}}
		for _, name := range variablesIn(told.To) {
			letter.Values[name] = told.Values[name]
			if slices.Contains(told.Private, name) {
				letter.Private = append(letter.Private, name)
			}
		}
		return &letter
	}
	return nil
}

// describeToBeneficiary gives the new amounts. It names no day before the application, and no amount that is being corrected.
func describeToBeneficiary(applied procedure.Standard, events []procedure.Event) string {
	text := "现执行新标准"
	if !applied.From.Before(calendar.DateOf(events[0].At)) {
		text = "自" + procedure.WithoutWeekdays(applied.From.Long()) + "起执行新标准"
	}
	isCorrection := slices.ContainsFunc(events, func(e procedure.Event) bool {
		earlier := e.AsStandard()
		return earlier != nil && earlier.From == applied.From
	})
	if !isCorrection {
		return text + "，" + procedure.DescribeChanges(applied.Changes) + "。"
	}
	for _, c := range applied.Changes {
		text += "，" + c.Title + "为 " + rules.Yuan(c.Is) + " 元"
	}
	return text + "。此前告知的金额与此不同的，以本告知书为准。"
}
