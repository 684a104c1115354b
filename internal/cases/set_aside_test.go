package cases

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// oneCopy is a reader whose case was copied to one post.
type oneCopy struct {
	Reader
	to procedure.Holder
}

func (r oneCopy) CaseCopies(context.Context, string) ([]record.Copy, error) {
	return []record.Copy{{To: r.to}}, nil
}

func TestTheHeadOfAUnitThatHasLostADutyIsNotToldOfASettingAside(t *testing.T) {
	t.Parallel()
	head := procedure.Holder{Unit: "district"}.InRole(procedure.DepartmentHead)
	isHeadTold := func(role procedure.Role, leave func(w *workplace)) bool {
		w := newWorkplace()
		w.Appoint("wang", head.Unit, head.Role)
		w.Appoint("qian", head.Unit, role)
		leave(w)
		w.service.Reader = oneCopy{Reader: w.service.Reader, to: head.InRole(role)}

		var command procedure.Command
		require.NoError(t, w.service.addSetAsideArguments(t.Context(), w.load(t, "sun"), &command))
		return slices.Contains(command.AlsoTo, head)
	}
	dismissed := func(w *workplace) { w.Dismiss("qian") }
	disabled := func(w *workplace) { w.Disabled = []string{"qian"} }

	require.False(t, isHeadTold(procedure.Supervision, dismissed))
	require.True(t, isHeadTold(procedure.Supervision, disabled))
	require.True(t, isHeadTold(procedure.DepartmentClerk, dismissed), "the assigner stays the same")
}
