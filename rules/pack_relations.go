package rules

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// figureOrder requires that one figure is smaller than another, or at most equal to it.
type figureOrder struct {
	small, large string
	equal        bool
}

// figureOrders are the relations between the figures of a pack without which its procedure cannot run. The planned days of an election count
// back from the election day, so an earlier step has the larger figure.
var figureOrders = map[string][]figureOrder{
	"local.xw.admission": {{"hearing", "decision", false}},
	"local.xw.election": {
		{"organisers_least", "organisers_most", true}, {"term_reminder", "term_listed", true},
		{"plan_audit", "plan_programme", true}, {"plan_committee", "plan_audit", false}, {"plan_method", "plan_committee", false},
		{"plan_registration_from", "plan_method", false}, {"plan_registration_to", "plan_registration_from", true},
		{"plan_roll", "plan_registration_to", false}, {"plan_nomination_from", "plan_roll", false},
		{"plan_nomination_to", "plan_nomination_from", true}, {"plan_vetting", "plan_nomination_to", false},
		{"plan_nominees", "plan_vetting", true}, {"plan_preselection", "plan_nominees", false}, {"plan_final", "plan_preselection", false},
		{"plan_candidates_meeting", "plan_final", false}, {"plan_place", "plan_nominees", true}, {"plan_proxies", "plan_nominees", true},
		{"roll_notice", "plan_roll", true}, {"nominees_notice", "plan_nominees", true}, {"final_notice", "plan_final", true},
		{"place_notice", "plan_place", true}, {"proxies_notice", "plan_proxies", true}, {"stand_down", "plan_final", true},
	},
	"purchase": {
		{PurchaseLimit, TenderThreshold, false}, {"term", "term_long", true},
		{"talks_documents", "talks_window", false}, {"talks_change", "talks_window", false},
		{"tender_price_weight", "price_weight", true}, {"talks_price_weight", "price_weight", true}, {"price_weight", "talks_price_weight_most", true},
		{"tier2_from", "tier3_from", false}, {"tier3_from", PurchaseLimit, false},
		{"tier1_approver", "tier2_approver", true}, {"tier2_approver", "tier3_approver", true},
		{"tier1_quotes", "tier2_quotes", true}, {"tier2_quotes", "tier3_quotes", true},
	},
	"grant": {{"change", "window", false}},
}

// figureTotal requires that some figures add up to at most 100, or to exactly 100.
type figureTotal struct {
	keys  []string
	exact bool
}

var figureTotals = map[string][]figureTotal{
	"grant": {{[]string{"first_share", "second_share"}, false}, {[]string{"score_need", "score_plan", "score_team", "score_budget", "score_lasting"}, true}},
}

// Range returns the bounds within which a district may set figure key: Figure.Range, narrowed by figureOrders with figures fixed by law.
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

// contradictions returns an Objection for each order or total in figureOrders and figureTotals that the pack's figures violate.
func (p Pack) contradictions() (found []Objection) {
	add := func(key, format string, args ...any) {
		found = append(found, Objection{Pack: p.ID, Key: key, Code: CodeFigureConflict, Text: fmt.Sprintf(format, args...)})
	}
	for _, o := range figureOrders[p.ID] {
		small, large := p.Figures[o.small], p.Figures[o.large]
		if small.Value < large.Value || o.equal && small.Value == large.Value {
			continue
		}
		below, above, key := "须少于", "须多于", o.small
		if o.equal {
			below, above = "不得多于", "不得少于"
		}
		if small.Unit == UnitChoice { // ordered from the most lenient to the strictest
			below = "不得严于"
		}
		if small.Fixed {
			key = o.large
		}
		const againstLaw = "“%s”%s%s（%s：%s），现在填的是 %d"
		switch {
		case !small.Fixed && !large.Fixed:
			add(key, "“%s”（%s）%s“%s”（%s）：请调整其中一项", small.Title, small.Text(), below, large.Title, large.Text())
		case slices.ContainsFunc(found, func(earlier Objection) bool { return earlier.Key == key }):
		case small.Fixed:
			add(key, againstLaw, large.Title, above, prefixSpaceIfDigit(small.Text()), small.Source.Article, small.Title, large.Value)
		default:
			add(key, againstLaw, small.Title, below, prefixSpaceIfDigit(large.Text()), large.Source.Article, large.Title, small.Value)
		}
	}
	for _, t := range figureTotals[p.ID] {
		sum, titles := int64(0), make([]string, len(t.keys))
		for i, key := range t.keys {
			sum, titles[i] = sum+p.Figures[key].Value, "“"+p.Figures[key].Title+"”"
		}
		if t.exact && sum != 100 {
			add(t.keys[0], "%s合计须为 100，现在是 %d：请一并调整", strings.Join(titles, ""), sum)
		} else if sum > 100 {
			add(t.keys[0], "%s合计不得超过 100，现在是 %d：请一并调整", strings.Join(titles, ""), sum)
		}
	}
	return found
}

func isInvisible(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) }
