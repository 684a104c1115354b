package cases

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
)

// dropRepeatedLimits keeps a form from getting two messages about one problem. refused are the messages of the JSON
// Schema validation, and own those of the procedure's own validation (its intake). It returns refused without the
// messages about limits on fields that own already blocks, and without any about limits if the intake's err is a
// refusal. The intake's messages win because API clients rely on their codes.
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
