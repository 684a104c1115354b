package app

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// TestNewApplicationsFindUnitsInUse: what is applied for may name units of its district and level that are in
// use, and no other.
func TestNewApplicationsFindUnitsInUse(t *testing.T) {
	t.Parallel()
	units := []record.Unit{
		{Code: "0101", Level: procedure.Community, District: "XW"},
		{Code: "0102", Level: procedure.Community, District: "XW", Disabled: true},
		{Code: "XW-01", Level: procedure.Street, District: "XW"},
		{Code: "0901", Level: procedure.Community, District: "HC"},
	}
	require.Equal(t, []string{"0101"}, unitsAt(units, "XW", procedure.Community))
}

func TestAMergedStreetHasItsSuccessorsCommunities(t *testing.T) {
	t.Parallel()
	units := []record.Unit{
		{Code: "XW-01", Level: procedure.Street, MergedInto: "XW-02", Disabled: true},
		{Code: "0101", Level: procedure.Community, Parent: "XW-02"},
		{Code: "0301", Level: procedure.Community, Parent: "XW-03"},
	}
	require.Equal(t, []string{"0101"}, communitiesOf(units, "XW-01"), "its running cases are corrected in its name")
	require.Equal(t, []string{"0301"}, communitiesOf(units, "XW-03"))
}
