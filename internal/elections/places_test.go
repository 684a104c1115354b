package elections

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestIsServedAt(t *testing.T) {
	t.Parallel()
	named := Place{Station: Station{Name: "一站"}, Groups: []string{"1组"}}
	rest := Place{Station: Station{Name: "二站"}}
	mobile, added := Place{Station: Station{Name: "流动", Mobile: 5}}, Place{Station: Station{Name: "增设"}, Added: true}
	all := []Place{mobile, added, named, rest}
	for _, c := range []struct {
		places         []Place
		group, station string
		served         bool
	}{
		{all, "1组", "一站", true}, {all, "1组", "二站", false},
		{all, "2组", "一站", false}, {all, "2组", "二站", true},
		{all, "1组", "流动", true}, {all, "1组", "增设", true},
		{[]Place{mobile, named}, "新的小组", "一站", true},
		{[]Place{{Station: named.Station}, rest}, "1组", "二站", true},
	} {
		require.Equal(t, c.served, IsServedAt(c.places, c.group, c.station), "%s at %s", c.group, c.station)
	}
}
