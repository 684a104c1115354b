package ops

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

// sizedWorld is a world whose record has some long cases.
type sizedWorld struct {
	*world
	sizes []record.CaseSize
}

func (w sizedWorld) CaseSizes(context.Context, int64) ([]record.CaseSize, error) { return w.sizes, nil }

func (w sizedWorld) PersistingCauses(context.Context, Kind) ([]string, error) { return w.known, nil }

func TestOversized(t *testing.T) {
	t.Parallel()
	running := func(events, bytes int64) record.Inside {
		return record.Inside{Status: "Running", Events: events, Bytes: bytes}
	}

	w := sizedWorld{
		world: &world{
			runs: []Run{{Kind: Oversized, At: morning, LastOK: new(morning)}},
			engine: map[string]record.Inside{
				"below":  running(record.LongRunEvents-1, record.LongRunBytes-1),
				"events": running(record.LongRunEvents, 0),
				"bytes":  running(0, record.LongRunBytes),
				"ended":  {Status: "Terminated", Events: record.LongRunEvents},
				"idle":   running(record.LongRunEvents, 0),
			},
		},
	}

	for _, number := range []string{"below", "events", "bytes", "ended"} {
		w.sizes = append(w.sizes, record.CaseSize{
			Opened: record.Opened{Case: number, Since: morning},
			Inputs: record.ManyInputs,
		})
	}

	w.sizes = append(w.sizes, record.CaseSize{
		Opened: record.Opened{Case: "idle", Since: morning.Add(-time.Hour)},
		Inputs: record.ManyInputs + 1,
	})

	causesAt := func(later time.Duration) (causes []string) {
		for _, f := range detect(t, OversizedDetector{
			Inspector: w,
			Record:    w,
			Titles:    w,
			Next:      &w.next,
		}, morning.Add(later)) {
			causes = append(causes, f.Cause)
		}
		return causes
	}
	require.Equal(t, []string{"events", "bytes", "idle/inputs"}, causesAt(time.Minute),
		"the engine is not asked about an idle case")
	require.Contains(t, causesAt(20*time.Minute), "idle", "but it is twice an hour")

	w.known = []string{"idle"}
	require.Contains(t, causesAt(time.Minute), "idle", "and while it is listed")
	w.engine["idle"] = running(4, 1000)
	require.NotContains(t, causesAt(time.Minute), "idle", "it has been rebuilt")
}
