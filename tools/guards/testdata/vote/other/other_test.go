package other

import (
	"testing"

	"vote/law"
)

func TestUrgent(t *testing.T) {
	if law.Due(0, true) != 1 {
		t.Fail()
	}
}

func TestSlow(t *testing.T) {
	if law.Passes(3, 0) {
		t.Fail()
	}
}
