// Package roll holds what the two kinds of voter list, or roll, have in common: that of a poll (清册) and that of an
// election (选民名单). They share their columns, the comparison of homes, the preconditions of an import, the rule
// that an objection is answered once, and the audit of readers. Row types and tables belong to each feature.
package roll

import "gongzhi/internal/procedure"

// ObjectionAnswer is the answer to an objection to a roll or a result.
type ObjectionAnswer struct {
	Answer string `json:"answer" minLength:"1" blank:"no" maxLength:"2000" text:"lines"`
	Upheld bool   `json:"upheld"`
}

// Repeat checks a second answer to an objection that already has the answer a. The same answer is a retry, and returns
// nil. Any other is refused with code; noun is what the message calls the objection (异议, 申诉).
func (a ObjectionAnswer) Repeat(again ObjectionAnswer, code, noun string) error {
	if again != a {
		return procedure.Errorf(procedure.Conflict, code, "该%s已答复，答复不可更改", noun)
	}
	return nil
}
