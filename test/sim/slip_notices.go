package sim

import (
	"maps"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/purchases/purchase"
)

// This file finds the notices that a correction cannot bring in line with those of the clean run.

// tenderTerms are the fields on which suppliers compete. A tender that has ended was held on the published ones, so
// its notices stand.
var tenderTerms = []string{
	"nature", "communities", "steady", "channel", "start", "intent_on", "urgent", "no_consortia", "lots", "renewals",
	"reserve", "from", "until", "budget", "ceiling", "deposit", "kept", "kept_small", "need", "qualifications",
	"weight", "deduction", "consortium_deduction", "criteria", "advance_rate", "bond_rate",
}

// countTendersOnOldTerms returns how many tenders of the case have been cancelled so far, or 0 unless the slip
// is in their terms.
func (s *slipRun) countTendersOnOldTerms() (n int) {
	if s.states[s.number].Kind != purchase.Kind || !slices.Contains(tenderTerms, s.value.path[0]) {
		return 0
	}
	for _, notice := range s.ReadPage(s.number).Notices {
		if notice.What == purchase.NoticeVoid {
			n++
		}
	}
	return n
}

// withoutTenders returns a copy of e without what the first n tenders of a case have published before
// their cancellation.
func (e ending) withoutTenders(number string, n int) ending {
	return e.withoutNotices(number, func(notice cases.NoticeView) bool {
		isOfPurchase := slices.Contains([]string{
			purchase.NoticeNeed, purchase.NoticeIntent, purchase.NoticeVoid,
		}, notice.What)
		isOfTender := n > 0 && !isOfPurchase && notice.Corrects == ""
		if notice.What == purchase.NoticeVoid {
			n--
		}
		return isOfTender
	})
}

// listOmittedNotices returns the codes of the notices that the slip had omitted, and that cannot have the clean run's
// text: a running case has published them with the correction, on the facts of that day, and a closed one publishes
// only corrections. before are the notices from before the correction.
func (s *slipRun) listOmittedNotices(before []cases.NoticeView) (codes []string) {
	now := s.ReadPage(s.number).Notices
	for _, n := range s.clean.ending.cases[s.number].Notices {
		isMadeUp := hasNotice(now, n.What) && !s.made.preview.GoesBack
		if !hasNotice(before, n.What) && (isMadeUp || s.made.closed) {
			codes = append(codes, n.What)
		}
	}
	return codes
}

func hasNotice(notices []cases.NoticeView, code string) bool {
	return slices.ContainsFunc(notices, func(n cases.NoticeView) bool { return n.What == code })
}

// withoutNotices returns a copy of e without some notices of a case; drop sees each in order. The printed notices
// cannot be told apart, so it leaves out all of them if it drops one.
func (e ending) withoutNotices(number string, drop func(cases.NoticeView) bool) ending {
	c := e.cases[number]
	kept := slices.DeleteFunc(slices.Clone(c.Notices), drop)
	if len(kept) == len(c.Notices) {
		return e
	}
	c.Notices, c.documents = kept, maps.Clone(c.documents)
	delete(c.documents, "notice")
	e.cases = maps.Clone(e.cases)
	e.cases[number] = c
	return e
}
