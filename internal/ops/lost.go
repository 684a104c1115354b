package ops

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/rules"
)

// Vote is a vote of an open case with its running totals.
type Vote struct {
	Case      string
	Title     string
	Unit      string
	UnitName  string
	Hidden    bool // nobody may learn running results
	Revisable bool
	Web       int64 // the number of online ballots that count
	Rule      rules.ConsentRule
	Totals    rules.Totals
}

// Votes reads what LostDetector needs.
type Votes interface {
	// OpenVotes returns the votes that accept ballots.
	OpenVotes(ctx context.Context) ([]Vote, error)
}

// LostDetector finds votes that can no longer pass (表决已不可能通过). It reports only that fact, never how anybody
// voted, and skips votes whose running results are hidden.
type LostDetector struct {
	Votes Votes
}

// Kind returns Lost.
func (LostDetector) Kind() Kind { return Lost }

// Detect returns a finding for each open vote that is certain to fail, unless its running results are hidden.
func (d LostDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	votes, err := d.Votes.OpenVotes(ctx)
	if err != nil {
		return nil, err
	}

	var found []Finding
	for _, v := range votes {
		if v.Hidden || v.Totals.All.Heads == 0 {
			continue
		}

		// A paper ballot may replace a web ballot, so ballots are final only if none came from the web.
		f, err := rules.Predict(v.Rule, v.Totals, !v.Revisable && v.Web == 0)
		if err != nil {
			return nil, fmt.Errorf("vote %s: %w", v.Case, err)
		}
		if f.Prospect != rules.WillFail || !f.Certain {
			continue
		}

		found = append(found, Finding{
			Cause:       v.Case,
			Responsible: v.UnitName,
			Unit:        v.Unit,
			Basis:       basisOf(v.Rule.Sources),
			Sentence: emphasisedSentence(wording.ToneRed, "「", v.Title,
				"」已不可能通过：已投表决票不可更改，即使其余全部同意也无法达到规定比例。"),
			Cases: []Affected{{Number: v.Case, Title: v.Title}},
		})
	}

	return found, nil
}

// basisOf returns the first of a rule's sources as its legal basis, or the zero value if there is none.
func basisOf(sources []rules.Source) procedure.Basis {
	if len(sources) == 0 {
		return procedure.Basis{}
	}
	return procedure.Basis{Text: sources[0].Citation(), Tag: sources[0].Tag}
}
