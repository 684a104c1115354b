package recovery

import (
	"path/filepath"
	"testing"

	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// TestDrillRecoverReleased: the running cases of each release go on to their ends without the engine's data.
func TestDrillRecoverReleased(t *testing.T) {
	t.Parallel()
	for _, release := range systemtest.DrilledReleases(t) {
		t.Run(filepath.Base(release), func(t *testing.T) {
			released.GoesOn(t, release, func(data string) {
				systemtest.LoseEngine(t, data)
				systemtest.Must(t, "recover", "--data", data)
			})
		})
	}
}
