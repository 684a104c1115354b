package count

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// The ballot papers of several boxes may be mixed before the votes are read out, so that nobody learns how the few
// voters of one box have voted. One station's sheet then has the votes of them all, and a line for each other box with
// the papers that it has issued and returned. Only that sheet is stored. AddMixedBoxes derives a sheet without votes
// from each line, so that every box is judged and added up like one that was counted alone.

// CodeMixed is the error code for a sheet whose boxes cannot be counted together.
const CodeMixed = "count.mixed"

// BoxPapers is the line of another box on a station's count sheet.
type BoxPapers struct {
	Station  string `json:"station" minLength:"1" maxLength:"30" doc:"the name of the other ballot box, whose papers are counted on this sheet"`
	Issued   int64  `json:"issued" minimum:"0" maximum:"1000000000" doc:"the ballot papers that were issued for that box"`
	Returned int64  `json:"returned" minimum:"0" maximum:"1000000000" doc:"the ballot papers that were taken from that box"`
	SignedIn int64  `json:"signed_in,omitempty" minimum:"0" maximum:"1000000000" doc:"the voters who signed in for that box"`
}

// MixedBox is a BoxPapers with what was known of the box when the line was entered.
type MixedBox struct {
	BoxPapers
	// Apart is set for an over-full mobile box. Its ballot papers are sealed, and are not among the sheet's votes.
	Apart bool `json:"apart,omitempty"`
	// Round is Ballot.Round at the time of the entry.
	Round int `json:"round,omitempty"`
	// Came and Assigned are as in Entry.
	Came     int64 `json:"came,omitempty"`
	Assigned int64 `json:"-"`
}

func (p BoxPapers) count() rules.CountSheet {
	return rules.CountSheet{SignedIn: p.SignedIn, Issued: p.Issued, Returned: p.Returned}
}

// addMixedPapers returns a station's figures with the papers of the boxes that were mixed with its own, so that the
// votes can be compared with them.
func addMixedPapers(s rules.CountSheet, boxes []MixedBox) rules.CountSheet {
	for _, box := range boxes {
		if box.Apart {
			continue
		}
		s.Issued += box.Issued
		s.Returned += box.Returned
		if s.SignedIn > 0 {
			s.SignedIn += max(box.SignedIn, box.Issued)
		}
	}
	return s
}

// mixedCount returns the votes of a sheet that has an entry, with all ballot papers from which they were read.
func (s Sheet) mixedCount() rules.CountSheet { return addMixedPapers(s.Count(), s.First.Boxes) }

// findBox returns the entry's line of a box.
func (e Entry) findBox(station string) (box MixedBox, found bool) {
	box = slicex.First(e.Boxes, func(o MixedBox) bool { return o.Station == station })
	return box, box.Station != ""
}

// entryOf returns one line of e as an entry of that box.
func (e Entry) entryOf(box MixedBox) *Entry {
	return &Entry{
		By:          e.By,
		Name:        e.Name,
		At:          e.At,
		Count:       box.count(),
		Explanation: e.Explanation,
		Came:        box.Came,
		Assigned:    box.Assigned,
	}
}

// entries returns the entries that the sheet has.
func (s Sheet) entries() []*Entry {
	return slicex.Filter([]*Entry{s.First, s.Second}, func(e *Entry) bool { return e != nil })
}

// AddMixedBoxes returns the stored sheets of a ballot, with a sheet for each box that has a line on one of them. That
// replaces the box's own sheet, on which two people cannot have agreed (see CheckBoxes).
func (b Ballot) AddMixedBoxes(stored []Sheet) []Sheet {
	all := slices.Clone(stored)
	for _, host := range stored {
		for _, station := range b.Stations {
			derived, found := b.deriveSheet(host, station.Name)
			if !found {
				continue
			}
			all = slices.DeleteFunc(all, func(s Sheet) bool { return s.Station == station.Name })
			all = append(all, derived)
		}
	}
	return all
}

// deriveSheet returns the sheet of a box from its lines on the sheet host. It is agreed when host is.
func (b Ballot) deriveSheet(host Sheet, station string) (s Sheet, found bool) {
	s = Sheet{Station: station, EnteredOn: host.Station}
	for _, e := range host.entries() {
		box, hasLine := e.findBox(station)
		if !hasLine || !b.isLineInForce(host, box) {
			continue
		}

		s.Apart = box.Apart
		if s.First == nil {
			s.First = e.entryOf(box)
		} else if host.Agreed() {
			s.Second = e.entryOf(box)
		}
	}
	return s, s.First != nil
}

