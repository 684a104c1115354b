package opsapi_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestNamesakesAreToldApart(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	w.Hires("twin", "示例-冯九", "XW-TJ", procedure.DepartmentClerk)
	w.Hires("twin2", "示例-郑八", "XW-TJ", procedure.DepartmentClerk)
	c := w.As("operator")
	path := "/incidents/" + w.Stuck(ops.Code, "", servertest.PollNumber)
	servertest.Expect(t, http.StatusOK, c.Do(http.MethodPost, path+"/assign", `{"version":1,"user":"operator"}`))
	page := c.Do(http.MethodGet, path, nil).Body.String()
	require.Contains(t, page, "指派给示例-冯九（")
	require.NotContains(t, page, `"示例-冯九"`)

	w.Awaits(consent.Scheme)
	w.Shuts("director")
	tasks, err := w.Store.Reader().UnmannedTasks(t.Context(), "2026-09-21")
	require.NoError(t, err)
	require.Equal(t, "示例-郑八（槐荫社区）", tasks[0].Disabled)
}
