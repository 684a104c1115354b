package count

import (
	"fmt"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A mobile box (流动票箱) is a ballot box that is carried to voters who are registered for it. Its ballot papers are
// mixed with those of a station (see mixed.go) or counted alone. It is left out of the total if it is over-full, that
// is, holds more ballot papers than it may.

// station returns the ballot's station with a name, or the zero value.
func (b Ballot) station(name string) elections.Station {
	return slicex.First(b.Stations, func(o elections.Station) bool { return o.Name == name })
}

func (b Ballot) isMobile(station string) bool { return b.station(station).Mobile > 0 }

// isOverfull reports whether the papers are those of a mobile box that holds more than it may.
func (b Ballot) isOverfull(papers BoxPapers) bool {
	box := b.station(papers.Station)
	return box.Mobile > 0 && len(rules.CheckMobileBox(papers.count(), box.MobileVoters())) > 0
}

// describeVoters says how many people may vote in a mobile box: 3 人.
func describeVoters(box elections.Station) string {
	if box.Struck > 0 {
		return fmt.Sprintf("%d 人（不含已除名的 %d 人）", box.MobileVoters(), box.Struck)
	}
	return fmt.Sprintf("%d 人", box.Mobile)
}

// droppedBoxes returns the mobile boxes that no decision has voided, and that are left out because they are over-full.
func (b Ballot) droppedBoxes(sheets []Sheet) []string {
	return slicex.FilterMap(b.Stations, func(s elections.Station) (string, bool) {
		return s.Name, !b.isVoid(s.Name) && b.WhyLeftOut(SheetAt(sheets, s.Name)) != ""
	})
}

// mobileBoxNote returns the sentence of a result about a mobile box that nobody has used or that is dropped, or "".
func (b Ballot) mobileBoxNote(s Sheet) string {
	if !b.isMobile(s.Station) || b.isVoid(s.Station) || !s.Agreed() {
		return ""
	}
	switch counted := s.First.Count; {
	case counted.Issued == 0 && counted.Returned == 0:
		return s.Station + "无人使用。"
	case b.WhyLeftOut(s) != "":
		return fmt.Sprintf("%s另发出选票 %d 张，收回 %d 张，未计入合计。",
			s.Station, counted.Issued, counted.Returned)
	}
	return ""
}