// isLineInForce reports whether a line of the sheet host still stands for its box.
func (b Ballot) isLineInForce(host Sheet, box MixedBox) bool {
	switch {
	case b.hasPolledAgain(box):
		return false
	case box.Apart && !b.isOverfull(box.BoxPapers): // its number of voters has been corrected
		return false
	case b.isVoid(host.Station):
		return host.Agreed() && (box.Apart || b.isVoid(box.Station))
	}
	return true
}

// hasPolledAgain reports whether a repeated poll has discarded the ballot papers that a line reports.
func (b Ballot) hasPolledAgain(box MixedBox) bool {
	repoll := b.LatestDecision(box.Station, elections.Repoll)
	return repoll.Measure != "" && box.Round <= repoll.Round
}

// CheckBoxes refuses an entry for a station that has a line on another sheet, or with a line for a box that cannot be
// counted with it. sheets are the ballot's current ones.
func (b Ballot) CheckBoxes(station string, e Entry, sheets []Sheet) error {
	if host := SheetAt(sheets, station).EnteredOn; host != "" {
		return procedure.Errorf(procedure.Conflict, CodeMixed,
			"%s已列入%s的计票单。如需单独录入，请先更正该计票单。", station, host)
	}
	if len(e.Boxes) > 0 && b.isMobile(station) {
		return procedure.Errorf(procedure.Invalid, CodeMixed, "%s是流动票箱。混合计票的，请在投票站的计票单上录入。", station)
	}

	named := []string{station}
	for _, box := range e.Boxes {
		if err := b.checkStationExists(box.Station); err != nil {
			return err
		}
		if slices.Contains(named, box.Station) {
			return procedure.Errorf(procedure.Invalid, CodeMixed, "%s在计票单上重复，请删去一行。", box.Station)
		}
		named = append(named, box.Station)

		if err := b.CheckCounting(box.Station, e.At); err != nil {
			return err
		}
		if SheetAt(sheets, box.Station).isEnteredElsewhere(station) {
			return procedure.Errorf(procedure.Conflict, CodeMixed,
				"%s已在其他计票单上录入，不能重复计入。请取消勾选，或先更正该计票单。", box.Station)
		}
		if box.SignedIn > 0 && box.Issued > box.SignedIn {
			return procedure.Errorf(procedure.Invalid, rules.CodeSheetIssued,
				"%s发出选票 %d 张，签到仅有 %d 人。请对照纸质计票单核对。", box.Station, box.Issued, box.SignedIn)
		}
	}
	return nil
}

// isEnteredElsewhere reports whether the sheet keeps its box from getting a line on the sheet of host.
func (s Sheet) isEnteredElsewhere(host string) bool {
	if s.EnteredOn != "" {
		return s.EnteredOn != host
	}
	return s.Agreed() || slices.ContainsFunc(s.entries(), func(e *Entry) bool { return len(e.Boxes) > 0 })
}

// checkStillMixed refuses an agreed sheet whose votes include those of a box that no longer counts.
func (b Ballot) checkStillMixed(s Sheet) error {
	for _, box := range s.First.Boxes {
		isExcluded := b.isVoid(box.Station) || b.hasPolledAgain(box) || b.isOverfull(box.BoxPapers)
		if isExcluded && !box.Apart {
			return procedure.Errorf(procedure.Conflict, CodeMixed,
				"%s的计票单含有%s的选票，但该票箱不予计票。录入有误的请更正；选票已混合的，请报街道一并处理。",
				s.Station, box.Station)
		}
	}
	return nil
}

// mixedWith returns the other boxes whose ballot papers were mixed with those of a station.
func mixedWith(sheets []Sheet, station string) []string {
	hostOf := func(s Sheet) string {
		if s.EnteredOn == "" || s.Apart {
			return s.Station
		}
		return s.EnteredOn
	}

	host := hostOf(SheetAt(sheets, station))
	return slicex.FilterMap(sheets, func(s Sheet) (string, bool) {
		return s.Station, s.Station != station && hostOf(s) == host
	})
}
