package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

func TestTheUnitsOfASchedule(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{
		"street": {Level: procedure.Street, District: "XW"},
		"abroad": {Level: procedure.Community, District: "YY"},
		"a":      {Level: procedure.Community, District: "XW"},
		"b":      {Level: procedure.Community, District: "XW"},
		"closed": {Level: procedure.Community, District: "XW", Disabled: true},
		"once":   {Level: procedure.Community, District: "XW", MergedInto: "b"},
		"twice":  {Level: procedure.Community, District: "XW", MergedInto: "once"},
	}
	for _, c := range []struct{ named, want []string }{
		{nil, []string{"a", "b"}},
		{[]string{"a", "closed", "unknown"}, []string{"a"}},
		{[]string{"once", "b"}, []string{"b"}},
		{[]string{"twice"}, []string{"b"}},
	} {
		var s flow.Schedule
		for _, code := range c.named {
			s.Units = append(s.Units, flow.NamedUnit{Code: code})
		}
		require.Equal(t, c.want, scheduledUnits(&s, procedure.Procedure{
			Origin:    procedure.Origin{District: "XW"},
			Initiator: procedure.CommunityDirector,
		}, units), c.named)
	}
}
