package sim

import (
	"flag"
	"fmt"
	"slices"
	"testing"
)

// knownModels are set by Main before the first test, and do not change afterwards.
var knownModels []Model

// Main runs the tests of a folder. It takes the models of all procedures, because a story of one feature may open a
// case of another. All these tests are slow, so -short leaves them out.
func Main(m *testing.M, models []Model) {
	flag.Parse()
	if testing.Short() {
		fmt.Println("-short leaves out the simulator")
		return
	}

	knownModels = models
	m.Run()
}

// Models returns the models that Main was given.
func Models() []Model { return slices.Clone(knownModels) }
