package count

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A doubt is a figure on a polling station's count sheet that is possible but implausible, such as many ballot papers
// that were issued and never returned. The user is asked to check the figure or to explain it.

// CodeDoubtful is the error code for an implausible count sheet that has no explanation.
const CodeDoubtful = "count.doubtful"

// UnreturnedFigure is the share of a station's ballots, in per cent, that may stay out of the box
// without an explanation.
const UnreturnedFigure = "sheet_unreturned"

// excessFormat says that a station has issued more ballot papers than its own groups have voters.
const excessFormat = "发出选票 %d 张，在本站投票的小组仅有 %d 名选民"

// withheldDoubt stands for the doubts about a sheet's votes, where those could reveal the votes of a mobile box.
const withheldDoubt = "各栏的票数须核对"

// doubt is an implausible fact on a sheet. check is what the user who enters the sheet should verify.
type doubt struct{ fact, check string }

type doubts []doubt

// add appends a doubt: format and args describe the implausible fact, and check tells the user what to verify.
func (d *doubts) add(check, format string, args ...any) {
	*d = append(*d, doubt{fmt.Sprintf(format, args...), check})
}

// CheckPlausible returns an error if an entry that passed Check is implausible and has no explanation. It does not
// read any other user's entry.
func (b Ballot) CheckPlausible(station string, e Entry) error {
	found := append(b.findPaperDoubts(station, e), b.findVoteDoubts(e)...)
	for _, box := range e.Boxes {
		for _, d := range b.findPaperDoubts(box.Station, *e.entryOf(box)) {
			found = append(found, doubt{box.Station + d.fact, d.check})
		}
	}
	if len(found) == 0 || e.Explanation != "" {
		return nil
	}

	lines := slicex.Map(found, func(d doubt) string { return d.fact + "（" + d.check + "）" })
	return procedure.Errorf(procedure.Invalid, CodeDoubtful,
		"%s的计票单有疑点：%s。请对照纸质计票单核对；确认无误的，请在「说明」中写明原因后提交。",
		station, strings.Join(lines, "；"))
}

// doubtsOnAgreedSheet returns the doubts and explanations of s, which is an agreed one of sheets. ok is false if there
// are no doubts. Both are published. So if a sheet has the votes of mobile boxes alone, its votes raise no doubt, those
// of the other sheets raise one without figures, and whatever may explain such a doubt is left out.
func (b Ballot) doubtsOnAgreedSheet(s Sheet, sheets []Sheet) (q elections.Questioned, ok bool) {
	entry := s.agreedEntry()
	found := b.findPaperDoubts(s.Station, entry)
	onVotes := b.findVoteDoubts(entry)

	switch {
	case b.mayQuoteExplanations(s, sheets):
		found = append(found, onVotes...)
		q.Explanations = s.explanations()
	case len(onVotes) > 0 && !b.hasOnlyMobilePapers(s):
		found = append(found, doubt{fact: withheldDoubt})
	}

	q.Station = s.Station
	q.Doubts = slicex.Map(found, func(d doubt) string { return d.fact })
	return q, len(q.Doubts) > 0
}

// mayQuoteExplanations reports whether the explanations of an agreed sheet concern no votes that are withheld.
func (b Ballot) mayQuoteExplanations(s Sheet, sheets []Sheet) bool {
	if host := SheetAt(sheets, s.EnteredOn); host.Agreed() { // a mixed box repeats its host's explanations
		s = host
	}
	return !b.hasMobileVotes(sheets) || len(b.findVoteDoubts(s.agreedEntry())) == 0
}

// agreedEntry returns the later entry of an agreed sheet, with the figures that count.
func (s Sheet) agreedEntry() Entry {
	last := *s.Second // it was compared with the handouts as they stand
	if s.First.At.After(last.At) {
		last = *s.First
	}
	last.Count = s.Count()
	last.Uncounted = s.isUncounted()
	return last
}

// explanations returns the different explanations of an agreed sheet's two entries.
func (s Sheet) explanations() (said []string) {
	for _, e := range []*Entry{s.First, s.Second} {
		if e.Explanation != "" && !slices.Contains(said, e.Explanation) {
			said = append(said, e.Explanation)
		}
	}
	return said
}

// DescribeExcess says that a station's agreed sheet has issued more ballot papers than its own groups have voters. It
// returns "" if that is not so, or if assigned, the number of those voters, is 0. It quotes the sheet's explanations,
// unless they could reveal the votes of a mobile box.
func (b Ballot) DescribeExcess(sheets []Sheet, station string, assigned int64) string {
	s := SheetAt(sheets, station)
	if !s.Agreed() || assigned == 0 || s.First.Count.Issued <= assigned {
		return ""
	}
	text := fmt.Sprintf(excessFormat, s.First.Count.Issued, assigned)
	mayQuote := !b.isMobile(station) && b.mayQuoteExplanations(s, sheets)
	if said := s.explanations(); mayQuote && len(said) > 0 {
		text += "（说明：" + strings.Join(said, "；") + "）"
	}
	return text
}

