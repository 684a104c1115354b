package ops

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// slowEngine uses up a sweep's share of the test's own clock with each answer.
type slowEngine struct{ *world }

const slowPage = fewOpen + 1

func (e slowEngine) OpenPage(ctx context.Context, token []byte) (page []record.Opened, next []byte, _ error) {
	<-time.After(sampleTime + time.Second)
	all, _, err := e.world.OpenPage(ctx, nil)
	page = slicex.Filter(all, func(o record.Opened) bool { return o.Case > string(token) })
	if len(page) <= slowPage {
		return page, nil, err
	}
	return page[:slowPage], []byte(page[slowPage-1].Case), err
}

func (e slowEngine) Inside(ctx context.Context, number string) (record.Inside, bool, error) {
	<-time.After(sampleTime + time.Second)
	return e.world.Inside(ctx, number)
}

func TestDiffering_ContinuesTheListsInTheNextSweep(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{
			engine: map[string]record.Inside{},
			record: map[string]procedure.CaseState{"lost": procedure.Running},
			known:  []string{causeRest},
		}
		for n := range 2 * slowPage {
			w.engine[fmt.Sprintf("%04d", n)] = record.Inside{Status: "Running"}
			w.record[fmt.Sprintf("%04d", n)] = procedure.Running
		}
		d := Differing{Inspector: slowEngine{w}, Record: w, Titles: w, Case: same, Unfinished: &w.unfinished}
		shared := []Incident{{State: Open, Finding: Finding{Cause: causeRest}}}
		require.Empty(t, Merge(Disagree, shared, detect(t, d, morning), morning), "the incident stays as it is")

		w.err = context.DeadlineExceeded
		_, err := Differing{
			Inspector:  d.Inspector,
			Record:     &world{},
			Unfinished: d.Unfinished,
		}.Detect(t.Context(), morning)
		require.ErrorIs(t, err, w.err, "only the engine fails")
		w.err = nil

		for n := range 2 * maxDiffering { // cases are closed and filed in the meantime
			delete(w.engine, fmt.Sprint(3000+n))
			w.record[fmt.Sprint(3000+n)] = procedure.Completed
			w.engine[fmt.Sprint(9000+n)] = record.Inside{Status: "Running"}
			w.record[fmt.Sprint(9000+n)] = procedure.Running
		}
		found := detect(t, d, morning.Add(time.Minute))
		require.Len(t, found, 1)
		require.Equal(t, []Affected{{Number: "lost", Title: "标题 lost"}}, found[0].Cases)
	})
}

func TestDiffering_ContinuesWithSuspectedCasesInTheNextSweep(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var compared int
		_, d := restored(func(int) bool { return true }, &compared)
		compare := d.Compare
		d.Compare = func(ctx context.Context, number string) (record.Drift, error) {
			<-time.After(suspectTime / 200)
			return compare(ctx, number)
		}
		require.Empty(t, detect(t, d, morning.Add(time.Minute)))
		require.Len(t, detect(t, d, morning.Add(2*time.Minute))[0].Cases, 300)
		require.Equal(t, 300, compared)
	})
}

func TestOversized_ContinuesInTheNextSweep(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := sizedWorld{world: &world{engine: map[string]record.Inside{}, known: []string{"c"}}}
		for _, number := range []string{"a", "b", "c"} {
			w.engine[number] = record.Inside{Status: "Running", Events: record.LongRunEvents}
			w.sizes = append(w.sizes, record.CaseSize{Opened: record.Opened{Case: number}})
		}
		d := OversizedDetector{Inspector: slowEngine{w.world}, Record: w, Titles: w, Next: &w.next}
		for _, want := range [][]string{{"a", "c"}, {"b", "c"}, {"c"}} {
			require.Equal(t, want, slicex.Map(detect(t, d, morning), func(f Finding) string { return f.Cause }))
			w.runs = []Run{{Kind: Oversized, At: morning, LastOK: new(morning)}}
		}
	})
}
