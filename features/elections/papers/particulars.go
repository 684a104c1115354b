package papers

import (
	"cmp"
	"context"

	"gongzhi/procedure/election/electing"
)

// partyLabels are the words for the roll's values of Party membership (政治面貌).
var partyLabels = map[string]string{"member": "中共党员", "none": "非中共党员"}

// loadPartyLabels returns a function that completes a person's Party membership from the roll: it returns
// entered, or else what the roll says of the only voter with that name and number. names are the people whom it
// will be asked about.
func (s Source) loadPartyLabels(
	ctx context.Context, e election, names []string,
) (func(name, no, entered string) string, error) {
	lines, err := s.Rolls.Namesakes(ctx, e.kase.Number, names)
	roll := electing.IndexRoll(lines)
	return func(name, no, entered string) string {
		if meant := roll.Find(name, no); len(meant) == 1 {
			return cmp.Or(entered, partyLabels[meant[0].Party])
		}
		return entered
	}, err
}
