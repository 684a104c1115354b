package ballot

import (
	"context"
	"reflect"
	"slices"
	"time"

	"gongzhi/procedure/slicex"
	"gongzhi/rules"
)

// smallChangeDivisor limits a change without a new display to this fraction of a roll's lines and area: a twentieth. It
// is the platform's own figure.
const smallChangeDivisor = 20

// IsSmallChange reports whether lines differ little from the roll whose display began at shown. They do if few lines
// and little area are added or changed; a single line is always few. No line may be removed. Each upheld objection
// to that roll lets one line get another voter, as areVoterChangesUpheld describes.
// Earlier small changes count too, because they were not displayed either.
func IsSmallChange(ctx context.Context, r Reader, p Poll, shown time.Time, lines []Line) (bool, error) {
	versions, err := r.RollVersions(ctx, p.Number)
	if err != nil {
		return false, err
	}
	i := slices.IndexFunc(versions, func(v RollVersion) bool { return !v.At.After(shown) })
	if i < 0 || versions[i].Version <= p.OutdatedRoll {
		return false, nil
	}
	displayed := versions[i]

	objections, err := r.Objections(ctx, p.Number, "roll")
	if err != nil {
		return false, err
	}
	upheld := slicex.Filter(objections, func(o Objection) bool { return o.Upheld && !displayed.At.After(o.At) })

	added := make(map[string]*Line, len(lines))
	for i := range lines {
		added[lines[i].Code] = &lines[i]
	}

	voterChanged := make(map[string]bool, len(lines)) // keyed by the code of each line, whether displayed or added
	var changedLines int
	var changedArea int64
	for was, err := range iterateRollLines(ctx, r, p.Number, displayed.Version) {
		is := added[was.Code]
		if err != nil || is == nil {
			return false, err
		}
		delete(added, was.Code)

		if !reflect.DeepEqual(was, *is) {
			changedLines++
			changedArea += max(is.Area-was.Area, was.Area-is.Area)
		}
		voterChanged[was.Code] = !hasSameVoter(was, *is)
	}
	for _, line := range added {
		changedLines++
		changedArea += line.Area
		voterChanged[line.Code] = false
	}

	hasFewLines := changedLines <= max(1, displayed.Lines/smallChangeDivisor)
	hasLittleArea := p.Options.Counting != rules.ByOwner || changedArea <= displayed.Total.Area/smallChangeDivisor
	return hasFewLines && hasLittleArea && areVoterChangesUpheld(voterChanged, upheld), nil
}

// areVoterChangesUpheld reports whether each line with another voter has an upheld objection of its own. An objection
// that gives the exact code of a line covers only that line. Any other covers any one line, because people name no
// line or write it in their own way, such as 102 for 3-102.
func areVoterChangesUpheld(voterChanged map[string]bool, upheld []Objection) bool {
	named := map[string]bool{}
	spare := 0
	for _, o := range upheld {
		_, isCode := voterChanged[o.Line]
		if isCode {
			named[o.Line] = true
		} else {
			spare++
		}
	}

	for code, isChanged := range voterChanged {
		if isChanged && !named[code] {
			spare--
		}
	}
	return spare >= 0
}

// hasSameVoter reports whether two versions of a line agree in all that decides whether it has a vote, and whose it is.
func hasSameVoter(was, is Line) bool {
	hasSameOwners := slices.Equal(was.Owners, is.Owners) && was.Buyer == is.Buyer && was.Developer == is.Developer
	hasSameSpeaker := was.Voter == is.Voter && was.Guardian == is.Guardian
	return hasSameOwners && hasSameSpeaker && was.Use == is.Use && was.Delivered == is.Delivered
}
