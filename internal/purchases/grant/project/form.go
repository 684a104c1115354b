package project

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// Form holds everything that is entered for a funded project. The case of the call for proposals opens it with the
// project's place in the ranking and the amount granted. Later stages add the rest. Money is in fen, a hundredth of a
// yuan.
type Form struct {
	// Version is that of the call: see versions.go.
	Version procedure.StepsVersion `json:"version,omitempty"`

	Call  string `json:"call"` // the case number of the call
	Place int    `json:"place"`
	Fen   int64  `json:"fen"`

	Communities []string      `json:"communities,omitempty"` // the call's communities that the project serves
	SignedOn    calendar.Date `json:"signed_on,omitzero"`    // the date on the agreement; zero: the day of the answer
	From        calendar.Date `json:"from,omitzero"`
	Until       calendar.Date `json:"until,omitzero"`
	Mid         calendar.Date `json:"mid,omitzero"` // the day of the midterm review
	First       int64         `json:"first,omitempty"`
	Second      int64         `json:"second,omitempty"`
	Rest        int64         `json:"rest,omitempty"`

	Checked   []purchase.Checked `json:"checked,omitempty"`
	Heard     int64              `json:"heard,omitempty"` // people who were served and took part in the acceptance
	Satisfied int64              `json:"satisfied,omitempty"`
	Spent     *int64             `json:"spent,omitempty"` // recognised expenses; nil until entered
}

// Facts holds what the workflow decides on.
type Facts struct {
	Version     procedure.StepsVersion `json:"version,omitempty"` // see Form.Version
	Quoted      bool                   `json:"quoted,omitempty"`  // see State.quotesOpinions
	Title       string                 `json:"title"`
	Host        string                 `json:"host"`
	Communities []string               `json:"communities"`
	Mid         calendar.Date          `json:"mid,omitzero"`
	Until       calendar.Date          `json:"until,omitzero"`
	First       int64                  `json:"first,omitempty"`
	Second      int64                  `json:"second,omitempty"`
	Spent       int64                  `json:"spent,omitempty"`
	// Paid is the sum paid before the settlement. It is nil if the project is not settled, or was settled by an
	// earlier release.
	Paid *int64 `json:"paid,omitempty"`
	// PayBy is the day on which, according to the contract ledger, the balance of a corrected settlement is due.
	PayBy   calendar.Date `json:"pay_by,omitzero"`
	Refused int           `json:"refused,omitempty"` // how many items failed the last acceptance
}

// Parse decodes a form strictly.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

// Facts returns the form's values that the workflow decides on, with the project's title and the street's name.
func (f Form) Facts(title, street string) Facts {
	facts := Facts{
		Version:     f.Version,
		Title:       title,
		Host:        street,
		Communities: f.Communities,
		Mid:         f.Mid,
		Until:       f.Until,
		First:       f.First,
		Second:      f.Second,
		Quoted:      f.Has(grant.UnquotedOpinions),
	}

	if f.Spent != nil {
		facts.Spent = *f.Spent
	}
	facts.Refused = purchase.CountRefused(f.Checked)
	return facts
}

// splitInstalments divides a grant by the rule pack's shares, in whole yuan. The last instalment takes the remainder.
func splitInstalments(fen int64, pack rules.Pack) (first, second, rest int64) {
	const yuan = 100 // nobody transfers single fen
	share := func(key string) int64 { return fen * pack.Figures[key].Value / 100 / yuan * yuan }
	first = share("first_share")
	second = min(share("second_share"), fen-first)
	return first, second, fen - first - second
}

// projectTitle names a project: 楼道互助（示例-暖阳社工）.
func projectTitle(p grant.Proposal) string { return fmt.Sprintf("%s（%s）", p.Title, p.Name) }
