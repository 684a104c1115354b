package election

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// A voter may write in the name of a person who is not a candidate (另选他人). This file works out which person on
// the roll, the official list of voters, such a name means.

// resolveWriteIns maps written-in names to the names under which their votes are counted. It handles only names with
// a remark in brackets that identifies one voter on the roll. A candidate gets the name on the ballot paper. Anybody
// else gets the name on the roll, with the roll number if several voters share it. Without a roll it uses the form's
// roll numbers.
func (i Shared) resolveWriteIns(
	ctx context.Context, number string, raw []byte, names []string,
) (map[string]string, error) {
	f, err := i.parse(raw)
	if err != nil {
		return nil, err
	}

	lines, err := i.Namesakes(ctx, number, names)
	if err != nil {
		return nil, err
	}
	imported := len(lines) > 0
	if !imported {
		lines = rollLinesFromMentions(f.mentions())
	}

	roll, resolved := elections.IndexRoll(lines), map[string]string{}
	for _, name := range names {
		meant := roll.FindByRemark(name)
		if len(meant) != 1 {
			continue
		}

		line := meant[0]
		candidate := slices.IndexFunc(f.People, func(p Person) bool {
			return (imported || p.No != "") && slices.Equal(roll.Find(p.typedName(), p.No), meant)
		})

		namesake := slices.ContainsFunc(lines, func(l elections.RollLine) bool {
			return l != line && identity.SameName(l.Name, line.Name)
		})
		switch {
		case candidate >= 0:
			resolved[name] = f.People[candidate].Name
		case namesake || !imported:
			resolved[name] = elections.WithRollNumber(line.Name, line.No)
		default:
			resolved[name] = line.Name
		}
	}

	return resolved, nil
}

// listElectedOrganisers returns the elected write-ins who have the name of a member of the election committee. A
// nominee has left that committee, but a write-in has run the election to its end.
func (i Shared) listElectedOrganisers(raw []byte, elected []string) ([]string, error) {
	f, err := i.parse(raw)
	serving := slicex.Map(f.sittingOrganisers(), identity.BareName)
	return slices.DeleteFunc(slices.Clone(elected), func(name string) bool {
		return f.isNominee(name, "") || !slices.Contains(serving, identity.BareName(name))
	}), err
}
