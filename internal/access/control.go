package access

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/record"
)

// Whoever creates an account or resets it could sign in to it, and is said to control it. This file finds everybody
// who controlled an account at a given moment, so that one person cannot use two accounts to pass a step that needs
// two people.

// Controllers maps the login of each person who could have used an account at some moment to the chain of controls (see
// record.Control) that gave that person access. The chain is empty for the account's holder.
type Controllers map[string][]record.Control

// ControllersOf returns the holder of act's account and all who could use it at act.At (zero means now), because they
// created or reset it, directly or through another account (see record.Control). It ignores the controls for which
// IsTrusted is true in area.
func (dir *Directory) ControllersOf(ctx context.Context, area string, act record.Act) (Controllers, error) {
	controls, err := dir.Reader.Controls(ctx, act.User)
	if err != nil {
		return nil, err
	}
	return dir.findControllers(controls, area, act), nil
}

// findControllers returns the holder of act's account and everybody who controlled it at the time of act,
// according to controls.
func (dir *Directory) findControllers(controls []record.Control, area string, act record.Act) Controllers {
	found := Controllers{act.User: nil}
	seen := map[string]bool{}
	var follow func(user string, at time.Time, through []record.Control)

	follow = func(user string, at time.Time, through []record.Control) {
		for _, c := range slices.Backward(controls) {
			if c.User != user || seen[c.ID] || !c.Holds(at) || IsTrusted(c, area) {
				continue
			}
			seen[c.ID] = true
			chain := append(slices.Clone(through), c)
			earlier, known := found[c.By]
			// a reset weighs more than a creation
			if !known || (c.By != act.User && record.AnyReset(chain) && !record.AnyReset(earlier)) {
				found[c.By] = chain
			}
			follow(c.By, c.At, chain)
		}
	}

	if act.At.IsZero() {
		act.At = dir.Clock.Now()
	}
	follow(act.User, act.At, nil)
	return found
}

// IsTrusted reports whether two-person checks in area ignore the control c. They do if c.Anchor covers area, which
// means that the controlled account is that of a first administrator, operator or auditor there.
func IsTrusted(c record.Control, area string) bool {
	return c.Anchor != "" && strings.HasPrefix(area, c.Anchor)
}

// SharedWith reports whether one person could have used both accounts, and through which controls.
func (a Controllers) SharedWith(b Controllers) (through []record.Control, one bool) {
	for person, chain := range a {
		if other, both := b[person]; both {
			through, one = slices.Concat(through, chain, other), true
		}
	}
	return DistinctControls(through), one
}

// DistinctControls sorts controls by time, in place, and returns them without duplicates.
func DistinctControls(controls []record.Control) []record.Control {
	slices.SortFunc(controls, func(a, b record.Control) int {
		return cmp.Or(a.At.Compare(b.At), strings.Compare(a.User+" "+a.ID, b.User+" "+b.ID))
	})
	return slices.CompactFunc(controls, func(a, b record.Control) bool { return a.ID == b.ID })
}

// DescribeControls returns Chinese text, without a final full stop, that says who did what to which account and when.
func DescribeControls(controls []record.Control) string {
	sentences := make([]string, len(controls))
	for i, c := range controls {
		sentences[i] = c.Sentence()
		switch {
		case c.Claimed.IsZero():
			sentences[i] += "，该用户尚未修改密码"
		case !c.Cleared.IsZero():
			sentences[i] += "，现已完成身份核实，但此前的办理发生在该用户最近一次修改密码之前"
		}
	}
	return strings.Join(sentences, "；")
}
