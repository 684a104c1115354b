package store_test

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testRenameWhileRunning: what a case publishes or awaits after a renaming or a merge has the new name; earlier
// notices keep theirs.
func testRenameWhileRunning(t *testing.T, bundle storetest.Bundle) {
	bundle = bundle.Reopen(t, storetest.WithCatalog(convention.Procedure()))
	storetest.SaveTree(t, bundle)
	old := unitOf(t, bundle, "0101").Name
	kase := storetest.File(t, bundle.Store, "convention", "XW", "0101", storetest.Now, `{}`)
	kase.Task(procedure.Holder{Unit: "0101", UnitName: old, Role: procedure.CommunityDirector}, 30)
	post := func(body string) {
		kase.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
			Notice: "n" + strconv.Itoa(len(kase.Events)),
			From:   kase.Next,
			Signed: old + body,
		})
		storetest.AppendAll(t, bundle, kase)
	}
	post("居民委员会")
	require.NoError(t, bundle.ChangeUnit(adminOn(t, 10), "0101", record.UnitChange{Name: new("东城社区")}))
	post("居民委员会")
	desk, err := bundle.CaseDesk(t.Context(), record.Scope{{Everything: true}}, kase.Number)
	require.NoError(t, err)
	cases, err := bundle.Cases(t.Context(), record.Scope{{Everything: true}}, record.CaseFilter{})
	require.NoError(t, err)
	tasks, err := bundle.Tasks(t.Context(), record.Scope{{Everything: true}}, record.TaskFilter{})
	require.NoError(t, err)
	for i, name := range []string{
		desk.Tasks[0].Holder.UnitName,
		desk.Case.NextWho,
		cases.Items[0].NextWho,
		tasks.Items[0].Holder.UnitName,
	} {
		require.Equal(t, "东城社区", name, i)
	}

	// A task that is answered after the renaming keeps the name of that moment.
	holder := procedure.Holder{Unit: "0101", UnitName: old, Role: procedure.CommunityDirector}
	answered := storetest.File(t, bundle.Store, "convention", "XW", "0101", storetest.Now.AddDate(0, 1, 0), `{}`)
	answered.Says("review", 1, holder, "", procedure.Agree)
	storetest.AppendAll(t, bundle, answered)
	desk, err = bundle.CaseDesk(t.Context(), record.Scope{{Everything: true}}, answered.Number)
	require.NoError(t, err)
	require.Equal(t, "东城社区", desk.Tasks[0].Holder.UnitName)

	require.Contains(t, reorganise(t, bundle, record.Reorganisation{
		Unit:  "0101",
		To:    "0201",
		Merge: true,
	}), "还有在办的："+kase.Number)
	desk, err = bundle.CaseDesk(t.Context(), record.Scope{{Everything: true}}, kase.Number)
	require.NoError(t, err)
	require.Equal(t, "石榴社区（原东城社区）", desk.Case.NextWho)
	post("居民委员会")
	post("居民选举委员会")
	notices, err := bundle.CaseNotices(t.Context(), kase.Number)
	require.NoError(t, err)
	var signed []string
	for _, n := range notices {
		signed = append(signed, n.Signed)
	}
	require.Equal(t, []string{old + "居民委员会", "东城社区居民委员会", "石榴社区居民委员会", "东城社区居民选举委员会"}, signed)
}

// testRenameInNotices: a notice has the names of its day. Typed texts and the names of other units stay, and so
// does a missing post.
func testRenameInNotices(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	addBelow(t, b, "XW-02", "0202", "小桂花社区", procedure.Community)
	kase := storetest.File(t, b.Store, "convention", "XW", "0101", storetest.Now, `{"place":"桂花社区服务站"}`)
	kase.Task(procedure.NoPost("0101", procedure.Witness), 30)
	const text = "梧桐里街道桂花社区在桂花社区服务站投票，小桂花社区另定。"

	post := func() {
		kase.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
			Notice:  "n" + strconv.Itoa(len(kase.Events)),
			From:    kase.Next,
			Title:   "桂花社区公告",
			Series:  "桂花社区选举",
			Subject: "桂花社区名单",
			Text:    text,
		})
		storetest.AppendAll(t, b, kase)
	}

	post()
	require.NoError(t, b.ChangeUnit(adminOn(t, 10), "0101", record.UnitChange{Name: new("东城社区")}))
	require.NoError(t, b.ChangeUnit(adminOn(t, 10), "XW-01", record.UnitChange{Name: new("西苑街道办事处")}))
	post()
	rebuild(t, b)

	n, err := b.CaseNotices(t.Context(), kase.Number)
	require.NoError(t, err)
	require.Equal(t, []string{"桂花社区公告", text}, []string{n[0].Title, n[0].Text})
	require.Equal(t, []string{"东城社区公告", "东城社区选举", "东城社区名单", "西苑街道东城社区在桂花社区服务站投票，小桂花社区另定。"},
		[]string{n[1].Title, n[1].Series, n[1].Subject, n[1].Text})

	desk, err := b.CaseDesk(t.Context(), record.Scope{{Everything: true}}, kase.Number)
	require.NoError(t, err)
	require.True(t, desk.Tasks[0].Holder.IsMissing())
}

