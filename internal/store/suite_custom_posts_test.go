package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testCustomPosts: the rows of an appointment follow the duties of its post, and end together.
func testCustomPosts(t *testing.T, bundle storetest.Bundle) {
	ctx, today := storetest.Administers(t, storetest.Now), "2026-09-21"
	post := record.CustomPost{
		ID:      "c1",
		Owner:   "XW",
		Title:   "副主任",
		Duties:  []procedure.Role{procedure.GridWorker, procedure.Hotline},
		Version: 1,
	}
	term := record.Post{User: "lin", Unit: "NEW", From: "2026-09-01"}
	require.NoError(t, bundle.ApplyStaffing(ctx, record.Staffing{
		Units: []record.Unit{
			{Code: "XW", Name: "星梧区", Level: procedure.District, Path: "/T/XW/"},
			{Code: "NEW", Name: "银杏社区", Level: procedure.Community, Path: "/T/XW/NEW/"},
		},
		Users:  []record.User{{ID: "lin", Name: "示例-林杏"}},
		Custom: []record.CustomPost{post},
		Posts:  post.Appoint(term),
	}))
	held := func() (posts []record.Post, said []string) {
		posts, err := bundle.PostsOf(ctx, "lin", today)
		require.NoError(t, err)
		for _, p := range posts {
			said = append(said, p.Title()+" "+string(p.Role)+" "+p.From)
		}
		return posts, said
	}
	asked := func() []procedure.Holder {
		holders, err := bundle.Holders(ctx, record.HolderQuery{
			District: "XW",
			Seat:     procedure.Seat{Role: procedure.Hotline, Where: procedure.AtDistrict},
		})
		require.NoError(t, err)
		return holders
	}
	require.Equal(t, []procedure.Holder{
		{Unit: "NEW", UnitName: "银杏社区", Role: procedure.Hotline, RoleName: "区城运中心"},
	}, asked())
	require.ErrorContains(t, bundle.ApplyStaffing(ctx, record.Staffing{
		Custom: []record.CustomPost{{Owner: "XW", Title: "副主任"}},
	}), "已存在")

	old := post
	post.Title, post.Duties = "社区副主任", []procedure.Role{procedure.GridWorker}
	require.NoError(t, bundle.ChangeCustomPost(ctx, post, today))
	require.Empty(t, asked(), "a duty that was removed leaves no vacancy behind")
	require.ErrorContains(t, bundle.ChangeCustomPost(ctx, post, today), "已被修改")
	require.ErrorContains(t, bundle.ApplyStaffing(ctx, record.Staffing{Posts: old.Appoint(term)}), "已被修改")
	post.Version, post.Duties = 2, append(post.Duties, procedure.Assistant)
	require.NoError(t, bundle.ChangeCustomPost(ctx, post, today))
	posts, said := held()
	require.Equal(t, []string{"社区副主任 assistant 2026-09-21", "社区副主任 grid.worker 2026-09-01"}, said)

	require.NoError(t, bundle.EndPost(ctx, posts[1].ID, "2026-09-20"))
	posts, _ = held()
	require.Empty(t, posts)

	require.NoError(t, bundle.ApplyStaffing(ctx, record.Staffing{Posts: post.Appoint(term)}))
	posts, _ = held()
	require.Len(t, posts, 2)
	day, err := calendar.ParseDate(today)
	require.NoError(t, err)
	require.NoError(t, bundle.DeleteCustomPost(ctx, post.ID, day))
	posts, _ = held()
	require.Empty(t, posts)
	left, err := bundle.CustomPosts(ctx)
	require.NoError(t, err)
	require.Empty(t, left)
}

// testPreparations: of two changes to one version the second is refused, and submitted preparations
// drop out of the list.
func testPreparations(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	first, err := b.SavePreparation(ctx, record.Preparation{
		ID:    "p1",
		Unit:  "0101",
		Role:  "signer",
		By:    "author",
		State: record.PreparationWaiting,
		At:    storetest.Now,
	})
	require.NoError(t, err)

	first.State = record.PreparationReturned
	first, err = b.SavePreparation(ctx, first)
	require.NoError(t, err)
	require.Equal(t, []string{"prepared 0101 signer", "returned 0101  author"}, storetest.OutboxOf(t, b))
	count := func(unit string, since time.Time) int {
		list, err := b.Preparations(ctx, []string{unit}, since)
		require.NoError(t, err)
		return len(list)
	}

	later := storetest.Now.Add(time.Hour)
	require.Equal(t, []int{1, 0}, []int{count("0101", later), count("0102", later)})
	first.State = record.PreparationSubmitted
	_, err = b.SavePreparation(ctx, first)
	require.NoError(t, err)

	_, err = b.SavePreparation(ctx, first)
	require.ErrorContains(t, err, "已由他人处理")
	require.Equal(t, []int{1, 0}, []int{count("0101", storetest.Now), count("0101", later)})
	require.NoError(t, b.DeletePreparation(ctx, first.ID))
	require.Zero(t, count("0101", storetest.Now))
}
