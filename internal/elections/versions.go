package elections

import "gongzhi/internal/procedure"

// The ways in which version 1 of an election's steps differs from the current one, as far as the elections module
// must handle them. A case keeps the version under which it was filed.
const (
	// ObjectorEnrolledByHand: upholding an objection does not put the person back on the roll, which the client does.
	ObjectorEnrolledByHand procedure.Difference = "objector enrolled by hand"
)

// Has reports whether the case's version of the steps has a difference. hooks are those of all procedures.
func (s State) Has(hooks map[procedure.Kind]Hooks, d procedure.Difference) bool {
	return hooks[s.kind].Versions.Of(s.version).Has(d)
}
