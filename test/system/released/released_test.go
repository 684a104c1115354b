package released

import (
	"maps"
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
	for _, release := range releases(t) {
		if slices.Contains(Earlier, filepath.Base(release)) {
			continue
		}
		t.Run(filepath.Base(release), func(t *testing.T) {
			t.Parallel()
			GoesOn(t, release, func(string) {})
		})
	}
}

// TestEveryFormerStoryIsKept: a story that no release has is never played, and so can never fail.
func TestEveryFormerStoryIsKept(t *testing.T) {
	t.Parallel()
	var kept []string
	for _, release := range releases(t) {
		_, k := OpenKept(t, filepath.Join(release, "data.tar.gz"))
		kept = slices.AppendSeq(kept, maps.Keys(k.Stories))
	}

	former := NewScript()
	former.formerStories()
	for _, step := range former.steps {
		require.Contains(t, kept, step.story)
		require.True(t, step.at.After(KeptOn.Start()), "%s has a step before the data was kept", step.story)
	}
}

// releases returns the folders of what was released.
func releases(t *testing.T) []string {
	t.Helper()
	all, err := filepath.Glob(systemtest.Release("*"))
	require.NoError(t, err)
	require.NotEmpty(t, all)
	return all
}
