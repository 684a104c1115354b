package systemtest

import (
	"os"
	"path/filepath"
)

// Checkout is the root of the tree under test, as a path from the folder of the running tests.
var Checkout = findCheckout()

// findCheckout returns the nearest folder above the current one that has a go.mod.
func findCheckout() string {
	const deepest = 8
	folder := ".."
	for range deepest {
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil {
			return folder
		}
		folder = filepath.Join(folder, "..")
	}
	panic("systemtest: the tests must run in their folder of the checkout")
}

// Release returns the folder of the data that a release has left.
func Release(name string) string {
	return filepath.Join(Checkout, "test", "system", "testdata", "released", name)
}
