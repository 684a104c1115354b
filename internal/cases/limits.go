package cases

import (
	"slices"
	"strings"

	"gongzhi/procedure"
)

// dropRepeatedLimits removes the findings about limits of the schema where the intake has refused the same field, or the whole form
// (err). The intake's code, on which programs rely, then stands alone.
func dropRepeatedLimits(refused, own []procedure.Finding, err error) []procedure.Finding {
	topField := func(f procedure.Finding) string {
		name, _, _ := strings.Cut(f.Field, ".")
		return name
	}
	return slices.DeleteFunc(slices.Clone(refused), func(limit procedure.Finding) bool {
		sameField := func(f procedure.Finding) bool { return IsBlocking(f) && topField(f) == topField(limit) }
		return limit.Code == procedure.CodeLimit && (procedure.AsError(err) != nil || slices.ContainsFunc(own, sameField))
	})
}
