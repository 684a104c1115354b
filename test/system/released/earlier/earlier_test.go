// Package earlier tests that today's programs go on with the data of the earlier releases.
package earlier

import (
	"testing"

	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

func TestMain(m *testing.M) { systemtest.Main(m) }

// TestReleasedDataGoesOn is the test of that name in the package released, for the releases that it leaves out.
func TestReleasedDataGoesOn(t *testing.T) {
	t.Parallel()
	for _, name := range released.Earlier {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			released.GoesOn(t, systemtest.Release(name), func(string) {})
		})
	}
}
