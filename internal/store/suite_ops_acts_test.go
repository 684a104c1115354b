package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// everythingOf is the scope of whoever sees all cases of a district.
func everythingOf(code string) record.Scope {
	return record.Scope{{Paths: []string{"/T/" + code + "/"}}}
}

func testOpsActs(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveCases(t, bundle)
	ctx := t.Context()
	seen := fixed{kind: ops.Overdue, found: []ops.Finding{finding("a", "XW-BG", storetest.Now, storetest.CaseOwn)}}
	storetest.Sweep(t, bundle, storetest.Now, seen)
	i := one(t, bundle)
	act := func(what string, version int64, by string) (ops.Incident, error) {
		return bundle.ActOnIncident(ctx, district, i.ID, ops.Act{
			What:    what,
			Version: version,
			By:      by,
			ByName:  "示例-" + by,
			To:      "bai",
			ToName:  "示例-白",
			Text:    "已联系",
			At:      storetest.Now.Add(time.Hour),
		})
	}
	known, err := act(ops.Acknowledge, i.Version, "bai")
	require.NoError(t, err)
	require.Equal(t, ops.Acknowledged, known.State)
	require.Equal(t, i.Version+1, known.Version)
	_, err = act(ops.Assign, i.Version, "shui")
	storetest.Refused(t, err, ops.CodeStale)
	require.ErrorContains(t, err, "示例-bai已于9月1日（周二） 10:00登记知悉")

	// A sweep that sees it again changes nothing about what people did.
	storetest.Sweep(t, bundle, storetest.Now.Add(time.Minute), seen)
	assigned, err := act(ops.Assign, known.Version, "shui")
	require.NoError(t, err)
	require.Equal(t, ops.Assigned, assigned.State)
	require.Len(t, storetest.Incidents(t, bundle, ops.Filter{Assignee: "bai"}), 1)
	require.Empty(t, storetest.Incidents(t, bundle, ops.Filter{Assignee: "shui"}))
	require.Len(t, storetest.Incidents(t, bundle, ops.Filter{State: ops.Assigned}), 1)

	// Of two who act at once, one is told who was first.
	refused := storetest.Race(8, func(int) error {
		_, err := act(ops.Ended, assigned.Version, "bai")
		return err
	})
	require.Len(t, storetest.Winners(t, refused, ops.CodeStale), 1)
	require.Empty(t, storetest.Live(t, bundle))
	history, err := bundle.IncidentHistory(ctx, i.ID)
	require.NoError(t, err)
	require.Len(t, history, 4)
	require.Equal(t, "人工关闭：已联系。", history[3].Text)
	require.Equal(t, "bai", history[3].By)

	// Closed by a person while its cause stands, it stays closed, until the cause has gone and come back.
	storetest.Sweep(t, bundle, storetest.Now.Add(time.Hour+time.Minute), seen)
	require.Empty(t, storetest.Live(t, bundle))
	storetest.Sweep(t, bundle, storetest.Now.Add(2*time.Hour), fixed{kind: ops.Overdue})
	storetest.Sweep(t, bundle, storetest.Now.Add(3*time.Hour), seen)
	require.NotEqual(t, i.ID, one(t, bundle).ID)

	foreign, err := bundle.ActOnIncident(ctx, "/T/LH/", one(t, bundle).ID, ops.Act{
		What:    ops.Comment,
		Version: 1,
		Text:    "x",
		At:      storetest.Now,
	})
	storetest.Refused(t, err, store.CodeIncident)
	require.Empty(t, foreign.ID)
}

// What changes the list is in the feed, once a fold; what changes nothing is not.
func testOpsFeed(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	feed := func() []record.Change {
		list, err := b.Changes(t.Context(), 0, 100)
		require.NoError(t, err)
		return list
	}

	seen := fixed{
		kind:  ops.Overdue,
		found: []ops.Finding{finding("a", "XW-BG", storetest.Now), finding("b", "XW-BG", storetest.Now)},
	}
	storetest.Sweep(t, b, storetest.Now, seen)
	require.Len(t, feed(), 1)
	require.Equal(t, record.Change{ID: 1, Type: ops.ChangeType, At: storetest.Now.UTC(), Tag: feed()[0].Tag}, feed()[0])

	storetest.Sweep(t, b, storetest.Now.Add(time.Minute), seen)
	require.Len(t, feed(), 1)
	_, err := b.ActOnIncident(t.Context(), district, storetest.Live(t, b)[0].ID, ops.Act{
		What:    ops.Comment,
		Version: 1,
		Text:    "x",
		At:      storetest.Now,
	})
	require.NoError(t, err)
	require.Len(t, feed(), 2)

	storetest.AppendAll(t, b, storetest.NewScript(storetest.CaseOwn))
	require.Len(t, feed(), 3, "cases go on in the same feed")
}

func testOpsViews(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	v := ops.View{
		ID:       "view-1",
		User:     "bai",
		UserName: "示例-白",
		Page:     "ops",
		Name:     "超期",
		Query:    "kind=overdue",
		Saved:    storetest.Now.UTC(),
	}
	saved, err := b.SaveView(ctx, v)
	require.NoError(t, err)
	require.Equal(t, v, saved)
	v.Query = "kind=silent"
	_, err = b.SaveView(ctx, v)
	require.NoError(t, err)
	views, err := b.Views(ctx, "bai", "ops")
	require.NoError(t, err)
	require.Equal(t, []ops.View{v}, views)
	views, err = b.Views(ctx, "bai", "cases")
	require.NoError(t, err)
	require.Empty(t, views)
	views, err = b.Views(ctx, "shui", "")
	require.NoError(t, err)
	require.Empty(t, views)
	got, err := b.View(ctx, "view-1")
	require.NoError(t, err)
	require.Equal(t, v, got, "whoever has the link")

	stolen := v
	stolen.User, stolen.Query = "shui", "kind=code"
	_, err = b.SaveView(ctx, stolen)
	storetest.Refused(t, err, store.CodeView)
	storetest.Refused(t, b.DeleteView(ctx, "shui", "view-1"), store.CodeView)
	got, err = b.View(ctx, "view-1")
	require.NoError(t, err)
	require.Equal(t, v, got)
	require.NoError(t, b.DeleteView(ctx, "bai", "view-1"))
	_, err = b.View(ctx, "view-1")
	storetest.Refused(t, err, store.CodeView)

	for n := range 100 {
		v.ID = "view-" + string(rune('a'+n%26)) + string(rune('a'+n/26))
		_, err := b.SaveView(ctx, v)
		require.NoError(t, err)
	}
	v.ID = "one-more"
	_, err = b.SaveView(ctx, v)
	storetest.Refused(t, err, store.CodeViews)
	var refusal *procedure.Error
	require.ErrorAs(t, err, &refusal)
	require.Equal(t, procedure.Conflict, refusal.Kind)
}
