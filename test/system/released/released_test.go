package released

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/system/systemtest"
)

// TestReleasedDataGoesOn opens a folder that the program of each release has left, as whoever updates does: every
// record is whole, what is under way takes its next step, and what was given to others is still good. It
// leaves the releases of [Earlier] to the package earlier.
func TestReleasedDataGoesOn(t *testing.T) {
	if *keepFlag != "" {
		keep(t, *keepFlag, *ofFlag)
	}
	t.Parallel()
	releases, err := filepath.Glob(systemtest.Release("*"))
	require.NoError(t, err)
	require.NotEmpty(t, releases)

	for _, release := range releases {
		if slices.Contains(Earlier, filepath.Base(release)) {
			continue
		}
		t.Run(filepath.Base(release), func(t *testing.T) {
			t.Parallel()
			GoesOn(t, release, func(string) {})
		})
	}
}
