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
// to that roll lets one line get another voter, whichever line it names, because people write a line in many ways.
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
	upheld := slicex.Count(objections, func(o Objection) bool { return o.Upheld && !displayed.At.After(o.At) })

	added := make(map[string]*Line, len(lines))
	for i := range lines {
		added[lines[i].Code] = &lines[i]
	}

	var changedLines, changedVoters int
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
		if !hasSameVoter(was, *is) {
			changedVoters++
		}
	}
	for _, line := range added {
		changedLines++
		changedArea += line.Area
	}

	hasFewLines := changedLines <= max(1, displayed.Lines/smallChangeDivisor)
	hasLittleArea := p.Options.Counting != rules.ByOwner || changedArea <= displayed.Total.Area/smallChangeDivisor
	return hasFewLines && hasLittleArea && changedVoters <= upheld, nil
}

// hasSameVoter reports whether two versions of a line agree in all that decides whether it has a vote, and whose it is.
func hasSameVoter(was, is Line) bool {
	hasSameOwners := slices.Equal(was.Owners, is.Owners) && was.Buyer == is.Buyer && was.Developer == is.Developer
	hasSameSpeaker := was.Voter == is.Voter && was.Guardian == is.Guardian
	return hasSameOwners && hasSameSpeaker && was.Use == is.Use && was.Delivered == is.Delivered
}
