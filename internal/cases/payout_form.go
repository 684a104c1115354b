package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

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
	hiddenPayoutCell = formtable.HiddenCell
	emptyPayoutCell  = "（未填写）"
	absentPayoutCell = "（表单无此项）"
)

// payoutForm is a form of a case, with the values of one task's unit and period.
type payoutForm struct {
	ReadableForm
	fields []flow.Field // nil for a built-in procedure
	format int          // of the definition
}

// loadPayoutForm returns today's form for a task.
func (s *Service) loadPayoutForm(ctx context.Context, loaded Loaded, t record.Task) (f payoutForm, _ error) {
	form, err := s.Reader.CaseForm(ctx, t.Case)
	if err != nil {
		return f, err
	}
	hidden, err := loaded.HiddenFields()
	if err != nil {
		return f, err
	}

	f, err = s.newPayoutForm(ctx, loaded, t, form, hidden)
	f.reading = loaded.Reading(ctx)
	return f, err
}

// newPayoutForm returns a form for a task, without the hidden fields. It notes no reading.
func (s *Service) newPayoutForm(
	ctx context.Context, loaded Loaded, t record.Task, form json.RawMessage, hidden []string,
) (f payoutForm, _ error) {
	if loaded.Proc.Definition != "" {
		published, err := s.Definitions.Published(ctx, loaded.Proc.Kind, loaded.Proc.Version)
		if published == nil {
			return f, cmp.Or[error](err, ErrNoProcedure)
		}
		f.fields, f.format = published.Definition.Form, published.Definition.Format
	}

	hidden = loaded.withoutShared(hidden, form)
	form, err := loaded.withOwnRows(form, hidden)
	if err != nil {
		return f, err
	}
	if err := json.Unmarshal(form, &f.values); err != nil {
		return f, fmt.Errorf("the application of %s: %w", t.Case, err)
	}
	maps.Copy(f.values, loaded.Proc.OwnValues(t.Stage, t.Set, form))

	f.Hidden = loaded.withFieldsOfTables(hidden)
	f.Hidden = slices.DeleteFunc(f.Hidden, func(field string) bool { return f.values[field] != nil })
	return f, nil
}

// withValuesOf returns f with the values that another version of the form has for a task. What f hides stays hidden.
func (f payoutForm) withValuesOf(p procedure.Procedure, t record.Task, form json.RawMessage) payoutForm {
	f.values = map[string]json.RawMessage{}
	_ = json.Unmarshal(form, &f.values) // it is a stored form
	maps.Copy(f.values, p.OwnValues(t.Stage, t.Set, form))
	maps.DeleteFunc(f.values, func(field string, _ json.RawMessage) bool { return f.hides(field) })
	return f
}

// recipientFields returns the fields that say whom a paying stage pays.
func (loaded Loaded) recipientFields(stage procedure.Stage) procedure.Payout {
	if stage.Pays != nil {
		return *stage.Pays
	}
	return money.GuessRecipients(loaded.Proc)
}

// withFieldsOfTables returns a copy of hidden that also has the fields of the hidden tables.
func (loaded Loaded) withFieldsOfTables(hidden []string) []string {
	all := slices.Clone(hidden)
	for _, table := range loaded.Proc.Tables {
		if slices.Contains(hidden, table.Name) {
			all = append(all, table.Fields...)
		}
	}
	return all
}

func (f payoutForm) hides(field string) bool { return slices.Contains(f.Hidden, field) }

// describeRecipient returns a payout with the payee, the identity number, the bank and the account. Notes name the
// source of a payee that the stage does not name, and of an identity number that may be somebody else's.
func (f payoutForm) describeRecipient(pays procedure.Payout, c record.Case) payments.Row {
	payout := payments.Row{Case: c.Number}
	if f.fields == nil {
		payout.Payee = readPayeeName(slices.Concat([]string{pays.Entered.Payee}, pays.Payees), f.ReadableForm)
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

	cards := slicex.Filter(f.fields, func(field flow.Field) bool { return field.Type == procedure.FieldID })
	payout.Card = f.describe(cards)

	// A cell with several numbers has their titles already.
	sources := slicex.Filter(cards, func(card flow.Field) bool {
		return !f.hides(card.Name) && f.text(card) == payout.Card
	})
	isOfPayee := func(card flow.Field) bool { return f.isCardOf(card, payees) }
	if len(sources) > 0 && !slices.ContainsFunc(sources, isOfPayee) {
		payout.Notes = append(payout.Notes, "身份证号码取自「"+sources[0].Title+"」")
	}
	return payout
}

// describeAccount returns the cells of the bank and of the account.
func (f payoutForm) describeAccount(pays procedure.Payout) (bank, account string) {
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
func (f payoutForm) findPayees(names []string) (_ []flow.Field, isGuessed bool) {
	if payees := f.named(names); len(payees) > 0 || !f.isFormer() {
		return payees, false
	}
	return f.guessPayee()
}

// namePayee returns the payee's cell for the row of a task, or "" if the user can read no payee.
func (f payoutForm) namePayee(names []string) string {
	payees, _ := f.findPayees(names)
	isShown := func(field flow.Field) bool { return !f.hides(field.Name) && f.text(field) != "" }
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
func (f payoutForm) isCardOf(card flow.Field, payees []flow.Field) bool {
	owner := personalDetail.ReplaceAllString(card.Title, "")
	names := slicex.Filter(f.fields, isNameField)

	return slices.ContainsFunc(payees, func(payee flow.Field) bool {
		isOnlyName := len(names) == 1 && names[0].Name == payee.Name
		isSamePerson := owner == personalDetail.ReplaceAllString(payee.Title, "")
		return f.text(payee) != "" && (isSamePerson || (owner == "" && isOnlyName))
	})
}

func (f payoutForm) named(names []string) []flow.Field {
	return slicex.Filter(f.fields, func(field flow.Field) bool { return slices.Contains(names, field.Name) })
}

// describe returns the value of some fields for one cell. If they differ, each has a line with its title.
func (f payoutForm) describe(fields []flow.Field) string {
	if len(fields) == 0 {
		return absentPayoutCell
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
		return emptyPayoutCell
	case 1:
		return texts[0]
	}
	return strings.Join(lines, "\n")
}

func (f payoutForm) text(field flow.Field) (text string) {
	switch {
	case f.hides(field.Name):
		return hiddenPayoutCell
	case field.Type == procedure.FieldRows:
		return "（见办件中的「" + field.Title + "」）"
	}
	_ = json.Unmarshal(f.Show(field.Name), &text) // a field without a value has no text
	return text
}
