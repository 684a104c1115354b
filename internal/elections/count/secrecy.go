package count

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
)

// The few voters of a mobile box are known, so its votes must not be shown. They also follow from the total and the
// votes of the other stations. This file decides when the votes of single sheets are therefore withheld.

// WithholdsVotes reports whether the votes of the ballot's single sheets could reveal those of a mobile box. readings
// are all entries that were ever made for the ballot, since a replaced one reveals as much as a current one.
func (b Ballot) WithholdsVotes(readings []Reading) bool {
	return slices.ContainsFunc(b.Stations, func(s elections.Station) bool {
		return s.Mobile > 0 && !isBoxConcealed(s.Name, readings)
	})
}

// isBoxConcealed reports whether the box is reported, and no readings differ by just its votes.
func isBoxConcealed(box string, readings []Reading) bool {
	isReported := false
	includesBox := map[string]bool{} // keyed by station
	for _, r := range readings {
		line, hasLine := r.findBox(box)
		isReported = isReported || hasLine || r.Station == box
		isMixedIn := hasLine && !line.Apart && line.Returned > 0

		before, isRepeated := includesBox[r.Station]
		switch {
		case r.Station == box && r.Count.Returned > 0:
			return false
		case isMixedIn && r.Count.Returned == 0: // the station has no ballot papers of its own to mix them with
			return false
		case isRepeated && before != isMixedIn:
			return false
		}
		includesBox[r.Station] = isMixedIn
	}
	return isReported
}

// hasMobileVotes reports whether one of the sheets has the votes of mobile boxes alone.
func (b Ballot) hasMobileVotes(sheets []Sheet) bool {
	return slices.ContainsFunc(sheets, func(s Sheet) bool { return s.EnteredOn == "" && b.hasOnlyMobilePapers(s) })
}

// hasOnlyMobilePapers reports whether a sheet has ballot papers, and all of them are from mobile boxes.
func (b Ballot) hasOnlyMobilePapers(s Sheet) bool {
	switch {
	case s.First == nil:
		return false
	case s.First.Count.Returned > 0:
		return b.isMobile(s.Station)
	}
	return slices.ContainsFunc(s.First.Boxes, func(box MixedBox) bool {
		return b.isMobile(box.Station) && !box.Apart && box.Returned > 0
	})
}

// countsOnlyMobileBoxes reports whether some ballot papers count, and all of them are from mobile boxes.
func (b Ballot) countsOnlyMobileBoxes(sheets []Sheet) bool {
	used := slicex.Filter(sheets, func(s Sheet) bool {
		return s.Agreed() && s.First.Count.Returned > 0 && b.WhyLeftOut(s) == ""
	})
	return len(used) > 0 && !slices.ContainsFunc(used, func(s Sheet) bool { return !b.isMobile(s.Station) })
}

// mayUseVotes reports whether a published statement about a void box may rest on the votes of its sheet.
func (b Ballot) mayUseVotes(sheets []Sheet, station string) bool {
	s := SheetAt(sheets, station)
	if s.EnteredOn != "" && !s.Apart {
		s = SheetAt(sheets, s.EnteredOn)
	}
	return s.Agreed() && !b.hasOnlyMobilePapers(s)
}
