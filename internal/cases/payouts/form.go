package payouts

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/formtable"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file reads from a form whom a payment pays, as far as the user may read it.

// The cells that stand for a missing value.
const (
	hiddenCell = formtable.HiddenCell
	EmptyCell  = "（未填写）"
	absentCell = "（表单无此项）"
)

// Form is a form of a case, with the values of one task's unit and period.
type Form struct {
	Values map[string]json.RawMessage
	Hidden []string // the fields that the user may not read
	// Note is called with the fields whose values are shown.
	Note   func(fields ...string)
	Fields []flow.Field // nil for a built-in procedure
	Format int          // of the definition
}

// show returns the value of a field for the user to see, or nil.
func (f Form) show(field string) json.RawMessage {
	if formtable.HasValue(f.Values[field]) {
		f.Note(field)
	}
	return f.Values[field]
}

// withValuesOf returns f with the values that another version of the form has for a task. What f hides stays hidden.
func (f Form) withValuesOf(p procedure.Procedure, t record.Task, form json.RawMessage) Form {
	f.Values = map[string]json.RawMessage{}
	_ = json.Unmarshal(form, &f.Values) // it is a stored form
	maps.Copy(f.Values, p.OwnValues(t.Stage, t.Set, form))
	maps.DeleteFunc(f.Values, func(field string, _ json.RawMessage) bool { return f.Hides(field) })
	return f
}

// RecipientFields returns the fields that say whom a paying stage pays.
func (l Ledger) RecipientFields(stage procedure.Stage) procedure.Payout {
	if stage.Pays != nil {
		return *stage.Pays
	}
	return money.GuessRecipients(l.Proc)
}

// WithFieldsOfTables returns a copy of hidden that also has the fields of the hidden tables.
func (l Ledger) WithFieldsOfTables(hidden []string) []string {
	all := slices.Clone(hidden)
	for _, table := range l.Proc.Tables {
		if slices.Contains(hidden, table.Name) {
			all = append(all, table.Fields...)
		}
	}
	return all
}

// Hides reports whether the user may not read a field.
func (f Form) Hides(field string) bool { return slices.Contains(f.Hidden, field) }

// describeRecipient returns a payout with the payee, the identity number, the bank and the account. Notes name the
// source of a payee that the stage does not name, and of an identity number that may be somebody else's.
func (f Form) describeRecipient(pays procedure.Payout, c record.Case) payments.Row {
	payout := payments.Row{Case: c.Number}
	if f.Fields == nil {
		payout.Payee = f.ReadPayeeName(slices.Concat([]string{pays.Entered.Payee}, pays.Payees))
		payout.Account = f.text(flow.Field{Name: pays.Entered.Account})
		if len(payout.Account) == 4 { // the form keeps only the last four digits
			payout.Account = "尾号 " + payout.Account
		}
		return payout
	}

	payees, isGuessed := f.findPayees(pays.Payees)
	switch {
	case len(payees) == 0:
		payout.Notes = []string{"付款环节未指定收款人，办件为《" + c.Title + "》"}
	case isGuessed:
		payout.Notes = []string{"收款人取自「" + payees[0].Title + "」"}
	}
	payout.Payee = f.describe(payees)
	payout.Bank, payout.Account = f.describeAccount(pays)

	cards := slicex.Filter(f.Fields, func(field flow.Field) bool { return field.Type == procedure.FieldID })
	payout.Card = f.describe(cards)

	// A cell with several numbers has their titles already.
	sources := slicex.Filter(cards, func(card flow.Field) bool {
		return !f.Hides(card.Name) && f.text(card) == payout.Card
	})
	isOfPayee := func(card flow.Field) bool { return f.isCardOf(card, payees) }
	if len(sources) > 0 && !slices.ContainsFunc(sources, isOfPayee) {
		payout.Notes = append(payout.Notes, "身份证号码取自「"+sources[0].Title+"」")
	}
	return payout
}

// describeAccount returns the cells of the bank and of the account.
func (f Form) describeAccount(pays procedure.Payout) (bank, account string) {
	if f.isFormer() && pays.Bank == "" {
		return f.guessAccount(pays)
	}
	return f.describe(f.named([]string{pays.Bank})), closeUpDigits(f.describe(f.named(pays.Accounts)))
}

