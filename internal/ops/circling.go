package ops

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
)

// Circle is how often a case was sent back from one stage to another.
type Circle struct {
	Case     string
	Title    string
	Kind     procedure.Kind
	Unit     string
	UnitName string
	Who      string // who is responsible now
	From, To string // stages
	Times    int
	Since    time.Time // when the case was first returned
}

// Circles reads what CirclingDetector needs.
type Circles interface {
	// Circles returns the pairs of stages between which an open case was sent back at least least times.
	Circles(ctx context.Context, least int) ([]Circle, error)
}

// CirclingDetector finds open cases that are returned repeatedly between the same two stages (反复退回).
type CirclingDetector struct {
	Cases  Circles
	Stages Stages
}

// minCircles is how often a case must have been sent back between the same two stages.
const minCircles = 3

// Kind returns Circling.
func (CirclingDetector) Kind() Kind { return Circling }

// Detect returns a finding for each open case and pair of stages between which the case was returned at least
// minCircles times.
func (d CirclingDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	circles, unread := d.Cases.Circles(ctx, minCircles)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	found := make([]Finding, 0, len(circles))
	for _, c := range circles {
		from, to := d.stageTitle(c.Kind, c.From), d.stageTitle(c.Kind, c.To)
		found = append(found, Finding{
			Cause:       c.Case + "/" + c.From + "/" + c.To,
			Since:       c.Since,
			Responsible: cmp.Or(c.Who, c.UnitName),
			Unit:        c.Unit,
			Sentence: emphasisedSentence(wording.ToneYellow, "在「"+to+"」与「"+from+"」之间",
				fmt.Sprintf("退回 %d 次", c.Times), "。"),
			Facts: map[string]string{"from": c.From, "to": c.To},
			Cases: []Affected{{Number: c.Case, Title: c.Title}},
		})
	}

	return found, unread
}

func (d CirclingDetector) stageTitle(kind procedure.Kind, name string) string {
	if s, ok := d.Stages(kind, name); ok {
		return s.Title
	}
	return name
}
