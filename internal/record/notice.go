package record

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
	"gongzhi/rules/identity"
)

// Notice is a published text (公告): of a case, or that a list was imported. Days are civil days, inclusive.
type Notice struct {
	ID          string    `json:"id"`
	Case        string    `json:"case"` // empty if the notice announces an imported list
	District    string    `json:"district"`
	Title       string    `json:"title"`
	Text        string    `json:"text"`
	From        time.Time `json:"from"`
	Signed      string    `json:"signed,omitempty"`      // who published it; empty: the district
	Version     string    `json:"version,omitempty"`     // the version of the district's list that it announces
	ReplacedBy  string    `json:"replaced_by,omitempty"` // the version of the list that came after it
	Until       string    `json:"until,omitempty"`       // last day of the display (公示); empty: it stays
	Objections  string    `json:"objections,omitempty"`  // last day on which one may object; empty: nobody is asked to
	What        string    `json:"what,omitempty"`        // code of the kind of notice within its procedure
	Corrects    string    `json:"corrects,omitempty" doc:"of a correction notice: the notice that it corrects"`
	CorrectedBy []string  `json:"corrected_by,omitempty" doc:"the notices that correct it"`
	// Series, No and Subject form the printed heading. If they are empty, the title is used. See procedure.Posted.
	Series  string `json:"series,omitempty"`
	No      string `json:"no,omitempty"`
	Subject string `json:"subject,omitempty"`
	Local   bool   `json:"local,omitempty"` // the public page hides given names
	// Least is the minimum display period, required by Basis. It is nil if no rule sets one.
	Least *calendar.Period `json:"least,omitempty"`
	Basis procedure.Basis  `json:"basis,omitzero"`
	// Kind is the procedure of the case; it is read with the notice, and empty where there is no case.
	Kind procedure.Kind `json:"kind,omitempty"`
	// Body has the blocks of which Text is the plain text.
	Body blocks.Body `json:"body,omitzero" required:"true" doc:"the text as blocks"`
	// Former is set if an earlier release recorded the notice without blocks. Its Body is then inferred from its Text.
	Former bool `json:"-"`
}

// Masked returns the notice as it is shown: with the identity numbers in all its texts masked.
func (n Notice) Masked() Notice {
	for _, text := range []*string{&n.Title, &n.Text, &n.Signed, &n.Series, &n.Subject} {
		*text = identity.MaskCards(*text)
	}
	n.Body = n.Body.Map(identity.MaskCards)
	return n
}

// CorrectionNote returns the sentence that heads a notice which has been corrected, or "".
func (n Notice) CorrectionNote() string {
	if len(n.CorrectedBy) == 0 {
		return ""
	}
	return "本公告已更正，更正的内容以《更正公告》为准。"
}

// MayObject reports whether objections are still taken on a day.
func (n Notice) MayObject(today string) bool { return n.Objections >= today }

// Open reports whether a notice is current on a day: it is on display and any list that it announces is in force, or
// objections are still accepted.
func (n Notice) Open(today string) bool {
	return (n.ReplacedBy == "" && (n.Until == "" || n.Until >= today)) || n.MayObject(today)
}

// The kinds of notice.
const (
	NoticeList = "list" // announces a version of a list
	NoticeCase = "case" // any other notice of a case
)

// NoticeFilter selects notices. Zero values do not filter.
type NoticeFilter struct {
	Kind     string // NoticeList, NoticeCase
	District string
	Text     string // title, text
	Open     bool   // only those that are open on Today
	Today    string // civil day
	Scope    Scope  // of the reader: some notices are public only while they are displayed
	After    string // cursor
	Limit    int    // 1..200; 0 means 50
}
