package workflows

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	historypb "go.temporal.io/api/history/v1"
	"go.temporal.io/api/temporalproto"
	"go.temporal.io/sdk/converter"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	wt "gongzhi/workflows/workflowtest"
)

const (
	// procedureList is the file in a release's folder that lists what offeredVersions returned in that release.
	procedureList = "procedures.txt"
	// keptReleases has a folder for each release whose data must still open.
	keptReleases = "../test/system/testdata/released"
)

// releasesWithoutFolder were made before each release had its own histories.
var releasesWithoutFolder = []string{"2805cae", "b10c125", "de3fe92"}

func TestReplay_EveryKeptReleaseHasItsFolder(t *testing.T) {
	t.Parallel()
	releases, err := os.ReadDir(keptReleases)
	require.NoError(t, err)
	for _, r := range releases {
		if !slices.Contains(releasesWithoutFolder, r.Name()) {
			require.DirExists(t, filepath.Join(wt.HistoriesFolder, r.Name()), "record the release: run make histories")
		}
	}
}

// Each procedure and version that a release has listed needs a history in the folder of some release, because releases
// share the histories of unchanged paths. What is newer needs one in any folder.
func TestReplay_EveryVersionHasAJournalledHistory(t *testing.T) {
	t.Parallel()
	entries, err := os.ReadDir(wt.HistoriesFolder)
	require.NoError(t, err)

	var recorded, released []string
	for _, entry := range entries {
		if !entry.IsDir() || entry.Name() == wt.Unreleased {
			continue
		}
		folder := filepath.Join(wt.HistoriesFolder, entry.Name())
		recorded = append(recorded, journalledVersions(t, folder)...)
		listed, err := os.ReadFile(filepath.Join(folder, procedureList))
		require.NoError(t, err)
		released = append(released, strings.Fields(string(listed))...)
	}

	for _, version := range released {
		require.True(t, slices.Contains(recorded, version), "no release has a journalled history of %s", version)
	}
	recorded = append(recorded, journalledVersions(t, filepath.Join(wt.HistoriesFolder, wt.Unreleased))...)
	for _, version := range offeredVersions() {
		require.True(t, slices.Contains(recorded, version),
			"%s has no journalled history: write a script, and run make histories", version)
	}
}

// offeredVersions lists the interpreter of definitions, and each built-in procedure in each version that its form
// accepts.
func offeredVersions() []string {
	versions := []string{wt.VersionName(procedure.Interpreter, 1)}
	for _, p := range catalog.All() {
		for version := 1; version <= int(p.Versions().Latest()); version++ {
			versions = append(versions, wt.VersionName(p.Kind, version))
		}
	}
	slices.Sort(versions)
	return versions
}

// journalledVersions lists the procedure and version of each case that began with a journal, in that
// folder of every family.
func journalledVersions(t *testing.T, folder string) (versions []string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("*", folder, "*.json.gz"))
	require.NoError(t, err)

	payloads := converter.GetDefaultDataConverter()
	for _, file := range files {
		events := readOpeningEvents(t, file)
		var gate string
		if id := events[len(events)-1].GetMarkerRecordedEventAttributes().GetDetails()["change-id"]; id != nil {
			require.NoError(t, payloads.FromPayloads(id, &gate))
		}
		if gate != "journal" {
			continue
		}
		var filing procedure.Filing
		require.NoError(t,
			payloads.FromPayloads(events[0].GetWorkflowExecutionStartedEventAttributes().GetInput(), &filing))
		var facts struct{ Version int }
		require.NoError(t, json.Unmarshal(filing.Facts, &facts))
		versions = append(versions, wt.VersionName(procedure.Kind(filing.WorkflowType()), facts.Version))
	}

	return versions
}

// readOpeningEvents returns the events of a compressed history up to its first marker, and leaves the rest unread.
func readOpeningEvents(t *testing.T, file string) (events []*historypb.HistoryEvent) {
	t.Helper()
	f, err := os.Open(file)
	require.NoError(t, err)
	defer f.Close()
	text, err := gzip.NewReader(f)
	require.NoError(t, err)

	decoder := json.NewDecoder(text)
	for _, want := range []json.Token{json.Delim('{'), "events", json.Delim('[')} {
		token, err := decoder.Token()
		require.NoError(t, err)
		require.Equal(t, want, token, file)
	}

	for decoder.More() {
		var raw json.RawMessage
		require.NoError(t, decoder.Decode(&raw))
		e := &historypb.HistoryEvent{}
		require.NoError(t, temporalproto.CustomJSONUnmarshalOptions{}.Unmarshal(raw, e))
		events = append(events, e)
		if e.GetMarkerRecordedEventAttributes() != nil {
			break
		}
	}

	return events
}
