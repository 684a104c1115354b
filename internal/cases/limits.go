package cases

import (
	"slices"
	"strings"

	"gongzhi/procedure"
)

// dropRepeatedLimits returns refused without the schema's limit findings on fields that the intake's findings (own) block, or
// without all limit findings if the intake's err is a refusal. Programs rely on the intake's codes.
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
