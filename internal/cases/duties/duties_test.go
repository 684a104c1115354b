package duties

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoMayDoADuty(t *testing.T) {
	t.Parallel()
	user := func(id, unit string, role procedure.Role) *access.Principal {
		post := record.Post{Unit: unit, Role: role}
		return &access.Principal{
			User:     record.User{ID: id},
			Active:   post,
			Posts:    []record.Post{post},
			District: "district",
		}
	}
	li := user("li", "street", procedure.StreetOffice)
	deputy := func(kinds ...procedure.Kind) *access.Principal {
		who := user("wu", "elsewhere", procedure.StreetOffice)
		who.Represents = []access.Delegated{{Delegation: record.Delegation{From: "li", Kinds: kinds}, Posts: li.Posts}}
		return who
	}
	may := func(who *access.Principal, d awaited.Duty) bool {
		d.Kind = "grant"
		return findOwnHolder(who, d) == 0
	}
	office := []procedure.Holder{{Unit: "street", Role: procedure.StreetOffice}}
	named := []procedure.Holder{{Unit: "street", Role: procedure.StreetOffice, User: "li"}}

	assert.True(t, may(li, awaited.Duty{Holders: office}), "the post")
	assert.False(t, may(user("zhao", "street", procedure.StreetHead), awaited.Duty{Holders: office}), "another post")
	assert.True(t, may(deputy("grant"), awaited.Duty{Holders: office}), "a deputy for the procedure")
	assert.False(t, may(deputy("grant"), awaited.Duty{Holders: office, Contract: "c"}), "that deputy in a contract")
	assert.True(t, may(deputy(), awaited.Duty{Holders: office, Contract: "c"}), "a deputy for everything")
	assert.False(t, may(li, awaited.Duty{Holders: office, Except: []string{"li"}}), "excepted")
	assert.True(t, may(li, awaited.Duty{Holders: named}), "by name")
	assert.False(t, may(deputy(), awaited.Duty{Holders: named}), "a named person's deputy")
}

func TestDutiesAreSoughtAboveAndBelowAPost(t *testing.T) {
	t.Parallel()
	units := record.Tree{}
	for code, path := range map[string]string{"d": "/d/", "a": "/d/a/", "a1": "/d/a/a1/", "b": "/d/b/", "e": "/e/"} {
		units[code] = record.Unit{Code: code, Path: path}
	}
	for role, want := range map[procedure.Role][]string{
		procedure.StreetOffice: {"d", "a", "a1"},
		procedure.Supervision:  {"d", "a", "a1", "b"},
	} {
		require.ElementsMatch(t, want, listUnitsAround([]record.Post{{Unit: "a", Role: role}}, units), role)
	}
}

func TestDutiesAreReadForOneDistrictAtATime(t *testing.T) {
	t.Parallel()
	units := record.Tree{"city": {}, "east": {District: "a"}}
	assert.Equal(t, map[string]awaited.DutyFilter{"": {}}, splitByDistrict(units), "one district needs no filter")

	units["west"] = record.Unit{District: "b"}
	filters := splitByDistrict(units)

	assert.Len(t, filters, 2)
	assert.ElementsMatch(t, []string{"city", "east"}, filters["a"].Units, "the first takes the units above them")
	assert.Equal(t, []string{"west"}, filters["b"].Units)
}
