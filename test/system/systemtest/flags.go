package systemtest

import (
	"flag"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The quick drills move and recover the first release, which has six running cases. The later ones have 30 or
// more, and take longer.
var releasesFlag = flag.String("releases", "2805cae",
	"a pattern for the releases whose data the drills move and recover; make drill gives *")

// DrilledReleases returns the folders of the releases that -releases chooses.
func DrilledReleases(t *testing.T) []string {
	t.Helper()
	chosen, err := filepath.Glob(Release(*releasesFlag))
	require.NoError(t, err)
	require.NotEmpty(t, chosen, "no release is named %s", *releasesFlag)
	return chosen
}

// KillsFlag is the value of -kills.
var KillsFlag = flag.Int("kills", 8, "how many programs the drill kills; make drill asks for more")

// seedFlag repeats the random choices of an earlier run.
var seedFlag = flag.Uint64("seed", 0, "seed of the random tests; 0 takes one from the clock")

// Random is a source of choices whose seed is printed when the test fails.
func Random(t *testing.T) *rand.Rand {
	t.Helper()
	seed := *seedFlag
	if seed == 0 {
		seed = uint64(time.Now().UnixNano())
	}
	t.Logf("seed %d (repeat with -args -seed=%d)", seed, seed)
	return rand.New(rand.NewPCG(seed, seed))
}
