package record

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
)

// Unit is a node of the organisation tree: a city, a district, a department, a street (subdistrict office) or a
// community.
type Unit struct {
	Code string `json:"code"`
	// Name is what screens and documents show. If another unit in the district has the same name, the store qualifies
	// it, for example with the street in 东关街道新华社区.
	Name     string          `json:"name"`
	OwnName  string          `json:"-"` // the name as it was entered, if Name is qualified
	Level    procedure.Level `json:"level"`
	Parent   string          `json:"parent,omitempty"`
	Path     string          `json:"path"`               // «/YT/XW/XW-01/0101/»: a subtree is a prefix
	District string          `json:"district,omitempty"` // a street without a district is its own
	Disabled bool            `json:"disabled"`           // out of use: it takes nothing new, and what runs goes on

	MergedInto string       `json:"merged_into,omitempty" doc:"the unit that has taken it over; its path continues that unit's"`
	Former     []FormerUnit `json:"former,omitempty" doc:"the unit's earlier names and places, oldest first"`
	Joined     bool         `json:"-"` // a street that was its own district before it joined one
}

// FormerUnit is the name and the path that a unit had up to a moment of case time.
type FormerUnit struct {
	Name  string    `json:"name"`
	Path  string    `json:"path"`
	Until time.Time `json:"until"`
}

// PlacedUnder returns the unit placed under a parent; under the zero Unit it is a root. A street with no district above
// it acts as its own district.
func (u Unit) PlacedUnder(parent Unit) Unit {
	u.Parent = parent.Code
	u.Path = cmp.Or(parent.Path, "/") + u.Code + "/"
	u.District = parent.District
	if parent.Level == procedure.District {
		u.District = parent.Code
	}
	if u.Level == procedure.District || (u.Level == procedure.Street && u.District == "") {
		u.District = u.Code
	}
	return u
}

// IsDistrict reports whether the unit is a district, or a street that acts as its own.
func (u Unit) IsDistrict() bool { return u.Level == procedure.District || u.IsStandaloneStreet() }

// IsStandaloneStreet reports whether the unit is a street without a district.
func (u Unit) IsStandaloneStreet() bool { return u.Level == procedure.Street && u.District == u.Code }

// Plain returns the unit with its name as it was entered, without the addition by which Tree.Qualify
// tells namesakes apart.
func (u Unit) Plain() Unit {
	u.Name, u.OwnName = cmp.Or(u.OwnName, u.Name), ""
	return u
}

// NameAt returns the name that the unit had at a moment.
func (u Unit) NameAt(at time.Time) string {
	for _, f := range u.Former {
		if !at.After(f.Until) {
			return f.Name
		}
	}
	return u.Name
}

// Parents returns the codes of the unit's former parents and of its present one.
func (u Unit) Parents() []string {
	var codes []string
	for _, f := range u.Former {
		if path := strings.Split(strings.Trim(f.Path, "/"), "/"); len(path) > 1 {
			codes = append(codes, path[len(path)-2])
		}
	}
	return slices.Compact(append(codes, u.Parent))
}

// Reorganisation moves a unit below another, or merges it into another of its level.
type Reorganisation struct {
	Unit, To string
	Merge    bool
	Area     string // path of the subtree that the caller governs; empty: all
	Preview  bool   // nothing is stored
}

// Reorganised says what a Reorganisation changes.
type Reorganised struct {
	Summary string   `json:"summary"`
	Changes []string `json:"changes" doc:"the changes, one sentence each"`
}
