package sim

import (
	"maps"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/procedure/purchase"
)

// tenderTerms are the fields on which suppliers compete. A tender that has ended was held on the published ones, so its notices stand.
var tenderTerms = []string{"nature", "communities", "steady", "channel", "start", "intent_on", "urgent", "no_consortia", "lots",
	"renewals", "reserve", "from", "until", "budget", "ceiling", "deposit", "kept", "kept_small", "need", "qualifications", "weight",
	"deduction", "consortium_deduction", "criteria", "advance_rate", "bond_rate"}

// countTendersOnOldTerms returns how many tenders of the case have been cancelled so far, or 0 unless the slip is in their terms.
func (s *slipRun) countTendersOnOldTerms() (n int) {
	if s.states[s.number].Kind != purchase.Kind || !slices.Contains(tenderTerms, s.value.path[0]) {
		return 0
	}
	for _, notice := range s.readPage(s.number).Notices {
		if notice.What == purchase.NoticeVoid {
			n++
		}
	}
	return n
}

// withoutTenders returns a copy of e without what the first n tenders of a case have published before their cancellation. The printed
// notices cannot be told apart, so it leaves out all of them.
func (e ending) withoutTenders(number string, n int) ending {
	if n == 0 {
		return e
	}
	c := e.cases[number]
	var standing []cases.NoticeView
	for _, notice := range c.notices {
		isOfPurchase := slices.Contains([]string{purchase.NoticeNeed, purchase.NoticeIntent, purchase.NoticeVoid}, notice.What)
		if n <= 0 || isOfPurchase || notice.Corrects != "" {
			standing = append(standing, notice)
		}
		if notice.What == purchase.NoticeVoid {
			n--
		}
	}
	c.notices, c.documents = standing, maps.Clone(c.documents)
	delete(c.documents, "notice")
	e.cases = maps.Clone(e.cases)
	e.cases[number] = c
	return e
}
