package store_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

// An open case is an incident if another case has removed its work, until it ends.
func testListsUnlisted(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	versions := 0
	publish := func(s *storetest.Script, op string, item procedure.ListItem) {
		versions++
		storetest.AppendAll(t, b, s.Add(procedure.ListPublished, procedure.SystemEngine, "", procedure.Published{
			District: "XW",
			Version:  fmt.Sprint("2026.", versions),
			Changes:  []procedure.ListChange{{Op: op, Item: item}},
		}))
	}
	admit := func(no, until string) *storetest.Script {
		s := storetest.NewScript("XW-ZR-2026-00" + no)
		publish(s, "add", procedure.ListItem{No: no, Case: s.Number, ValidUntil: until})
		return s
	}
	detect := func() []ops.Finding {
		found, err := ops.UnlistedDetector{Cases: b.Reader()}.Detect(t.Context(), storetest.Now)
		require.NoError(t, err)
		return found
	}

	today := calendar.DateOf(storetest.Now)
	revision := storetest.NewScript("XW-QD-2026-001")
	admit("1", "")
	admit("2", "")
	publish(revision, "change", procedure.ListItem{No: "2"}) // as an earlier release has stored it
	admit("3", today.AddDays(-1).String())
	publish(revision, "remove", procedure.ListItem{No: "3"})
	heardAgain := admit("4", "")
	publish(heardAgain, "remove", procedure.ListItem{No: "4", Case: heardAgain.Number})
	require.Empty(t, detect())

	removed := admit("5", today.String())
	publish(revision, "remove", procedure.ListItem{No: "5"})
	found := detect()
	require.Len(t, found, 1)
	require.Equal(t, removed.Number, found[0].Cases[0].Number)

	storetest.AppendAll(t, b, removed.Ends(procedure.Terminated))
	require.Empty(t, detect())
}
