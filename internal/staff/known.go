package staff

import (
	"context"
	"maps"
	"slices"

	"gongzhi/internal/record"
)

// Known holds the existing units and users against which an import is checked.
type Known struct {
	Units  map[string]record.Unit // all, by code
	Users  map[string]record.User // all, by login, with their posts
	Custom []record.CustomPost    // all
	Area   string                 // path of the units that the administrator governs
	Own    map[string]bool        // the logins that the administrator governs
	Today  string

	Contacts map[string]record.Contact // all, by login
}

// Directory lists units and users.
type Directory interface {
	Contacts(ctx context.Context, users ...string) (map[string]record.Contact, error)
	CustomPosts(context.Context) ([]record.CustomPost, error)
	Units(context.Context) ([]record.Unit, error)
	Users(context.Context, record.UserFilter) ([]record.User, error)
}

// Ranks returns the posts of enabled accounts that have not ended, in the order of their logins. It omits merged units.
func (k Known) Ranks() (ranks record.Ranks) {
	for _, login := range slices.Sorted(maps.Keys(k.Users)) {
		for _, p := range k.Users[login].Posts {
			if !k.Users[login].Disabled && !p.Ended(k.Today) && k.Units[p.Unit].MergedInto == "" {
				ranks = append(ranks, p)
			}
		}
	}
	return ranks
}

// Place sets placements in posts. Each is given by the id of one post, and holds for all duties of its appointment.
func Place(posts []record.Post, placements map[string]record.Placement) {
	placed := map[appointment]record.Placement{}
	for _, p := range posts {
		if placement, found := placements[p.ID]; found {
			placed[appointmentOf(p)] = placement
		}
	}
	for i, p := range posts {
		if placement, found := placed[appointmentOf(p)]; found {
			posts[i].Placement = placement
		}
	}
}

// LoadKnown loads all units, users, contacts and custom posts, and marks as Own the users within area, a path
// in the unit tree.
func LoadKnown(ctx context.Context, d Directory, area, today string) (Known, error) {
	k := Known{
		Units: map[string]record.Unit{},
		Users: map[string]record.User{},
		Own:   map[string]bool{},
		Area:  area,
		Today: today,
	}

	units, err := d.Units(ctx)
	if err != nil {
		return k, err
	}
	for _, u := range units {
		k.Units[u.Code] = u
	}

	if k.Contacts, err = d.Contacts(ctx); err != nil {
		return k, err
	}
	if k.Custom, err = d.CustomPosts(ctx); err != nil {
		return k, err
	}

	for _, area := range []string{"", k.Area} {
		for f := (record.UserFilter{Area: area, Day: k.Today, Limit: 5000}); ; {
			users, err := d.Users(ctx, f)
			if err != nil {
				return k, err
			}
			for _, u := range users {
				k.Users[u.ID], k.Own[u.ID] = u, area != ""
				f.After = u.ID
			}
			if len(users) < f.Limit {
				break
			}
		}
	}

	return k, nil
}
