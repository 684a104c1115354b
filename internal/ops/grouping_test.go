package ops

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestFailingGroupsByError(t *testing.T) {
	t.Parallel()
	w := &world{engine: map[string]record.Inside{}}
	fails := func(number, text string) {
		w.problems = append(w.problems, record.Problem{Case: number, Cause: "WorkflowWorkerUnhandledFailure"})
		w.engine[number] = record.Inside{Failing: text}
	}
	for n := range 26 {
		number := fmt.Sprintf("XW-%c-2026-001", 'A'+n)
		fails(number, fmt.Sprintf("%s: index out of range [%d]", number, n))
	}
	fails("other", "nil map")
	d := Failing{w, w}
	found := detect(t, d, morning)
	require.Len(t, found, 2)
	require.Equal(t, "程序出错，26 件办件无法继续办理。", found[0].Sentence.Text)
	require.Equal(t, "XW-A-2026-001: index out of range [0]", found[0].Facts["error"])
	require.Equal(t, []string{"程序出错，办件无法继续办理。", "nil map"}, []string{found[1].Sentence.Text, found[1].Facts["error"]})

	for n := range maxDescribed {
		fails(fmt.Sprint("z", n), "nil map")
	}
	w.asked = 0
	found = detect(t, d, morning)
	require.Equal(t, maxDescribed, w.asked)
	require.Equal(t, len(w.problems), len(found[0].Cases)+len(found[1].Cases)+len(found[2].Cases), "none is dropped")
}

type failedChildren []record.Task

func (f failedChildren) FailedChildTasks(context.Context) ([]record.Task, error) { return f, nil }

func TestFailedChildrenOfOneCaseAreOneFinding(t *testing.T) {
	t.Parallel()
	street := procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道"}
	tasks := failedChildren{
		{ID: "a.1", Case: "a", Holder: street, Subject: "甲社区的表决未能发起"},
		{ID: "b.1", Case: "b", Holder: street},
		{ID: "a.2", Case: "a", Holder: street},
	}
	found := detect(t, ChildDetector{Tasks: tasks}, morning)
	require.Len(t, found, 2)
	require.Len(t, found[0].Cases, 2)
	require.Contains(t, found[0].Sentence.Text, "2 件子办件未办成，其中一件：甲社区的表决未能发起。")
}
