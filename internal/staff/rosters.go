package staff

import (
	"maps"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
)

// DistrictRoster says who would hold which post in a district after a staff import, so that posts which would be
// vacant can be found beforehand.
type DistrictRoster struct {
	District record.Unit
	Roster   *vacancy.Roster
}

// Rosters returns the roster of each district in which the report adds or ends something, as it would be
// after the import.
func (r Report) Rosters(known Known) []DistrictRoster {
	units, districts := maps.Clone(known.Units), map[string]bool{}
	for _, u := range r.Units {
		units[u.Code], districts[u.District] = u, true
	}
	for _, p := range r.Posts {
		districts[units[p.Unit].District] = true
	}

	ends := map[appointment]bool{}
	for _, d := range r.Departures {
		if r.Ends[d.ID] != "" {
			ends[appointmentOf(d.Posts[0])] = true
			districts[units[d.Unit].District] = true
		}
	}

	delete(districts, "")
	ever := slices.Clone(r.Posts)
	for _, u := range known.Users {
		ever = append(ever, u.Posts...)
	}

	held := slices.DeleteFunc(slices.Clone(ever), func(p record.Post) bool {
		return known.Users[p.User].Disabled || p.From > known.Today || p.Ended(known.Today) || ends[appointmentOf(p)]
	})
	var list []DistrictRoster
	for _, code := range slices.Sorted(maps.Keys(districts)) {
		list = append(list, DistrictRoster{units[code], vacancy.New(units, code, held, ever)})
	}

	return list
}
