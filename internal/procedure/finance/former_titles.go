package finance

import "regexp"

// Before format 9, a definition does not declare which field holds the payee, an instalment or the amount to pay, so
// the titles of its fields decide. Published definitions depend on these words, so they never change.

var (
	payeeTitle      = regexp.MustCompile(`((收款|领款|受款|领取)(人|单位|方|对象)|(付款|支付|发放)对象|供应商|户名)的?(姓名|名称|全称|[及和与]|\P{Han}|$)`)
	accountTitle    = regexp.MustCompile(`[账帐][号户]|卡号|银行卡`)
	payerTitle      = regexp.MustCompile(`(付款|支出|转出)(人|方|单位)?的?(银行)?[账帐卡户]`)
	instalmentTitle = regexp.MustCompile(
		`首[款付期笔]|预付|[定订]金|进度款|[尾余]款|质保金|[一二三四五六七八九十\d]+[期笔]|第.[次批]`,
	)
	totalTitle    = regexp.MustCompile(`合计|累计|总|[结决]算`)
	estimateTitle = regexp.MustCompile(`预[计算]|估|计划`)
	claimTitle    = regexp.MustCompile(`实际|申请|发票|[结决]算|合同`)
	paidTitle     = regexp.MustCompile(`^[^已累]*([实应][付发]|支付|付款|拨付|发放|报销)`)
)

// FieldTitle is the title of a definition's field, read for what it says about money.
type FieldTitle string

func (t FieldTitle) has(words *regexp.Regexp) bool { return words.MatchString(string(t)) }

// NamesPayee reports whether the field holds the payee's name.
func (t FieldTitle) NamesPayee() bool { return t.has(payeeTitle) && !t.has(payerTitle) }

// NamesAccount reports whether the field holds the payee's account.
func (t FieldTitle) NamesAccount() bool { return t.has(accountTitle) && !t.has(payerTitle) }

// Instalment returns the word that says which instalment the amount is, or "".
func (t FieldTitle) Instalment() string { return instalmentTitle.FindString(string(t)) }

// IsTotal reports whether the amount includes earlier payments.
func (t FieldTitle) IsTotal() bool { return t.has(totalTitle) && t.Instalment() == "" }

// IsPaidRatherThan reports whether a payer would pay this amount, and not another one that is entered beside it.
func (t FieldTitle) IsPaidRatherThan(other FieldTitle) bool {
	return t.has(paidTitle) || (t.has(claimTitle) && other.has(estimateTitle))
}
