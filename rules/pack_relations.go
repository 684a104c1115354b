package rules

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// This file checks that the values (figures) of a rule pack are consistent with each other, for example that one
// period fits within another.

// figureOrder requires that one figure is smaller than another, or at most equal to it.
type figureOrder struct {
	small, large string
	equal        bool
}

// figureOrders are the relations between the figures of a pack without which its procedure cannot run. The planned days
// of an election count back from the election day, so an earlier step has the larger figure.
var figureOrders = map[string][]figureOrder{
	"local.xw.admission": {{small: "hearing", large: "decision", equal: false}},
	"local.xw.election": {
		{small: "organisers_least", large: "organisers_most", equal: true},
		{small: "term_reminder", large: "term_listed", equal: true},
		{small: "plan_audit", large: "plan_programme", equal: true},
		{small: "plan_committee", large: "plan_audit", equal: false},
		{small: "plan_method", large: "plan_committee", equal: false},
		{small: "plan_registration_from", large: "plan_method", equal: false},
		{small: "plan_registration_to", large: "plan_registration_from", equal: true},
		{small: "plan_roll", large: "plan_registration_to", equal: false},
		{small: "plan_nomination_from", large: "plan_roll", equal: false},
		{small: "plan_nomination_to", large: "plan_nomination_from", equal: true},
		{small: "plan_vetting", large: "plan_nomination_to", equal: false},
		{small: "plan_nominees", large: "plan_vetting", equal: true},
		{small: "plan_preselection", large: "plan_nominees", equal: false},
		{small: "plan_final", large: "plan_preselection", equal: false},
		{small: "plan_candidates_meeting", large: "plan_final", equal: false},
		{small: "plan_place", large: "plan_nominees", equal: true},
		{small: "plan_proxies", large: "plan_nominees", equal: true},
		{small: "roll_notice", large: "plan_roll", equal: true},
		{small: "nominees_notice", large: "plan_nominees", equal: true},
		{small: "final_notice", large: "plan_final", equal: true},
		{small: "place_notice", large: "plan_place", equal: true},
		{small: "proxies_notice", large: "plan_proxies", equal: true},
		{small: "stand_down", large: "plan_final", equal: true},
	},
	"purchase": {
		{small: PurchaseLimit, large: TenderThreshold, equal: false},
		{small: "term", large: "term_long", equal: true},
		{small: "talks_documents", large: "talks_window", equal: false},
		{small: "talks_change", large: "talks_window", equal: false},
		{small: "tender_price_weight", large: "price_weight", equal: true},
		{small: "talks_price_weight", large: "price_weight", equal: true},
		{small: "price_weight", large: "talks_price_weight_most", equal: true},
		{small: "tier2_from", large: "tier3_from", equal: false},
		{small: "tier3_from", large: PurchaseLimit, equal: false},
		{small: "tier1_approver", large: "tier2_approver", equal: true},
		{small: "tier2_approver", large: "tier3_approver", equal: true},
		{small: "tier1_quotes", large: "tier2_quotes", equal: true},
		{small: "tier2_quotes", large: "tier3_quotes", equal: true},
	},
	"grant": {{small: "change", large: "window", equal: false}},
}

// figureTotal requires that some figures add up to at most 100, or to exactly 100.
type figureTotal struct {
	keys  []string
	exact bool
}

var figureTotals = map[string][]figureTotal{
	"grant": {
		{[]string{"first_share", "second_share"}, false},
		{[]string{"score_need", "score_plan", "score_team", "score_budget", "score_lasting"}, true},
	},
}

// Range returns the bounds within which a district may set figure key: Figure.Range, narrowed by figureOrders with
// figures fixed by law.
func (p Pack) Range(key string) (least, most int64) {
	least, most = p.Figures[key].Range()
	for _, o := range figureOrders[p.ID] {
		gap := int64(1)
		if o.equal {
			gap = 0
		}
		switch small, large := p.Figures[o.small], p.Figures[o.large]; {
		case o.large == key && small.Fixed:
			least = max(least, small.Value+gap)
		case o.small == key && large.Fixed:
			most = min(most, large.Value-gap)
		}
	}
	return least, most
}

// contradictions returns an Objection for each order or total in figureOrders and figureTotals that the
// pack's figures violate.
func (p Pack) contradictions() (found []Objection) {
	add := func(key, format string, args ...any) {
		found = append(found, Objection{
			Pack: p.ID,
			Key:  key,
			Code: CodeFigureConflict,
			Text: fmt.Sprintf(format, args...),
		})
	}

	for _, o := range figureOrders[p.ID] {
		small, large := p.Figures[o.small], p.Figures[o.large]
		if small.Value < large.Value || (o.equal && small.Value == large.Value) {
			continue
		}

		below := "须少于"
		above := "须多于"
		key := o.small
		if o.equal {
			below, above = "不得多于", "不得少于"
		}
		if small.Unit == UnitChoice { // ordered from the most lenient to the strictest
			below = "不得严于"
		}
		if small.Fixed {
			key = o.large
		}

		const againstLaw = "“%s”%s%s（%s：%s），当前为 %d"
		switch {
		case !small.Fixed && !large.Fixed:
			add(key, "“%s”（%s）%s“%s”（%s）：请调整其中一项",
				small.Title, small.Text(), below, large.Title, large.Text())
		case slices.ContainsFunc(found, func(earlier Objection) bool { return earlier.Key == key }):
		case small.Fixed:
			add(key, againstLaw, large.Title, above, prefixSpaceIfDigit(small.Text()), small.Source.Citation(),
				small.Title, large.Value)
		default:
			add(key, againstLaw, small.Title, below, prefixSpaceIfDigit(large.Text()), large.Source.Citation(),
				large.Title, small.Value)
		}
	}

	for _, t := range figureTotals[p.ID] {
		sum, titles := int64(0), make([]string, len(t.keys))
		for i, key := range t.keys {
			sum, titles[i] = sum+p.Figures[key].Value, "“"+p.Figures[key].Title+"”"
		}
		if t.exact && sum != 100 {
			add(t.keys[0], "%s合计须为 100，当前为 %d：请一并调整", strings.Join(titles, ""), sum)
		} else if sum > 100 {
			add(t.keys[0], "%s合计不得超过 100，当前为 %d：请一并调整", strings.Join(titles, ""), sum)
		}
	}

	return found
}

func isInvisible(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) }
