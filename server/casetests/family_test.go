package casetests

import (
	"encoding/json"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func opening(by procedure.Actor, form string) procedure.Opening {
	return procedure.Opening{
		Parent: procedure.Parent{Case: "XW-ZR-2026-014", Key: "party"},
		Kind:   "admission",
		By:     by,
		Form:   json.RawMessage(form),
	}
}

var clerk = servertest.Actor("clerk")

// TestFiler_OpensOnce: a child is a case of whoever decided it, as if he had filed it himself, and there is one however
// often it is asked for.
func TestFiler_OpensOnce(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	f := w.App.Cases
	w.OnSend = func(record.Command) error { return errors.New("no answer") }
	o := opening(clerk, `{"year":2026}`)
	o.Take = map[string]string{"name": "title", "more": "absent"}
	_, err := f.OpenCase(t.Context(), o)
	require.Error(t, err, "nobody knows yet: the engine asks again")

	w.OnSend = nil
	for range 2 {
		child, err := f.OpenCase(t.Context(), o)
		require.NoError(t, err)
		require.Equal(t, procedure.Child{
			Key:  "party",
			Kind: "admission",
			Name: "社区工作准入",
			Case: "XW-ZR-2026-015",
		}, child)
	}

	require.Len(t, w.Commands(), 1)
	c := w.Commands()["XW-ZR-2026-014.party"]
	require.Equal(t, clerk, c.Filing.Initiator)
	require.Equal(t, &o.Parent, c.Filing.Parent)
	require.JSONEq(t, `{"name":"x","year":2026}`, string(w.FormOf(c.Case)),
		"what people wrote comes from the parent's form")
	require.Len(t, w.Sent, 2, "a child that is known to run is not started again")
}

// TestFiler_Refuses: whoever could not file a case himself cannot have one opened, and what is wrong
// with a form is said.
func TestFiler_Refuses(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		by   procedure.Actor
		form string
		want string
	}{
		"another post": {
			by:   procedure.Actor{User: "office", Name: "示例-钱二", Unit: "XW-SG", Role: procedure.AdmissionOffice},
			form: `{}`,
			want: "「社区工作准入」只能由部门经办人发起，您当前的岗位是准入办。",
		},
		"for another": {
			by: procedure.Actor{
				User: "office",
				Name: "示例-钱二",
				Unit: "XW-TJ",
				Role: procedure.DepartmentClerk,
				For:  "clerk",
			},
			form: `{}`,
			want: "示例-钱二目前未担任部门经办人，不能发起办件。",
		},
		"nobody":         {by: procedure.Actor{User: "ghost", Name: "示例-无"}, form: `{}`, want: ""},
		"a blocked form": {by: clerk, form: `{"title":"扫码率"}`, want: "属于负面清单第 20 项，不得要求社区承担。"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			f := w.App.Cases
			child, err := f.OpenCase(t.Context(), opening(c.by, c.form))
			require.NoError(t, err)
			require.Empty(t, child.Case)
			require.NotEmpty(t, child.Refused)
			if c.want != "" {
				require.Equal(t, c.want, child.Refused)
			}
			require.Empty(t, w.Commands())
		})
	}
}

func TestTheSuccessorOpensTheChildOfAMergedUnit(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	servertest.Expect(t, 200,
		w.As("admin").Do("POST", "/units/XW-TJ/reorganisation", `{"action":"merge","to":"XW-CZ"}`))
	child, err := w.App.Cases.OpenCase(t.Context(), opening(clerk, `{}`))
	require.NoError(t, err)
	require.Empty(t, child.Refused)
	require.Equal(t, "XW-CZ", w.Commands()["XW-ZR-2026-014.party"].Filing.Initiator.Unit)
}
