package ballot

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"time"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// smallChangeDivisor limits a change without a new display to this fraction of a roll's lines and area: a twentieth. It
// is the platform's own figure.
const smallChangeDivisor = 20

// RollChange is how a new version differs from the roll whose display is running. Earlier small changes are part of
// it, because they were not displayed either.
type RollChange struct {
	Added, Removed, Changed []string // the codes of the lines
	// IsOutdated means that no displayed roll fits the vote as it was corrected. Nothing is compared then.
	IsOutdated bool
	// MaxLines is how many lines a small change may add or change.
	MaxLines    int
	HasMuchArea bool
	// LacksObjection means that a line gets another voter without an upheld objection.
	LacksObjection bool
	// AwaitsAnswer means that no objection would be lacking if the unanswered ones were upheld.
	AwaitsAnswer bool
}

// IsEmpty reports whether the rolls differ in nothing but telephone numbers. Those are never displayed, so no rule asks
// for a new display.
func (c RollChange) IsEmpty() bool {
	return !c.IsOutdated && len(c.Added)+len(c.Removed)+len(c.Changed) == 0
}

// HasManyLines reports whether more lines are added or changed than a small change allows.
func (c RollChange) HasManyLines() bool { return len(c.Added)+len(c.Changed) > c.MaxLines }

// IsSmall reports whether few lines and little area are added or changed; a single line is always few. No line may be
// removed. Each upheld objection lets one line get another voter, as areVoterChangesUpheld describes.
func (c RollChange) IsSmall() bool {
	return !c.IsOutdated && len(c.Removed) == 0 && !c.HasManyLines() && !c.HasMuchArea && !c.LacksObjection
}

// KeepsDisplay reports whether the roll's display goes on, in a vote whose rules do or do not allow a small change.
func (c RollChange) KeepsDisplay(allowsSmall bool) bool {
	return c.IsEmpty() || (allowsSmall && c.IsSmall())
}

// CompareWithDisplayed returns how lines differ from the roll whose display began at shown.
func CompareWithDisplayed(ctx context.Context, r Reader, p Poll, shown time.Time, lines []Line) (RollChange, error) {
	displayed, isCurrent, err := findDisplayedVersion(ctx, r, p, shown)
	if err != nil || !isCurrent {
		return RollChange{IsOutdated: true}, err
	}
	if lines, err = withDigestsOf(ctx, r, p.Number, displayed.Version, lines); err != nil {
		return RollChange{}, err
	}

	change := RollChange{MaxLines: max(1, displayed.Lines/smallChangeDivisor)}
	added := indexByCode(lines)
	voterChanged := make(map[string]bool, len(lines)) // keyed by the code of each line, whether displayed or added
	var changedArea int64
	for was, err := range iterateRollLines(ctx, r, p.Number, displayed.Version) {
		if err != nil {
			return RollChange{}, err
		}
		is := added[was.Code]
		if is == nil {
			change.Removed = append(change.Removed, was.Code)
			continue
		}
		delete(added, was.Code)

		if !looksAlike(was, *is) {
			change.Changed = append(change.Changed, was.Code)
			changedArea += max(is.Area-was.Area, was.Area-is.Area)
		}
		voterChanged[was.Code] = !hasSameVoter(was, *is)
	}

	change.Added = slices.Sorted(maps.Keys(added))
	for _, line := range added {
		changedArea += line.Area
		voterChanged[line.Code] = false
	}
	change.HasMuchArea = p.Options.Counting == rules.ByOwner && changedArea > displayed.Total.Area/smallChangeDivisor

	objections, err := r.Objections(ctx, p.Number, "roll")
	objections = slicex.Filter(objections, func(o Objection) bool { return !displayed.At.After(o.At) })
	upheld := slicex.Filter(objections, func(o Objection) bool { return o.Upheld })
	undismissed := slicex.Filter(objections, func(o Objection) bool { return o.Upheld || o.Answered == nil })
	change.LacksObjection = !areVoterChangesUpheld(voterChanged, upheld)
	change.AwaitsAnswer = change.LacksObjection && areVoterChangesUpheld(voterChanged, undismissed)
	return change, err
}

// findDisplayedVersion returns the version of the roll whose display began at shown. isCurrent is false if there is
// none, or if a correction of the vote has outdated it.
func findDisplayedVersion(
	ctx context.Context, r Reader, p Poll, shown time.Time,
) (displayed RollVersion, isCurrent bool, err error) {
	versions, err := r.RollVersions(ctx, p.Number)
	i := slices.IndexFunc(versions, func(v RollVersion) bool { return !v.At.After(shown) })
	if err != nil || i < 0 {
		return RollVersion{}, false, err
	}
	return versions[i], versions[i].Version > p.OutdatedRoll, nil
}

func indexByCode(lines []Line) map[string]*Line {
	byCode := make(map[string]*Line, len(lines))
	for i := range lines {
		byCode[lines[i].Code] = &lines[i]
	}
	return byCode
}

// looksAlike reports whether two versions of a line agree in everything but the telephone number.
func looksAlike(was, is Line) bool {
	is.Contact = was.Contact
	return reflect.DeepEqual(was, is)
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