// testMergedAskedOnce: of the units that a case names and that have become one, one is asked.
func testMergedAskedOnce(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	merge := func(unit string) {
		_, err := b.Reorganise(t.Context(), record.Reorganisation{Unit: unit, To: "0201", Merge: true})
		require.NoError(t, err)
	}
	asked := func(codes ...string) []string {
		return holderUnits(t, b, "XW", procedure.CommunityDirector, procedure.AtCommunities, codes...)
	}
	require.Equal(t, []string{"0101", "0102", "0201"}, asked("0101", "0102", "0201"))
	merge("0101")
	require.Equal(t, []string{"0102", "0201"}, asked("0101", "0102", "0201"))
	merge("0102")
	require.Equal(t, []string{"0101"}, asked("0101", "0102"))
}

// testJoinList: what a street has admitted, and admits later, is on the list of the district that it joins, under a
// number of its own.
func testJoinList(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	admit := func(kase *storetest.Script, street, title string) {
		owner, err := b.ListOwner(t.Context(), street)
		require.NoError(t, err)
		p := procedure.Published{
			District: owner,
			Changes:  []procedure.ListChange{{Op: "add", Item: procedure.ListItem{Title: title, Case: kase.Number}}},
		}
		p.Version, p.Base, err = b.AllocateListVersion(t.Context(), owner, 2026, title)
		require.NoError(t, err)
		kase.Add(procedure.ListPublished, procedure.SystemEngine, "", p)
		storetest.AppendAll(t, b, kase.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
			Notice:   title,
			Version:  p.Version,
			District: owner,
		}))
	}

	// The first street brings its list to a district without one, the second finds that list there.
	for _, street := range []string{"DG", "XG"} {
		addBelow(t, b, "", street, street+"街道", procedure.Street)
		require.NoError(t, b.ImportList(t.Context(), record.ListVersion{
			District:  street,
			Version:   "2026.1",
			Published: storetest.Now,
			Items:     []procedure.ListItem{{No: "1", Title: street + "职责"}},
		}))

		kase := storetest.File(t, b.Store, "convention", street, street, storetest.Now, `{}`)
		admit(kase, street, street+"以前")
		revision := storetest.File(t, b.Store, "revision", street, street, storetest.Now, `{}`)
		storetest.AppendAll(t, b, revision)

		if street == "XG" {
			_, err := b.Reorganise(t.Context(), record.Reorganisation{Unit: street, To: "XW"})
			storetest.Refused(t, err, "unit.revising")
			closeCase(t, b, revision)
		}

		reorganise(t, b, record.Reorganisation{Unit: street, To: "XW"})
		admit(kase, street, street+"以后")
	}

	list, err := b.List(t.Context(), "XW", "")
	require.NoError(t, err)
	var items []string
	for _, it := range list.Items {
		items = append(items, it.No+" "+it.Title)
	}

	require.Equal(t, []string{"1 DG职责", "2026.2-1 DG以前", "2026.4-1 DG以后", "2026.5-1 XG以前", "2026.6-1 XG以后"}, items)
	notice, err := b.Notice(t.Context(), "DG以后")
	require.NoError(t, err)
	require.Equal(t, []string{"XW", "2026.5"}, []string{notice.District, notice.ReplacedBy})
}

// testEntryAfterMerge: an entry that is published after a merge names the successors.
func testEntryAfterMerge(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	kase := storetest.File(t, b.Store, storetest.Kind, "XW", "XW-CZ", storetest.Now,
		`{"title":"摸底","start":"2026-10-26","communities":["0101","0102","0201"]}`)
	storetest.AppendAll(t, b, kase)

	for _, r := range []record.Reorganisation{
		{Unit: "0101", To: "0201", Merge: true},
		{Unit: "XW-CZ", To: "XW-GV", Merge: true},
	} {
		_, err := b.Reorganise(adminOn(t, 10), r)
		require.NoError(t, err)
	}

	storetest.AppendAll(t, b, kase.Add(procedure.ListPublished, procedure.SystemEngine, "", procedure.Published{
		District: "XW",
		Version:  "2026.1",
		Changes: []procedure.ListChange{
			{Op: "add", Item: procedure.ListItem{Title: "摸底", Department: "示例区财政局", Case: kase.Number}},
		},
	}))

	list, err := b.List(t.Context(), "XW", "")
	require.NoError(t, err)
	require.Equal(t, []string{"石榴社区", "银杏社区", "示例区政府"}, append(list.Items[0].Communities, list.Items[0].Department))
}

// testRenameInEscalations: an escalation after a renaming has the new names of the superior and of the holder.
func testRenameInEscalations(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	kase := storetest.File(t, b.Store, "convention", "XW", "0101", storetest.Now, `{}`)
	task := kase.Task(procedure.Holder{Unit: "0101", UnitName: "桂花社区", Role: procedure.CommunityDirector}, 30)
	storetest.AppendAll(t, b, kase)
	require.NoError(t, b.ChangeUnit(adminOn(t, 10), "0101", record.UnitChange{Name: new("东城社区")}))
	require.NoError(t, b.ChangeUnit(adminOn(t, 10), "XW-01", record.UnitChange{Name: new("西苑街道")}))

	storetest.AppendAll(t, b, kase.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: task,
		Rung: procedure.RungEscalate,
		To:   &procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处", Role: procedure.StreetOffice},
	}))

	tasks, err := b.CaseTasks(t.Context(), kase.Number)
	require.NoError(t, err)
	require.Equal(t, "西苑街道", tasks[0].Escalated)
	require.Contains(t, fmt.Sprint(storetest.Dump(t, b, "outbox")), "东城社区")
}
