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
)

// restored is a world of 300 open cases, numbered from the one that changed last, and a detector that finds
// some of them behind.
func restored(behind func(n int) bool, compared *int) (*world, Differing) {
	w := &world{
		engine: map[string]record.Inside{},
		record: map[string]procedure.CaseState{},
		runs:   []Run{{Kind: Disagree, At: morning, LastOK: new(morning)}},
	}

	var recent []record.Opened
	drifts := map[string]record.Drift{}
	for n := range 300 {
		number := fmt.Sprintf("%03d", n)
		w.engine[number], w.record[number] = record.Inside{Status: "Running"}, procedure.Running
		recent = append(recent, record.Opened{Case: number, Since: morning.Add(-time.Duration(n) * time.Hour)})
		if behind(n) {
			drifts[number] = record.Behind
		}
	}

	return w, Differing{
		Inspector:   w,
		Record:      w,
		Titles:      w,
		Case:        same,
		Unfinished:  &w.unfinished,
		LastChanged: func(context.Context, int) ([]record.Opened, error) { return recent, nil },
		Examine:     func(_ context.Context, number string) (record.Drift, error) { return drifts[number], nil },
		Compare: func(_ context.Context, number string) (record.Drift, error) {
			*compared++
			return drifts[number], nil
		},
	}
}

func TestDiffering_ComparesFewCasesWhileAllAgree(t *testing.T) {
	t.Parallel()
	var compared int
	_, d := restored(func(int) bool { return false }, &compared)
	require.Empty(t, detect(t, d, morning.Add(time.Minute)))
	require.Equal(t, leastCompared, compared)
}

func TestDiffering_ComparesFewCasesWhileTheEngineIsBusy(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var compared int
		_, d := restored(func(int) bool { return false }, &compared)
		compare := d.Compare
		d.Compare = func(ctx context.Context, number string) (record.Drift, error) {
			<-time.After(time.Second) // of the test's own clock
			return compare(ctx, number)
		}
		require.Empty(t, detect(t, d, morning.Add(20*time.Minute)), "a thorough comparison is due")
		require.Equal(t, leastCompared, compared)
	})
}

func TestDiffering_AnOlderEngine(t *testing.T) {
	t.Parallel()
	_, d := restored(func(n int) bool { return n == 3 || n == 250 }, new(int))
	found := detect(t, d, morning.Add(time.Minute))
	require.Len(t, found, 2, "one that differs has all compared")
	require.Equal(t, "办件 003：记录显示仍在办理，引擎显示进度落后于记录。", found[0].Sentence.Text)

	w, d := restored(func(n int) bool { return n == 250 }, new(int))
	w.known = []string{"003", "250"}
	found = detect(t, d, morning.Add(time.Minute))
	require.Len(t, found, 1, "the one that was mended is gone, and the other is followed")
}

func TestDiffering_StatesTheTrueCount(t *testing.T) {
	t.Parallel()
	w, d := restored(func(n int) bool { return n < 100 }, new(int))
	for n := 126; n < 300; n++ {
		delete(w.engine, fmt.Sprintf("%03d", n))
	}
	found := detect(t, d, morning.Add(time.Minute))
	require.Len(t, found, 1)
	require.Contains(t, found[0].Sentence.Text, "共有 274 件")
	require.Len(t, found[0].Cases, 274)
	require.Equal(t, morning.Add(-time.Minute), found[0].Since, "not since the cases last changed")
}

type noTitles struct{}

func (noTitles) CaseTitles(context.Context, []string) (map[string]string, error) { return nil, nil }

func TestDiffering_ListsCasesWithoutARowOneByOne(t *testing.T) {
	t.Parallel()
	w, d := restored(func(int) bool { return false }, new(int))
	for n := range 58 {
		delete(w.record, fmt.Sprintf("%03d", n))
	}
	d.Titles = noTitles{}
	found := detect(t, d, morning.Add(time.Minute))
	require.Len(t, found, maxDiffering+1)
	require.Equal(t, "000", found[0].Facts[FactCase])
	require.Contains(t, found[maxDiffering].Sentence.Text, "尚有 8 件办件仅存在于引擎中")
}

func TestDiffering_ReadsTheWholeHistoryOfAFailingCase(t *testing.T) {
	t.Parallel()
	w, d := restored(func(int) bool { return false }, new(int))
	w.problems = []record.Problem{{Case: "250"}, {Case: "251"}}
	d.Examine = func(_ context.Context, number string) (record.Drift, error) {
		return map[string]record.Drift{"250": record.Damaged}[number], nil
	}
	found := detect(t, d, morning.Add(time.Minute))
	require.Len(t, found, 1)
	require.Equal(t, "办件 250：记录显示仍在办理，引擎显示历史无法读取（已损坏或密钥已弃用）。", found[0].Sentence.Text)
}
