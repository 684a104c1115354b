package access

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAStreetsAdministratorIsLimitedOnlyBesideTheDistricts(t *testing.T) {
	t.Parallel()
	units := record.Tree{
		"XW":    {Code: "XW", Level: procedure.District, Path: "/XW/"},
		"XW-01": {Code: "XW-01", Level: procedure.Street, Parent: "XW", District: "XW", Path: "/XW/XW-01/"},
		"XW-02": {Code: "XW-02", Level: procedure.Street, Parent: "XW", District: "XW", Path: "/XW/XW-02/"},
		"LH":    {Code: "LH", Level: procedure.District, Path: "/LH/"},
	}

	own := record.Post{Unit: "XW-01", Role: procedure.Admin}
	for other, want := range map[string][2]string{
		"XW":    {"XW-01", "/XW/XW-01/"},
		"XW-02": {"", "/XW/"},
		"LH":    {"", "/XW/"},
	} {
		admins := []record.Post{own, {Unit: other, Role: procedure.Admin}}
		require.Equal(t, want[0], findStreetLimit(own, admins, units), other)
		require.Equal(t, want[1:], widenWithinLimit(record.Grant{}, own, admins, units).Paths, other)
	}
}
