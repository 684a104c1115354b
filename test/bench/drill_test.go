//go:build drill

package main

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestDrillBench_VotesAreMeasuredOverWhatWasCast runs the whole figure small, on both databases: it fails by itself when a ballot is missing in
// the count, a row of the bare side was not written, or the export does not verify.
func TestDrillBench_VotesAreMeasuredOverWhatWasCast(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	require.NoError(t, run(t.Context(), []string{"-quick", "-only", "votes"}, &out))
	require.Contains(t, out.String(), "2000 ballots, loaded")
	require.Regexp(t, `(?m)^product: POST /vote/cast +320 `, out.String())
	require.Regexp(t, `(?m)^SQLite's driver alone: own rows +320 `, out.String())
}

func TestDrillBench_EveryBareTimerIsCounted(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	require.NoError(t, run(t.Context(), []string{"-quick", "-only", "timers", "-database", "sqlite"}, &out))
	require.Regexp(t, `(?m)^a bare workflow +24 `, out.String())
}

// TestDrillBench_OperatorsFiguresRun runs the figures of 运行监控 small, on both databases.
func TestDrillBench_OperatorsFiguresRun(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	require.NoError(t, run(t.Context(), []string{"-quick", "-only", "stuck,reminders,faults", "-stuck", "200"}, &out))
	text := out.String()
	require.NotContains(t, text, "not measured")
	require.NotContains(t, text, "refuses it")
	require.Regexp(t, `(?m)^list: filters +[1-9]`, text)
	require.Regexp(t, `(?m)^5 workflows are gone: every case is compared `, text)
	shapes := strings.Count(text, "\ngongzhi up: ") + strings.Count(text, "\nserver + worker: ")
	require.Equal(t, shapes/3, strings.Count(text, "required: all once (0 missing, 0 twice), none early (0): meets"))
	require.Equal(t, shapes/3, strings.Count(text, "all seen (0 are not): ")) // how soon, is a matter of the machine
}

// TestDrillBench_RehearsalsRun runs the figures of batches small, on both databases.
func TestDrillBench_RehearsalsRun(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	require.NoError(t, run(t.Context(), []string{"-quick", "-only", "batches", "-stuck", "60"}, &out))
	shapes := strings.Count(out.String(), "\ngongzhi up: ") + strings.Count(out.String(), "\nserver + worker: ")
	require.Positive(t, shapes)
	require.Equal(t, shapes*len(rehearsals), strings.Count(out.String(), "meets"))
}

// TestDrillBench_LongCaseIsRebuiltAndCompletes needs Temporal's command line. The figure fails by itself if a rebuilt case does not go on.
func TestDrillBench_LongCaseIsRebuiltAndCompletes(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	require.NoError(t, run(t.Context(), []string{"-quick", "-only", "long"}, &out))
	require.Contains(t, out.String(), "The case completed in")
	require.Regexp(t, `(?m)^2 +24 `, out.String())
}
