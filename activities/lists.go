package activities

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file has the activities for a district's list of community work (清单), which says what work may be asked of its
// communities. Cases change the list by publishing a new version of it.

// ListRequest asks for a new version of a district's list.
type ListRequest struct {
	District string
	Year     int
	Key      string   // case and step: the same key gets the same number again
	Changed  []string // numbers of the items that the version changes
	Revised  []string `json:",omitempty"` // numbers of the items that a revision changes or removes
}

// ListNumber is the number of a new list version and of the version it is based on.
type ListNumber struct {
	Version string   `json:"version"`
	Base    string   `json:"base"`
	Gone    []string `json:"gone,omitempty"` // the numbers in ListRequest.Changed whose items have left the list
	// District is the list's owner if that is not the case's district: a stand-alone street has joined
	// this district since.
	District string `json:"district,omitempty"`
	// Revised are the items of ListRequest.Revised that are on the list, with only their number, title and case.
	Revised []procedure.ListItem `json:"revised,omitempty"`
}

// NumberList allocates the next version number of a district's task list (清单); the same req.Key gets the same number.
// number.Gone names the items of req.Changed that are no longer on the list. A stand-alone street that has joined a
// district uses that district's list.
func (a *Activities) NumberList(ctx context.Context, req ListRequest) (number ListNumber, err error) {
	owner, err := a.Lists.ListOwner(ctx, req.District)
	if err != nil {
		return number, err
	}
	key := req.Key
	if owner != req.District {
		number.District = owner
		key += "@" + owner // an attempt before the join may have got a number of the street's list
	}

	number.Version, number.Base, err = a.Lists.AllocateListVersion(ctx, owner, req.Year, key)
	if err != nil || len(req.Changed)+len(req.Revised) == 0 {
		return number, err
	}

	list, err := a.Lists.List(ctx, owner, "")
	number.Gone = slicex.Filter(req.Changed, func(no string) bool {
		return !slices.ContainsFunc(list.Items, func(item procedure.ListItem) bool { return item.No == no })
	})
	number.Revised = slicex.FilterMap(list.Items, func(item procedure.ListItem) (procedure.ListItem, bool) {
		named := procedure.ListItem{No: item.No, Title: item.Title, Case: item.Case}
		return named, slices.Contains(req.Revised, item.No)
	})
	return number, err
}

// ItemRequest asks for the items that a case has added to a district's current list.
type ItemRequest struct {
	District    string
	Case        string
	Conditional bool `json:",omitempty"` // only those that have conditions
}

// FindItems returns the items that a case has put on the current task list (清单), so that it can remove them again. It
// clears their free text and communities, to keep them out of the workflow history.
func (a *Activities) FindItems(ctx context.Context, r ItemRequest) ([]procedure.ListItem, error) {
	owner, err := a.Lists.ListOwner(ctx, r.District)
	if err != nil {
		return nil, err
	}

	list, err := a.Lists.List(ctx, owner, "")
	if err != nil {
		return nil, err
	}

	var out []procedure.ListItem
	for _, item := range list.Items {
		if item.Case == r.Case && (!r.Conditional || item.Conditions != "") {
			item.Part = ""
			item.Start = ""
			item.Conditions = ""
			item.Communities = nil
			out = append(out, item)
		}
	}

	return out, nil
}
