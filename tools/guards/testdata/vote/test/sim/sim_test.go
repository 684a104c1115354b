package sim

import (
	"flag"
	"testing"

	"vote/law"
)

var (
	_    = flag.String("model", "", "")
	_    = flag.Int("seeds", 0, "")
	from = flag.Int("from", 0, "")
)

// TestExplore has as many heads as its seed.
func TestExplore(t *testing.T) {
	if law.Passes(*from, 1) != (*from >= 3) {
		t.Fail()
	}
}
