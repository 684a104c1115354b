package contracts

import "unicode/utf8"

// Renumbering corrects the number of a contract. It moves no money, so a book takes it at any time.
type Renumbering struct {
	Number string `json:"number" minLength:"1" maxLength:"60" doc:"the contract's right number"`
	Why    string `json:"why" minLength:"1" maxLength:"500" text:"lines" doc:"the reason for the correction"`
}

// maxNumberRunes is the greatest length of a contract's number.
const maxNumberRunes = 60

func (ch checker) checkRenumbering(r Renumbering) error {
	switch {
	case isBlank(r.Number) || utf8.RuneCountInString(r.Number) > maxNumberRunes || r.Number == ch.Number:
		return invalidf(CodeEntry, "请填写正确的合同编号，最多 %d 字，且须与现编号不同。", maxNumberRunes)
	case isBlank(r.Why):
		return invalidf(CodeEntry, "请写明更正原因。")
	}
	return nil
}

// NewNumber returns the number that an entry gives its contract, or "".
func (e Entry) NewNumber() string {
	switch {
	case e.Agreed != nil:
		return e.Agreed.Number
	case e.Renumbering != nil:
		return e.Renumbering.Number
	}
	return ""
}

// registeredNumber returns the number with which the contract was registered. Published data keeps it as its id.
func (b *Book) registeredNumber() string { return b.Entries[0].NewNumber() }
