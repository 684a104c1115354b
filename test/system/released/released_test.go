package released

import (
	"path/filepath"
	"testing"
)

// TestReleasedDataGoesOn opens a folder that the program of each release has left, as whoever updates does: every
// record is whole, what is under way takes its next step, and what was given to others is still good.
func TestReleasedDataGoesOn(t *testing.T) {
	if *keepFlag != "" {
		keep(t, *keepFlag, *ofFlag)
	}
	t.Parallel()
	for _, release := range releases(t) {
		t.Run(filepath.Base(release), func(t *testing.T) {
			t.Parallel()
			GoesOn(t, release, func(string) {})
		})
	}
}
