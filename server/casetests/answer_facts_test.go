package casetests

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/server/servertest"
)

func TestAnAnswerThatChangesAFiledFieldMeetsTheRulesOfTheFiling(t *testing.T) {
	t.Parallel()
	w := servertest.Supplementing(t)
	w.Kind.Stages[len(w.Kind.Stages)-1].Writes = []string{"title"}
	intake := servertest.Intake()
	intake.Check = func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (hook.Check, error) {
		if who.Stage == servertest.SupplementTask().Stage { // this stage has no rules of its own
			return hook.Check{OK: true}, nil
		}
		return servertest.Intake().Check(ctx, form, who, now)
	}
	w.App.Cases.Intakes[w.Kind.Kind] = intake
	clerk, path := w.As("clerk"), w.TaskPath(servertest.SupplementID)

	check := servertest.ReadOK[hook.Check](t, clerk.Do(http.MethodPost, path+"/check", `{"form":{"title":"扫码率"}}`))
	require.False(t, check.OK)
	r := clerk.Do(http.MethodPost, path+"/actions", `{"action":"answer","answer":"submit","form":{"title":"扫码率"}}`)
	problem := servertest.RefusedWith(t, r, 422, "case.blocked")
	require.Len(t, problem.Errors, 1)
	require.Equal(t, "form.title", problem.Errors[0].Path)
	require.Empty(t, w.Sent)
	servertest.Expect(t, 200,
		clerk.Do(http.MethodPost, path+"/actions", `{"action":"answer","answer":"submit","form":{"title":"网点登记"}}`))
}
