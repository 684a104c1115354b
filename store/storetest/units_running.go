package storetest

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// testRenameWhileRunning: what a case publishes or awaits after a renaming or a merge has the new name; earlier notices keep theirs.
func testRenameWhileRunning(t *testing.T, b Bundle) {
	SaveTree(t, b)
	old := unitOf(t, b, "0101").Name
	kase := File(t, b.Store, "convention", "XW", "0101", Now, `{}`)
	kase.Task(procedure.Holder{Unit: "0101", UnitName: old, Role: procedure.CommunityDirector}, 30)
	post := func(body string) {
		kase.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{Notice: "n" + strconv.Itoa(len(kase.Events)), From: kase.On(), Signed: old + body})
		AppendAll(t, b, kase)
	}
	post("居民委员会")
	require.NoError(t, b.ChangeUnit(adminOn(t, 10), "0101", record.UnitChange{Name: new("东城社区")}))
	post("居民委员会")
	desk, err := b.CaseDesk(t.Context(), record.Scope{{Everything: true}}, kase.Number)
	require.NoError(t, err)
	require.Equal(t, "东城社区", desk.Tasks[0].Holder.UnitName)

	require.Contains(t, reorganise(t, b, record.Reorganisation{Unit: "0101", To: "0201", Merge: true}), "还有在办的："+kase.Number)
	post("居民委员会")
	post("居民选举委员会")
	notices, err := b.CaseNotices(t.Context(), kase.Number)
	require.NoError(t, err)
	var signed []string
	for _, n := range notices {
		signed = append(signed, n.Signed)
	}
	require.Equal(t, []string{old + "居民委员会", "东城社区居民委员会", "石榴社区居民委员会", "东城社区居民选举委员会"}, signed)
}
