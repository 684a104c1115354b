package cases

import (
	"slices"
	"strings"

	"gongzhi/procedure"
)

// dropRepeatedLimits returns the schema's findings (refused) without its limit findings on fields that the intake's
// findings (own) block. If the intake's err is a refusal, it drops all limit findings. The intake's findings win
// because API clients rely on their codes.
func dropRepeatedLimits(refused, own []procedure.Finding, err error) []procedure.Finding {
	topField := func(f procedure.Finding) string {
		name, _, _ := strings.Cut(f.Field, ".")
		return name
	}
	return slices.DeleteFunc(slices.Clone(refused), func(limit procedure.Finding) bool {
		sameField := func(f procedure.Finding) bool { return IsBlocking(f) && topField(f) == topField(limit) }
		return limit.Code == procedure.CodeLimit &&
			(procedure.AsError(err) != nil || slices.ContainsFunc(own, sameField))
	})
}
