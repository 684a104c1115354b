package procedure

import (
	"cmp"
	"encoding/json"
	"fmt"

	"gongzhi/internal/procedure/blocks"
)

// A workflow publishes only the part of a public notice that names no person. The rest is added when its event is
// stored, by code called the recorder. This file has those additions and puts the two parts together.

// NoticeReceipt is the code under which Intake.DraftNotice is asked for the text of a case's receipt.
const NoticeReceipt = "receipt"

// Content is what Intake.WriteNotice adds to a notice when it is recorded. It may name people, so it does not pass
// through the workflow.
type Content struct {
	Body blocks.Body // follows the workflow's text
	// Facts are the data that the notice states, such as a winner and a price, in a type that the procedure defines.
	// Later steps read them, never the text. Everybody who may read the case can read them, so they hold only what the
	// notice publishes. nil: none.
	Facts any
}

// NoticeRecord is what the recorder stores in the Fields of a notice's event.
type NoticeRecord struct {
	Renaming
	Body  blocks.Body     `json:"body,omitempty"` // the body of the whole notice
	Facts json.RawMessage `json:"facts,omitempty"`
}

// Renaming holds the texts of a notice in which the recorder has replaced the names of renamed units. The workflow
// knows only the names of the filing day. An empty text is unchanged.
type Renaming struct {
	Title   string `json:"title,omitempty"`
	Text    string `json:"text,omitempty"`
	Signed  string `json:"signed,omitempty"`
	Series  string `json:"series,omitempty"`
	Subject string `json:"subject,omitempty"`
}

// WithBody returns the notice with a body, and with the plain text of that body.
func (p Posted) WithBody(parts ...blocks.Body) Posted {
	p.Body = blocks.Join(parts...)
	p.Text = p.Body.String()
	return p
}

// WithFacts returns the notice with facts encoded into Facts. They pass through the workflow, so they must name no
// person. It panics if they cannot be encoded, which is a programming error.
func (p Posted) WithFacts(facts any) Posted {
	encoded, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}
	p.Facts = encoded
	return p
}

// Blocks returns the body of a notice that is being published: its blocks, or else its text as paragraphs.
func (p Posted) Blocks() blocks.Body { return p.Body.Or(p.Text) }

// Recorded returns p with the full body, facts and unit names stored in its event e, or p itself if an operator
// only displayed it again. Text holds only what the workflow wrote: the plain text of what Intake.WriteNotice
// added is in e.Note.
func (p Posted) Recorded(e Event) Posted {
	var r NoticeRecord
	if !e.Actor.IsSystem() || json.Unmarshal(e.Fields, &r) != nil {
		return p
	}
	p = p.Renamed(r.Renaming)
	p.Body, p.Facts = r.Body, r.Facts
	return p
}

// Renamed returns the notice with its texts replaced by the non-empty texts of r.
func (p Posted) Renamed(r Renaming) Posted {
	p.Title = cmp.Or(r.Title, p.Title)
	p.Text = cmp.Or(r.Text, p.Text)
	p.Signed = cmp.Or(r.Signed, p.Signed)
	p.Series = cmp.Or(r.Series, p.Series)
	p.Subject = cmp.Or(r.Subject, p.Subject)
	return p
}

// NoticeFacts returns the facts that were recorded with the notice of event e. It returns nil if there are none: the
// notice states no facts, an operator has only displayed it again, or an earlier release recorded it.
func NoticeFacts[F any](e Event) (*F, error) {
	if !e.Actor.IsSystem() || len(e.Fields) == 0 {
		return nil, nil
	}
	var r struct{ Facts *F }
	if err := json.Unmarshal(e.Fields, &r); err != nil {
		return nil, fmt.Errorf("the facts of the notice in event %d: %w", e.Seq, err)
	}
	return r.Facts, nil
}
