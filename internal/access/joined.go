package access

import (
	"strings"

	"gongzhi/internal/record"
)

// JoinedStreet returns the street that contains a unit, if that street ran as a district of its own before it joined one.
func JoinedStreet(code string, units map[string]record.Unit) (street record.Unit, found bool) {
	for above := range strings.SplitSeq(units[code].Path, "/") {
		if units[above].Joined {
			return units[above], true
		}
	}
	return street, false
}
