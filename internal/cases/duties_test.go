package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoMayDoADuty(t *testing.T) {
	t.Parallel()
	office := []procedure.Holder{{Unit: "street", Role: procedure.StreetOffice}}
	named := []procedure.Holder{{Unit: "street", Role: procedure.StreetOffice, User: "li"}}
	may := func(d awaited.Duty) sampleRule[bool] {
		d.Kind = "grant"
		return ruleOf(t, func(s *sample) bool { return findOwnHolder(s.Who, d) == 0 })
	}
	onlyGrants := func(s *sample) { s.Who.Represents[0].Kinds = []procedure.Kind{"grant"} }
	may(awaited.Duty{Holders: office}).gives(true, "the post")
	may(awaited.Duty{Holders: office}).gives(false, "another post", asHead)
	may(awaited.Duty{Holders: office}).gives(true, "a deputy for the procedure", asDeputy, onlyGrants)
	may(awaited.Duty{Holders: office, Contract: "c"}).gives(false, "that deputy in a contract", asDeputy, onlyGrants)
	may(awaited.Duty{Holders: office, Contract: "c"}).gives(true, "a deputy for everything", asDeputy)
	may(awaited.Duty{Holders: office, Except: []string{"li"}}).gives(false, "excepted")
	may(awaited.Duty{Holders: named}).gives(true, "by name")
	may(awaited.Duty{Holders: named}).gives(false, "a named person's deputy", asDeputy)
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
