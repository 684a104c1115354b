package payouts

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file reads the payments of earlier releases. Their definitions name no bank, so titles tell it, and they
// recorded a repeated payment by correcting its day.

var (
	bankTitle          = regexp.MustCompile(`开户(银行|行|网点|支行)|^(收款|发放|代发)?银行(名称)?$`)
	otherThanBankTitle = regexp.MustCompile(`^(付款|支出|转出)|行号$`)

	// numberBesideBank matches a text in which an account's number stands before or after Chinese words.
	numberBesideBank = regexp.MustCompile(`^([^\w*-]*)((?:\d[\s\p{Zs}]*){8,})([^\w*-]*)$`)
)

// isFormer reports whether the definition has a format in which no stage could name the bank.
func (f Form) isFormer() bool { return f.Format < 11 }

// guessPayee returns the form's first name of a person, if it has one.
func (f Form) guessPayee() (_ []flow.Field, isFound bool) {
	if name, found := slicex.Find(f.Fields, isNameField); found {
		return []flow.Field{name}, true
	}
	return nil, false
}

// guessAccount returns the cells of the bank and of the account. If one field holds both, its text is divided where
// that is unambiguous.
func (f Form) guessAccount(pays procedure.Payout) (bank, account string) {
	banks := slicex.Filter(f.Fields, isBankField)
	accounts := slices.DeleteFunc(f.named(pays.Accounts), isBankField)
	bank, account = f.describe(banks), f.describe(accounts)

	holdsBoth := len(banks) == 0 && len(accounts) == 1 && bankTitle.MatchString(accounts[0].Title)
	if !holdsBoth {
		return bank, closeUpDigits(account)
	}
	if account == hiddenCell || account == EmptyCell {
		return account, account
	}

	parts := numberBesideBank.FindStringSubmatch(account)
	holdsPayee := finance.FieldTitle(accounts[0].Title).NamesPayee() || slices.Contains(pays.Payees, accounts[0].Name)
	if parts == nil || holdsPayee {
		return "（见账号栏）", closeUpDigits(account)
	}

	before, after := strings.Trim(parts[1], bankSeparators), strings.Trim(parts[3], bankSeparators)
	if bank = before + after; bank == "" {
		bank = EmptyCell
	}
	return bank, closeUpDigits(parts[2])
}

const bankSeparators = " 　，,、：:；;/"

// isBankField reports whether a field holds the payee's bank and not the account too.
func isBankField(field flow.Field) bool {
	isText := field.Type == procedure.FieldText || field.Type == procedure.FieldChoice
	isOther := otherThanBankTitle.MatchString(field.Title) || finance.FieldTitle(field.Title).NamesAccount()
	return isText && !isOther && bankTitle.MatchString(field.Title)
}

// findFormerRepayment returns the index of the event that has moved the day of a task's payment beyond its entry. The
// payment was made again with the values of that time. Without such an event it returns answered.
func findFormerRepayment(events []procedure.Event, t record.Task, answered int) int {
	at := answered
	for i, e := range events {
		corrected, _ := e.AsCorrectedOpinion()
		switch day := corrected.Day; {
		case i < answered || corrected.Task != t.ID || day == nil:
		case !day.Is.After(calendar.DateOf(*t.ClosedAt)):
			at = answered
		case day.Is.After(day.Was):
			at = i
		}
	}
	return at
}

// hintAtFormerReturn returns a remark if the opinion of a task's only transfer has been corrected. The handbook of
// earlier releases said to record a bank's return in that way.
func hintAtFormerReturn(events []procedure.Event, tr Transfer) []string {
	for _, e := range slices.Backward(events) {
		corrected, _ := e.AsCorrectedOpinion()
		if tr.Nth == 1 && corrected.Task == tr.Task.ID && corrected.ChangesWords() && e.Note != "" {
			return []string{calendar.DateOf(e.At).String() + " 更正了付款的意见，请打开办件查看"}
		}
	}
	return nil
}
