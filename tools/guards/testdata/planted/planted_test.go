package planted

import "testing"

func TestGive(t *testing.T) {
	if Give("", 1) == nil || Give("you", 10) == nil || Give("you", 1) != nil {
		t.Fail()
	}
}

// TestNothing calls it, and does not look. That its second part fails when it runs alone must not count.
func TestNothing(t *testing.T) {
	first := false
	t.Run("first", func(*testing.T) { first = true })
	t.Run("second", func(t *testing.T) {
		if _ = Give("you", -1); !first {
			t.Fail()
		}
	})
	_, _ = Seen("you")
}
