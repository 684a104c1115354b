package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

// Each template that needs binding is copied, published and filed, and its case comes to an end. TestLibrary plays all their ways.
func TestBoundTemplatesArePublishedAndRun(t *testing.T) {
	t.Parallel()
	for _, name := range templateNames(true) {
		t.Run(name, func(t *testing.T) {
			story(t, func(w *World) {
				w.fileDefinition(w.publishBound(name))
				w.Observe()
				w.PlayOut()
				require.NotEqual(t, procedure.Running, w.Cases[0].Case.State)
			})
		})
	}
}
