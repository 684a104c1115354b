package purchases

import "gongzhi/internal/procedure"

// A supplier's challenge (质疑) that cannot be admitted is registered too, because it needs a written answer. These are
// the codes of the warnings that say why.
const (
	CodeLetterEarly = "remedy.early" // the challenged step has not ended
	CodeLetterLate  = "remedy.late"  // its period is over
)

// IsInadmissible reports whether a finding says that a challenge cannot be admitted.
func IsInadmissible(f procedure.Finding) bool {
	return f.Code == CodeLetterEarly || f.Code == CodeLetterLate
}