var spacedDigits = regexp.MustCompile(`^[\d\s\p{Zs}]+$`)

// closeUpDigits removes the spaces from a text that has only digits and spaces.
func closeUpDigits(text string) string {
	if !spacedDigits.MatchString(text) {
		return text
	}
	return strings.Join(strings.Fields(text), "")
}

// findPayees returns the fields that a stage names as its payee.
func (f Form) findPayees(names []string) (_ []flow.Field, isGuessed bool) {
	if payees := f.named(names); len(payees) > 0 || !f.isFormer() {
		return payees, false
	}
	return f.guessPayee()
}

// NamePayee returns the payee's cell for the row of a task, or "" if the user can read no payee.
func (f Form) NamePayee(names []string) string {
	payees, _ := f.findPayees(names)
	isShown := func(field flow.Field) bool { return !f.Hides(field.Name) && f.text(field) != "" }
	if !slices.ContainsFunc(payees, isShown) {
		return ""
	}
	return f.describe(payees)
}

func isNameField(field flow.Field) bool {
	return field.Type == procedure.FieldText && strings.Contains(field.Title, "姓名")
}

// personalDetail matches the end of a title such as 家长的身份证号码. What precedes it says whose detail the field holds.
var personalDetail = regexp.MustCompile(`的?(姓名|(居民|公民)?(身份证件?|身份|证件)(号码?)?)$`)

// isCardOf reports whether an identity number is plainly a payee's: both titles name the same person, or the number's
// title names nobody and the payee is the form's only name of a person.
func (f Form) isCardOf(card flow.Field, payees []flow.Field) bool {
	owner := personalDetail.ReplaceAllString(card.Title, "")
	names := slicex.Filter(f.Fields, isNameField)

	return slices.ContainsFunc(payees, func(payee flow.Field) bool {
		isOnlyName := len(names) == 1 && names[0].Name == payee.Name
		isSamePerson := owner == personalDetail.ReplaceAllString(payee.Title, "")
		return f.text(payee) != "" && (isSamePerson || (owner == "" && isOnlyName))
	})
}

func (f Form) named(names []string) []flow.Field {
	return slicex.Filter(f.Fields, func(field flow.Field) bool { return slices.Contains(names, field.Name) })
}

// describe returns the value of some fields for one cell. If they differ, each has a line with its title.
func (f Form) describe(fields []flow.Field) string {
	if len(fields) == 0 {
		return absentCell
	}

	var texts, lines []string
	for _, field := range fields {
		if text := f.text(field); text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
			lines = append(lines, field.Title+"："+text)
		}
	}
	switch len(texts) {
	case 0:
		return EmptyCell
	case 1:
		return texts[0]
	}
	return strings.Join(lines, "\n")
}

func (f Form) text(field flow.Field) (text string) {
	switch {
	case f.Hides(field.Name):
		return hiddenCell
	case field.Type == procedure.FieldRows:
		return "（见办件中的「" + field.Title + "」）"
	}
	_ = json.Unmarshal(f.show(field.Name), &text) // a field without a value has no text
	return text
}

// ListPaidFields returns the fields that may hold the sum and the payee of a paying stage.
func ListPaidFields(p procedure.Procedure, stage procedure.Stage) (amounts, payees []string) {
	if pays := stage.Pays; pays != nil {
		return []string{pays.Limit, pays.Amount}, pays.Payees
	}
	return p.Amounts, money.GuessRecipients(p).Payees
}

// ReadPayment returns the last of the amounts that is filled in, with the payee, or nil.
func (f Form) ReadPayment(p procedure.Procedure, amounts []string, payee string) *awaited.Payment {
	for _, field := range slices.Backward(amounts) {
		if f.Hides(field) { // an earlier amount would mislead
			break
		}
		var fen int64
		if json.Unmarshal(f.show(field), &fen) == nil && fen > 0 {
			label := money.TitleOf(p, field)
			return &awaited.Payment{Fen: fen, Label: label, Payee: payee}
		}
	}
	return nil
}

// ReadPayeeName returns the value of the first of the fields that is filled in, or "".
func (f Form) ReadPayeeName(fields []string) string {
	for _, field := range fields {
		var name string
		if json.Unmarshal(f.show(field), &name) == nil && name != "" {
			return name
		}
	}
	return ""
}
