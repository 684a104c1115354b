package finance

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file reads the numbers of invoices (发票) and other receipts as people type them, and compares them.

const (
	// fullDigits is the length of an electronic invoice's number (数电发票), which needs no code.
	fullDigits = 20
	// numberDigits is the length of the number of an invoice with a code. From this length on, letters beside a
	// number, such as "No.", make no difference.
	numberDigits = 8
	// An invoice's code (发票代码) has one of two lengths.
	shortCodeDigits = 10
	longCodeDigits  = 12
)

var (
	// digitGroup matches digits that only spaces and dashes divide.
	digitGroup = regexp.MustCompile(`\d+(?:[\s\p{Pd}]+\d+)*`)
	// numberList matches a digitGroup that consists of numbers, each of which may follow a code.
	numberList = regexp.MustCompile(`^(?:(?:(?:\d{10}|\d{12})\D+)?\d{8}(?:\D+|$))+$`)
	// codeWithNumber matches the digits of a code and its number. An electronic invoice's number is as long as those
	// with a long code, but begins with its year.
	codeWithNumber = regexp.MustCompile(`^(?:\d{10}|[01]\d{11})\d{8}$`)
)

// InvoiceField says where a form has the numbers of invoices.
type InvoiceField struct {
	Table        string // empty: Number is a field of the form, and not a column
	Number, Code string
}

// Invoice is the number of an invoice or a receipt, in the form in which it is compared.
type Invoice struct {
	Field string // the path of its number in a form
	Row   int    // its row in a table, from 1; 0: it is in none

	digits   string // the code and the number together
	isUnique bool   // it is a full number, or has a code
}

// ParseInvoices returns the invoices that a number and a code name. A text without a digit, such as 无, names none.
// One text may list several invoices, and have their code before them.
func ParseInvoices(number, code string) (all []Invoice) {
	code = digitsOf(code)
	numbers := listLongNumbers(number)
	for i, digits := range numbers {
		isBeforeNumber := i+1 < len(numbers) && len(numbers[i+1]) == numberDigits
		switch {
		case isCode(digits) && isBeforeNumber:
			code = digits
		case codeWithNumber.MatchString(digits):
			code = digits[:len(digits)-numberDigits]
			fallthrough
		case isWhole(digits):
			all = append(all, Invoice{digits: digits, isUnique: true})
		default:
			all = append(all, Invoice{digits: code + digits, isUnique: code != ""})
		}
	}

	switch {
	case len(all) > 0 || digitsOf(number) == "":
		return all
	case code != "":
		return []Invoice{{digits: code + digitsOf(number), isUnique: true}}
	}
	return []Invoice{{digits: identity.FoldReference(number)}}
}

// listLongNumbers returns the numbers of at least numberDigits in a text. A space divides two of them, unless the
// digits around it have the length of a number or a code together.
func listLongNumbers(text string) (numbers []string) {
	for _, group := range digitGroup.FindAllString(norm.NFKC.String(text), -1) {
		switch digits := digitsOf(group); {
		case numberList.MatchString(group):
			numbers = append(numbers, splitDigits(group)...)
		case len(digits)%fullDigits == 0:
			for i := 0; i < len(digits); i += fullDigits {
				numbers = append(numbers, digits[i:i+fullDigits])
			}
		case len(digits) == numberDigits || isCode(digits) || isWhole(digits):
			numbers = append(numbers, digits)
		default:
			numbers = append(numbers, slicex.Map(strings.Fields(group), digitsOf)...)
		}
	}
	return slices.DeleteFunc(numbers, func(digits string) bool { return len(digits) < numberDigits })
}

func isCode(digits string) bool {
	return len(digits) == shortCodeDigits || len(digits) == longCodeDigits
}

// isWhole reports whether digits are the number of an electronic invoice, or a code and its number.
func isWhole(digits string) bool {
	return len(digits) == fullDigits || len(digits) == shortCodeDigits+numberDigits
}

func splitDigits(text string) []string {
	return strings.FieldsFunc(norm.NFKC.String(text), func(r rune) bool { return r < '0' || r > '9' })
}

func digitsOf(text string) string { return strings.Join(splitDigits(text), "") }

// IsSame reports whether two numbers certainly name one invoice. Shops repeat short numbers, so that takes a full
// number or a code.
func (i Invoice) IsSame(other Invoice) bool {
	return i.digits == other.digits && (i.isUnique || other.isUnique)
}

// MayBeSame reports whether two numbers are equal, or one is the other without its code.
func (i Invoice) MayBeSame(other Invoice) bool {
	return i.digits == other.digits || i.isNumberOf(other) || other.isNumberOf(i)
}

func (i Invoice) isNumberOf(whole Invoice) bool {
	return len(i.digits) == numberDigits && strings.HasSuffix(whole.digits, i.digits)
}

// ReadInvoices returns the invoices in some fields of a form. It passes over values of another type.
func ReadInvoices(form json.RawMessage, fields []InvoiceField) (all []Invoice) {
	var values map[string]any
	_ = json.Unmarshal(form, &values) // the intake reports a malformed form
	for _, f := range fields {
		if f.Table == "" {
			all = append(all, f.read(values, f.Number, 0)...)
			continue
		}

		rows, _ := values[f.Table].([]any)
		for n, row := range rows {
			cells, _ := row.(map[string]any)
			all = append(all, f.read(cells, fmt.Sprintf("%s.%d.%s", f.Table, n, f.Number), n+1)...)
		}
	}
	return all
}

func (f InvoiceField) read(values map[string]any, path string, row int) []Invoice {
	number, _ := values[f.Number].(string)
	code, _ := values[f.Code].(string)
	all := ParseInvoices(number, code)
	for n := range all {
		all[n].Field, all[n].Row = path, row
	}
	return all
}

// ShareInvoice reports whether two lists may have an invoice in common.
func ShareInvoice(some, others []Invoice) bool {
	return slices.ContainsFunc(some, func(one Invoice) bool { return slices.ContainsFunc(others, one.MayBeSame) })
}
