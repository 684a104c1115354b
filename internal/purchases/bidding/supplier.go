// Package bidding implements self-service for suppliers (供应商): registration, and sealed offers for purchases.
package bidding

import (
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/text/width"

	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
)

// Error codes. They are stable, and the pages and the API expose them.
const (
	CodeCode       = "supplier.code"       // an invalid credit code (统一社会信用代码), an organisation's national ID
	CodeRegistered = "supplier.registered" // the code has an account already
	CodeField      = "supplier.field"
	CodeSupplier   = "supplier.not_found"
	CodeMandate    = "supplier.mandate" // about the letter of authorisation (授权委托书)
	CodeReset      = "supplier.reset"   // a code for a new password
	CodeMandates   = "supplier.mandate_quota"

	CodeRecovery   = "supplier.recovery" // the reset request is not pending, or the decision lacks a reason
	CodeNoRecovery = "supplier.recovery_not_found"
	CodeSecond     = "supplier.second_person"
	CodeArea       = "supplier.area" // the street may not reset this supplier's password

	CodeLetter   = "letter.text"
	CodeLetters  = "letter.too_many"
	CodeNoLetter = "letter.not_found"

	CodePrice   = "offer.price"
	CodeText    = "offer.text"
	CodeLines   = "offer.lines"  // a budget that cannot be read, or does not sum
	CodeSocial  = "offer.social" // the call is for social organisations alone
	CodeQuota   = "offer.quota"
	CodeChanged = "offer.changed" // another request replaced the offer meanwhile
	CodeLate    = "offer.late"
	CodeOver    = "offer.over"   // the purchase has ended before its time
	CodeSealed  = "offer.sealed" // the round's deadline has not passed
	CodeNone    = "offer.not_found"
	CodeBroken  = "offer.broken" // it was changed in the database, or the installation has another secret
)

// Supplier is an account that may submit offers.
type Supplier struct {
	ID      string
	Code    string // the unified social credit code (统一社会信用代码)
	Name    string
	Contact string
	Phone   string
	Mail    string    // may be empty
	At      time.Time // registered
	Notice  int       // version of the notice about personal data that was shown before
}

// ReadCode normalizes a typed credit code and validates its check character.
func ReadCode(typed string) (string, error) {
	code, valid := identity.CreditCode(typed)
	switch {
	case len(code) != 18:
		return "", procedure.Errorf(procedure.Invalid, CodeCode,
			"统一社会信用代码应为 18 位数字和大写字母，请对照营业执照或登记证书填写。")
	case !valid:
		return "", procedure.Errorf(procedure.Invalid, CodeCode,
			"统一社会信用代码有误，末位校验码不符。请对照营业执照或登记证书核对。")
	}
	return code, nil
}

// Check validates a supplier's code and contact details, and returns it normalized.
func (s Supplier) Check() (Supplier, error) {
	var err error
	if s.Code, err = ReadCode(s.Code); err != nil {
		return s, err
	}

	s.Phone = width.Fold.String(s.Phone)
	for _, f := range []struct {
		value *string
		title string
		most  int
	}{
		{value: &s.Name, title: "单位名称", most: 60},
		{value: &s.Contact, title: "联系人", most: 30},
		{value: &s.Phone, title: "电话", most: 30},
	} {
		if *f.value, err = readTextField(*f.value, f.title, f.most); err != nil {
			return s, err
		}
	}

	if s.Mail = strings.TrimSpace(s.Mail); len(s.Mail) > 100 {
		return s, procedure.Errorf(procedure.Invalid, CodeField, "邮箱地址过长，请更换或留空。")
	}
	if digits := strings.Count(strings.Map(digitToZero, s.Phone), "0"); digits < 7 {
		return s, procedure.Errorf(procedure.Invalid, CodeField, "请填写有效的联系电话。")
	}

	return s, nil
}

// digitToZero maps every digit to 0 and drops all other characters, for strings.Map.
func digitToZero(r rune) rune {
	if r >= '0' && r <= '9' {
		return '0'
	}
	return -1
}

// readTextField collapses a field's white space, and refuses it if empty, invalid or over most characters. title
// names it in the error.
func readTextField(typed, title string, most int) (string, error) {
	text := strings.Join(strings.Fields(typed), " ")
	n := utf8.RuneCountInString(text)
	if n == 0 || n > most || !utf8.ValidString(text) || strings.ContainsFunc(text, isForbiddenControl) {
		return "", procedure.Errorf(procedure.Invalid, CodeField, "请填写%s，最多 %d 个字。", title, most)
	}
	return text, nil
}

// isForbiddenControl reports whether r is a control or text-direction character other than a line feed or a tab.
func isForbiddenControl(r rune) bool {
	isControl := r < ' ' || r == 0x7f
	isAllowed := r == '\n' || r == '\t'
	setsDirection := (r >= 0x202a && r <= 0x202e) || (r >= 0x2066 && r <= 0x2069)
	return (isControl && !isAllowed) || setsDirection
}