// WhyLeftOut returns why the ballots of a station are in no total, or "" if they count.
func (b Ballot) WhyLeftOut(s Sheet) string {
	if b.isVoid(s.Station) {
		return strings.TrimSuffix(b.BoxNote(s.Station), "。")
	}
	box := b.station(s.Station)
	if box.Mobile > 0 && s.Agreed() && len(rules.CheckMobileBox(s.First.Count, box.MobileVoters())) > 0 {
		return fmt.Sprintf("收回的选票多于公布的流动投票人数 %s，该票箱不予计票", describeVoters(box))
	}
	return ""
}

// findPaperDoubts returns what is implausible in a box's own ballot papers, such as more returned than issued.
func (b Ballot) findPaperDoubts(station string, e Entry) (d doubts) {
	if b.isCalledOff(e) {
		return nil
	}

	s := e.Count
	switch lost := s.Issued - s.Returned; {
	case s.Issued == 0 && s.Returned == 0:
		if !b.isMobile(station) { // a mobile box may well stay unused
			d.add("是否无人投票", "发出和收回的选票均为 0")
		}
	case lost < 0:
		d.add("两项数据是否填写颠倒", "收回选票 %d 张，比发出的 %d 张多 %d 张", s.Returned, s.Issued, -lost)
	case s.Returned == 0, b.Unreturned > 0 && lost*100 > s.Issued*b.Unreturned:
		d.add("是否遗漏票箱，或误计入未发出的选票", "发出选票 %d 张，有 %d 张未收回", s.Issued, lost)
	}

	switch box := b.station(station); {
	case box.Mobile == 0:
	case s.Returned > box.MobileVoters():
		d.add("数字无误的，该票箱不予计票，其选票不得混合", "收回选票 %d 张，公布的流动投票人仅有 %s", s.Returned, describeVoters(box))
	case s.Issued > box.MobileVoters():
		d.add("每人限领一张", "发出选票 %d 张，公布的流动投票人仅有 %s", s.Issued, describeVoters(box))
	}

	if e.Assigned > 0 && s.Issued > e.Assigned {
		d.add("投票站是否填写有误，或有其他投票站的选民在本站投票", excessFormat, s.Issued, e.Assigned)
	}
	if isRegisterKept(e.Came, s.Issued) && e.Came != s.Issued {
		d.add("领票登记是否有漏记、错记", "发出选票 %d 张，领票登记为 %d 人", s.Issued, e.Came)
	}
	if s.SignedIn > s.Issued {
		d.add("是否有选民签到后未领票", "签到 %d 人，发出选票仅有 %d 张", s.SignedIn, s.Issued)
	}
	return d
}

// isRegisterKept reports whether a station has recorded its handouts here. One that has recorded fewer than ten, and
// fewer than a tenth of them, has changed to the paper register, so their number says nothing about its sheet.
func isRegisterKept(came, issued int64) bool { return came >= 10 || (came > 0 && 10*came >= issued) }

// findVoteDoubts returns what is implausible in the votes of an entry.
func (b Ballot) findVoteDoubts(e Entry) (marks doubts) {
	if e.Uncounted {
		return nil
	}

	s := b.knownSpellings().respellSheet(addMixedPapers(e.Count, e.Boxes))
	for _, c := range b.Contests() {
		if i := slices.IndexFunc(s.Offices, func(o rules.OfficeCount) bool { return o.Office == c.Office }); i >= 0 {
			marks.checkOffice(c, s.Offices[i], s.Returned)
		}
	}
	return marks
}

// checkOffice adds doubts for ballots that an office's counts leave unexplained, and for figures that seem misplaced.
func (d *doubts) checkOffice(c rules.Contest, o rules.OfficeCount, returned int64) {
	label, marked := c.Office.Label(), returned-o.Void-o.Blank
	if o.Void+o.Blank > marked {
		d.add("是否误将得票数填入该行", "%s的无效票 %d 张、弃权票 %d 张，超过收回选票的一半", label, o.Void, o.Blank)
	}

	var marks, against int64
	var candidates []rules.Votes
	for _, v := range o.Votes {
		marks, against = marks+totalMarks(v), against+v.Against
		if slices.Contains(c.Candidates, v.Name) {
			candidates = append(candidates, v)
		}
	}

	if marks < marked { // each of these ballots has at least one mark
		d.add("是否遗漏得票、反对票、无效票或弃权票",
			"%s收回的 %d 张选票里，有 %d 张既没有计入得票，也不是无效票、弃权票", label, returned, marked-marks)
		return
	}

	// Many sheets note only the votes for. One complete line shows that this one notes every mark.
	recall := c.Office == rules.Recalled
	if recall ||
		slices.ContainsFunc(candidates, func(v rules.Votes) bool { return v.For < marked && totalMarks(v) >= marked }) {
		for _, v := range candidates {
			if totalMarks(v) < marked {
				d.add("是否漏填一栏，或数字填写颠倒", "%s%s的赞成、反对、弃权共 %d 票，比有效票少 %d 票",
					label, v.Name, totalMarks(v), marked-totalMarks(v))
			}
		}
	}

	opposed := len(candidates) > 1 &&
		!slices.ContainsFunc(candidates, func(v rules.Votes) bool { return v.For >= v.Against })
	if opposed && !recall && against <= c.Seats*marked {
		d.add("赞成和反对两栏是否填写颠倒", "%s每位候选人的反对票都多于赞成票", label)
	}
}

func totalMarks(v rules.Votes) int64 { return v.For + v.Against + v.Abstain }
