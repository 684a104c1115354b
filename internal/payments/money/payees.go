package money

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file extracts the name and the bank account of a payment's recipient from the free-text fields of a form, so
// that two versions of them can be compared. The paying stage declares which of the two a field holds.

var (
	accountNumber = regexp.MustCompile(`\d{4,}`)
	nameSeparator = regexp.MustCompile(`[\s\p{Z}\p{Nd}，,、；;：:/]+`)
	bankName      = regexp.MustCompile(`行|信用社|邮[政储]`)
)

// payee is what one field says about who is paid.
type payee struct {
	field, text       string
	isName, isAccount bool
}

func (p Payment) payout() procedure.Payout {
	if p.stage.Pays == nil {
		return p.guessRecipients()
	}
	return *p.stage.Pays
}

// recipients returns the fields that say whom the payment pays.
func (p Payment) recipients() []payee {
	payout := p.payout()
	return slicex.Map(payout.Recipients(), func(field string) payee {
		return payee{
			field:     field,
			text:      p.form.text(field),
			isName:    slices.Contains(payout.Payees, field),
			isAccount: slices.Contains(payout.Accounts, field),
		}
	})
}

// names returns the texts that may be the name. In a field that also holds an account or another number,
// each word may be.
func (p payee) names() []string {
	if !p.isName {
		return nil
	}
	words := []string{p.text}
	if p.isAccount || accountNumber.MatchString(p.text) {
		words = nameSeparator.Split(p.text, -1)
	}
	return slicex.FilterMap(words, func(word string) (string, bool) {
		name := identity.FoldName(word)
		return name, name != ""
	})
}

// account returns the longest number in a field that holds an account, or "".
func (p payee) account() (longest string) {
	if !p.isAccount {
		return ""
	}
	for _, number := range accountNumber.FindAllString(identity.FoldName(p.text), -1) {
		if len(number) > len(longest) {
			longest = number
		}
	}
	return longest
}

// hasName reports whether one word is the name, alone or run together with a bank's.
func (p payee) hasName(name string) bool {
	return slices.ContainsFunc(p.names(), func(word string) bool {
		before, after, contains := strings.Cut(word, name)
		return word == name || (contains && p.isAccount && bankName.MatchString(before+after))
	})
}

func (p payee) hasNameOf(other payee) bool {
	return p.hasName(other.names()[0]) || other.hasName(p.names()[0])
}

// hasAccountOf also accepts the last digits of an account.
func (p payee) hasAccountOf(other payee) bool {
	return strings.HasSuffix(p.account(), other.account()) || strings.HasSuffix(other.account(), p.account())
}

// findContradicted returns a known payee that p contradicts, if its name or its account is none of the known ones.
func (p payee) findContradicted(known []payee) (payee, bool) {
	named := slicex.Filter(known, func(o payee) bool { return len(o.names()) > 0 })
	if len(p.names()) > 0 && len(named) > 0 && !slices.ContainsFunc(named, p.hasNameOf) {
		return named[0], true
	}
	numbered := slicex.Filter(known, func(o payee) bool { return o.account() != "" })
	if p.account() != "" && len(numbered) > 0 && !slices.ContainsFunc(numbered, p.hasAccountOf) {
		return numbered[0], true
	}
	return payee{}, false
}

// findSecondPayees returns a doubt for each payee or account that no other person has approved, and that differs from
// those of earlier steps.
func (p Payment) findSecondPayees() (found procedure.Findings) {
	approvals, recipients := p.ApprovalsOfOthers(), p.recipients()
	for _, named := range recipients {
		if slices.ContainsFunc(approvals, func(a Approval) bool { return slices.Contains(a.payees, named.field) }) {
			continue
		}
		earlier := slicex.Filter(recipients, func(other payee) bool {
			return p.firstWritten[other.field] < p.firstWritten[named.field]
		})
		if other, differs := named.findContradicted(earlier); differs {
			found.Doubt(CodeNewPayee, "", "「%s」与先前填写的「%s」不一致，未经他人批准",
				TitleOf(p.proc, named.field), TitleOf(p.proc, other.field))
		}
	}
	return found
}

// findAccountsOfFormerPayees returns a doubt for each payee that an answer has replaced since the account was set. It
// ends when the new payee is paid without a return, because the bank has then accepted the name with the account.
func (p Payment) findAccountsOfFormerPayees() (found procedure.Findings) {
	payout := p.payout()
	if !slices.ContainsFunc(payout.Accounts, p.form.has) {
		return nil
	}
	matchedAt := p.findLastAccepted()
	for _, account := range payout.Accounts {
		matchedAt = max(matchedAt, p.written[account])
	}

	isReplacedSince := func(f formerPayee) bool { return f.until > matchedAt }
	for _, field := range payout.Payees {
		former, isReplaced := slicex.Find(p.formerPayees[field], isReplacedSince)
		if isReplaced && identity.FoldName(former.text) != identity.FoldName(p.form.text(field)) {
			found.Doubt(CodeNewPayee, "", "「%s」已更换而账号未变更，账号可能仍属于原收款人", TitleOf(p.proc, field))
		}
	}
	return found
}
