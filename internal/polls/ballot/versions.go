package ballot

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

// Has reports whether the version of the vote's steps has a difference that package polls names.
func (t Terms) Has(d procedure.Difference) bool { return polls.Versions.Of(t.Version).Has(d) }
