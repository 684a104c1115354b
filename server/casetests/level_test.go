package casetests

import (
	"net/http"
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestNamedPostDecidesTheLevel(t *testing.T) {
	t.Parallel()
	option := procedure.Option{
		Answer: procedure.Accept,
		Label:  "派给部门…",
		Effect: procedure.Forward,
		To:     &procedure.Addressee{Role: procedure.DepartmentClerk},
	}
	w := servertest.New(t, servertest.WithOptions(option))
	assign := func(unit string) map[string]any {
		return map[string]any{"action": "answer", "answer": "accept", "target": map[string]string{"unit": unit}}
	}
	path := w.TaskPath(w.TaskID) + "/actions"
	servertest.RefusedWith(t, w.As("member").Do(http.MethodPost, path, assign("XW-01")), 422, "target.level")
	servertest.Expect(t, 200, w.As("member").Do(http.MethodPost, path, assign("XW-TJ")))
}
