package ballot

import (
	"slices"
	"strings"

	"gongzhi/rules"
)

// BuildVoters runs the steps of Freeze without a store. It returns the voters by number, their total
// weight and the codes of the units that do not count.
func BuildVoters(number string, lines []Line, o rules.RollOptions, s Secret) ([]Voter, rules.Weight, []string, error) {
	order := DeliveryOrder(lines)
	each := func(yield func(Line, error) bool) {
		for _, i := range order {
			if !yield(lines[i], nil) {
				return
			}
		}
	}

	roll, again, err := groupLinesIntoHeads(each, len(lines), o)
	if err != nil {
		return nil, rules.Weight{}, nil, err
	}

	voters := make([]Voter, 0, len(roll.Entries))
	for v, err := range iterateVoters(number, again, roll, s) {
		if err != nil {
			return nil, rules.Weight{}, nil, err
		}
		voters = append(voters, v)
	}

	slices.SortFunc(voters, func(a, b Voter) int { return strings.Compare(a.No, b.No) })
	return voters, roll.Total, roll.Excluded, nil
}
