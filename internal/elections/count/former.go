package count

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
)

// Earlier releases counted every mobile box alone, and published two kinds of remarks from which its votes can follow.
// A doubt may say that all its ballots are blank, or give the figures of the only other station. And if the result is
// said to differ without a box of one voter, that shows whom he has chosen. Events never change, so this file replaces
// the remarks when they are read. The sentences here must never change.

// formerVoidChanges is the remark that a void box would have changed the result by its votes.
const formerVoidChanges = "按已经录入的计票单，计入与不计入作废的票箱，结果不同"

// formerDoubtEndings are the last words of the doubts about a sheet's votes.
var formerDoubtEndings = []string{"超过收回选票的一半", "也不是无效票、弃权票", "比有效票少", "反对票都多于赞成票"}

// formerDoubt matches one doubt about a sheet's votes, with the office and the name that begin it.
const formerDoubt = `[^，；。"\n]*(?:` +
	`的无效票 \d+ 张、弃权票 \d+ 张，超过收回选票的一半|` +
	`收回的 \d+ 张选票里，有 \d+ 张既没有计入得票，也不是无效票、弃权票|` +
	`的赞成、反对、弃权共 \d+ 票，比有效票少 \d+ 票|` +
	`每位候选人的反对票都多于赞成票)`

// formerDoubts matches consecutive doubts in a sentence or in a JSON array, because their number tells something too.
var formerDoubts = regexp.MustCompile(formerDoubt + `(?:(?:；|",\s*")` + formerDoubt + `)*`)

// explanationsInText and explanationsInJSON match withheldDoubt with the explanations after it, which may give the
// same figures.
var (
	explanationsInText = regexp.MustCompile(withheldDoubt + `。(?:录入人说明“(?s:.*?)”。)+`)
	explanationsInJSON = regexp.MustCompile(withheldDoubt + `"\],\s*"explanations":\s*\[(?:"(?:[^"\\]|\\.)*",?\s*)*\]`)
)

var formerEffects = strings.NewReplacer(
	formerVoidChanges, elections.VoidMayChange.Text(),
	`"voided":"`+string(elections.VoidChanges)+`"`, `"voided":"`+string(elections.VoidMayChange)+`"`,
)

// MayRevealVotes reports whether a text has a remark that some Concealment replaces.
func MayRevealVotes(text string) bool {
	return hasVoteDoubt(text) || strings.Contains(text, formerVoidChanges)
}

func hasVoteDoubt(text string) bool {
	return slices.ContainsFunc(formerDoubtEndings, func(ending string) bool { return strings.Contains(text, ending) })
}

// Concealment says which remarks of a case could reveal the votes of a mobile box.
type Concealment struct {
	Doubts     bool // those about the votes of single sheets
	VoidEffect bool // that void boxes would have changed the result
}

// Include adds what a ballot needs concealed. readings are all its entries, and tallies all its results.
func (c *Concealment) Include(b Ballot, readings []Reading, tallies []elections.Tally) {
	hasFigures := slices.ContainsFunc(tallies, func(t elections.Tally) bool {
		return slices.ContainsFunc(t.StationRemarks(), hasVoteDoubt)
	})

	for _, r := range readings {
		if !b.isMobile(r.Station) || r.Count.Returned == 0 {
			continue
		}

		isOverfull := r.Agreed && r.Count.Returned > b.station(r.Station).MobileVoters()
		wasVoided := slices.ContainsFunc(b.Incidents, func(i elections.Incident) bool {
			return i.Measure == elections.VoidBox && slices.Contains(i.Stations, r.Station)
		})
		c.Doubts = c.Doubts || hasFigures
		c.VoidEffect = c.VoidEffect || isOverfull || wasVoided
	}
}

// Apply returns a plain or JSON text with the remarks reworded, and without the explanations of such doubts.
func (c Concealment) Apply(text string) string {
	if c.Doubts {
		text = formerDoubts.ReplaceAllLiteralString(text, withheldDoubt)
		text = explanationsInText.ReplaceAllLiteralString(text, withheldDoubt+"。")
		text = explanationsInJSON.ReplaceAllLiteralString(text, withheldDoubt+`"]`)
	}
	if c.VoidEffect {
		text = formerEffects.Replace(text)
	}
	return text
}

// Concealed returns a copy of r with conceal applied to its remarks.
func (r Result) Concealed(conceal func(string) string) Result {
	if len(r.Incidents) > 0 {
		r.Incidents = slicex.Map(r.Incidents, conceal)
	}

	r.Doubts = slices.Clone(r.Doubts)
	for i, q := range r.Doubts {
		r.Doubts[i].Doubts = slices.Compact(slicex.Map(q.Doubts, conceal))
		if slices.Contains(r.Doubts[i].Doubts, withheldDoubt) {
			r.Doubts[i].Explanations = nil
		}
	}
	return r
}
