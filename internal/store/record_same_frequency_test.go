package store

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// Earlier releases gave all admitted work the frequency 按次, and their cases may send the event again without it.
func TestAListedItemIsTheSameWithoutItsFormerFrequency(t *testing.T) {
	t.Parallel()
	listing := func(item procedure.ListItem) procedure.Event {
		published := procedure.Published{Changes: []procedure.ListChange{{Op: "add", Item: item}}}
		return procedure.NewEvent(procedure.ListPublished, time.Unix(0, 0), procedure.SystemEngine, "", published)
	}
	stored := listing(procedure.ListItem{Kind: "assist", Frequency: "按次"})

	require.True(t, isSameEvent(stored, listing(procedure.ListItem{Kind: "assist"})))
	require.False(t, isSameEvent(stored, listing(procedure.ListItem{Kind: "duty"})))
}
