package law

import "testing"

func TestDue(t *testing.T) {
	if Due(0, false) != 5 {
		t.Fail()
	}
}
