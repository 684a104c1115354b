package worklist

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// A department needs approval, called an admission, before it may give work to communities. Approved work becomes an
// item on the district's list of community work. This file finds out which communities such an item applies to.

// AdmittedCommunities returns the codes of the communities that an admission's form names. Its list item
// binds only these.
func AdmittedCommunities(form []byte) []string {
	var f struct{ Communities []string }
	_ = json.Unmarshal(form, &f) // a form of another shape names none
	return f.Communities
}

// Admissions is the read access needed to tell which communities an admitted item binds.
type Admissions interface {
	procedure.Cases
	procedure.Merges
}

// UnboundCommunities finds the admitted list items that text matches on a day. It returns, by item number, those of the
// given communities for which the item was not admitted. An item that was admitted for all of them is absent. An
// admission for a merged community applies to its successor.
func UnboundCommunities(
	ctx context.Context, l procedure.List, r Admissions, day calendar.Date, text string, communities []string,
) (map[string][]string, error) {
	uncovered := map[string][]string{}
	for _, hit := range rules.Match(l.ItemsOn(day), text) {
		item := l.Items[slices.IndexFunc(l.Items, func(it procedure.ListItem) bool { return it.No == hit.Item.No })]
		if item.Case == "" {
			continue
		}

		filed, err := r.Filed(ctx, item.Case)
		if err != nil {
			return nil, err
		}
		if filed == nil {
			continue
		}

		bound, err := r.Successors(ctx, AdmittedCommunities(filed.Form)...)
		if err != nil {
			return nil, err
		}

		others := slices.DeleteFunc(slices.Clone(communities), func(code string) bool {
			return slices.Contains(bound, code)
		})
		if len(bound) > 0 && len(others) > 0 {
			uncovered[item.No] = others
		}
	}
	return uncovered, nil
}
