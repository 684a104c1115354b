package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

// The task about a failed linked case is an incident until it is answered. Another task that only quotes the
// stage's name is none.
func testOpsChildFailed(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	const failed = "vote" + procedure.ChildFailedSuffix
	s := storetest.NewScript(storetest.CaseOwn)

	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
		Task:    s.Number + ".a",
		Stage:   "review",
		Round:   1,
		Holder:  storetest.Office,
		Subject: failed,
	})

	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
		Task:    s.Number + ".b",
		Stage:   failed,
		Round:   1,
		Holder:  storetest.Office,
		Subject: "表决未能发起",
	})

	detect := func() []ops.Finding {
		storetest.AppendAll(t, b, s)
		found, err := ops.ChildDetector{Tasks: b.Reader()}.Detect(t.Context(), storetest.Now)
		require.NoError(t, err)
		return found
	}

	found := detect()
	require.Len(t, found, 1)
	require.Equal(t, s.Number+".b", found[0].Cases[0].Task)
	require.Contains(t, found[0].Sentence.Text, "表决未能发起")
	s.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{
		Task:   s.Number + ".b",
		Stage:  failed,
		Round:  1,
		Holder: storetest.Office,
		Answer: "retry",
	})
	require.Empty(t, detect())
}
