package ballot

import (
	"cmp"
	"context"
	"strings"

	"gongzhi/rules/identity"
)

// WallLine is a line of the roll as posted on the notice board: voters can find their own entry, but cannot read
// anybody's full name, identity number or telephone.
type WallLine struct {
	Building string
	Code     string
	Names    string // 张*、李*
	Area     int64  // 0.01 m²; a household or a resident has none
	Speaker  string // who votes for joint owners or for a minor, masked
}

// ReadWallRoll returns the newest version of a roll and its lines in roll order, with names masked for
// the notice board.
func ReadWallRoll(ctx context.Context, r Reader, number string) (RollVersion, []WallLine, error) {
	v, err := NewestRoll(ctx, r, number)
	if err != nil {
		return v, nil, err
	}
	wall := make([]WallLine, 0, v.Lines)
	for l, err := range iterateRollLines(ctx, r, number, v.Version) {
		if err != nil {
			return v, nil, err
		}
		wall = append(wall, l.wallLine())
	}
	return v, wall, nil
}

// wallLine returns the line with masked names, for the notice board.
func (l Line) wallLine() WallLine {
	w := WallLine{Building: l.Building, Code: l.Code, Area: l.Area}
	names := l.mapOwners(func(o Owner) string { return identity.MaskName(o.Name) })
	w.Names = strings.Join(names, "、")
	if l.Developer {
		w.Names = DeveloperName
	}
	if speaker := cmp.Or(l.Guardian, l.Voter); speaker != "" {
		w.Speaker = identity.MaskName(speaker)
	}
	return w
}
