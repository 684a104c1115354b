package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

func TestTheSuccessorOfAMergedCommunityFilesItsChildCase(t *testing.T) {
	story(t, func(w *World) {
		v := publishFile(t, w, liftByVote)
		merged, successor := w.Communities[0].Code, w.Communities[1].Code
		director := only(w, merged, procedure.CommunityDirector)
		parent, _ := w.File(director, v.Kind, Object{"matter": "3 号楼", "community": merged})
		say(only(w, w.StreetOf(merged), procedure.StreetOffice), parent.OpenTasks()[0].ID, "done").Must()
		w.applyUnitChange(unitChange{action: "merge", unit: merged, to: successor})

		body := Object{"action": "answer", "answer": flow.FileChild, "form": Object{"effect": "费用由业主分摊"}}
		act(w.Actor(successor, procedure.CommunityDirector), parent.OpenTasks()[0].ID, body).Must()
		require.Len(t, w.Cases, 2)
		require.Equal(t, successor, w.Cases[1].Case.Unit)
	})
}
