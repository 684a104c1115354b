package access

import (
	"slices"

	"gongzhi/procedure"
)

// Leaders returns the roles that may open the overview page (总览).
func Leaders() []procedure.Role {
	all := slices.Concat(Heads, DistrictRoles, []procedure.Role{procedure.StreetParty, procedure.Organisation})
	slices.Sort(all)
	return slices.Compact(all)
}
