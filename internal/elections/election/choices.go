package election

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/elections"
)

// This file supplies the options of the form fields in which a user picks people from a list instead of typing their
// names.

// listChoices returns the lists of people that the form widget "among" offers: "vetted" nominees and "standing"
// candidates (both without the withdrawn and the elected), "elected", and "reinstatable" (people who left the list and
// may be put back). It also returns the "groups" of the roll.
func (i Shared) listChoices(ctx context.Context, number string, raw []byte) (map[string][]elections.Choice, error) {
	f, err := i.parse(raw)
	if err != nil {
		return nil, err
	}

	h, err := f.loadHistory(ctx, i, number)
	if err != nil {
		return nil, err
	}
	elected := h.last.winners()
	lists := map[string][]elections.Choice{"vetted": {}, "standing": {}, "elected": {}, "reinstatable": {}}
	groups, err := i.GroupsOn(ctx, number)
	if err != nil {
		return nil, err
	}

	lists["groups"] = []elections.Choice{}
	for _, group := range groups {
		lists["groups"] = append(lists["groups"], elections.Choice{Name: group})
	}
	for _, name := range union(h.reinstatable, slices.Concat(h.leaverNames(), h.struck, h.diedBefore)...) {
		lists["reinstatable"] = append(lists["reinstatable"], elections.Choice{Name: name})
	}

	for list, people := range map[string][]Person{"vetted": h.vetted, "standing": h.standing} {
		for _, p := range people {
			if p.isAmong(slices.Concat(h.withdrawn, f.Disqualified, elected)) {
				continue
			}
			choice, err := p.choice()
			if err != nil {
				return nil, err
			}
			lists[list] = append(lists[list], choice)
		}
	}

	for _, name := range elected {
		lists["elected"] = append(lists["elected"], elections.Choice{Name: name})
	}
	if h.last == nil {
		return lists, nil
	}

	for _, c := range h.last.nextContests(f) { // write-ins stand in a second ballot by their votes
		for _, name := range c.Candidates {
			if !elections.HasName(h.withdrawn, name) &&
				!slices.ContainsFunc(h.standing, func(p Person) bool { return p.isAmong([]string{name}) }) {
				lists["standing"] = append(lists["standing"], elections.Choice{Name: name})
			}
		}
	}

	return lists, nil
}

// choice returns the person as a Choice, with the person's row of the form as its values.
func (p Person) choice() (elections.Choice, error) {
	c := elections.Choice{Name: p.Name}
	p.Name = p.typedName()
	raw, err := json.Marshal(p)
	if err != nil {
		return c, err
	}
	err = json.Unmarshal(raw, &c.Values)
	return c, err
}
