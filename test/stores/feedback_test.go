package stores

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func testFeedback(t *testing.T, bundle bundle) {
	ctx, start := t.Context(), time.Date(2026, 9, 21, 2, 0, 0, 0, time.UTC)
	unlockedWith(t, bundle, privateUI)
	require.NoError(t, bundle.SaveUnit(ctx, record.Unit{
		Code:     "FB",
		Name:     "示例区",
		Level:    procedure.District,
		Path:     "/FB/",
		District: "FB",
	}))
	storetest.SaveUsers(t, bundle.Bundle, "writer")
	add := func(id string, desk record.FeedbackDesk, days int) error {
		f := record.Feedback{
			ID:    id,
			Kind:  "complaint",
			Desk:  desk,
			Unit:  "FB",
			User:  "writer",
			About: "accused",
			Text:  "保密的内容",
			At:    start.AddDate(0, 0, days),
		}
		return bundle.AddFeedback(ctx, f, record.FeedbackLimits{PerDay: 2, Waiting: 3}, nil)
	}
	refusals := storetest.Race(4, func(i int) error { return add(fmt.Sprint("a", i), record.DeskAdmin, 0) })
	require.Equal(t, 2, strings.Count(fmt.Sprint(refusals), "最多提交 2 条"), refusals)
	require.NoError(t, add("b", record.DeskAdmin, 1))
	require.ErrorContains(t, add("c", record.DeskAdmin, 1), "已有 3 条")
	require.NoError(t, add("c", record.DeskOversight, 1), "the other desk has its own limit")

	ids := func(f record.FeedbackFilter) (all string) {
		items := storetest.AllPages(t, func(after string) (record.Page[record.Feedback], error) {
			f.Limit, f.After = 1, after
			return bundle.Feedback(ctx, f)
		})
		for _, one := range items {
			all += one.ID[:1]
		}
		return all
	}
	received := func(user string, grants ...record.FeedbackGrant) string {
		return ids(record.FeedbackFilter{User: user, Received: true, State: record.FeedbackWaiting, Grants: grants})
	}
	admin := record.FeedbackGrant{Desk: record.DeskAdmin, Unit: "FB"}
	oversight := record.FeedbackGrant{Desk: record.DeskOversight, Unit: "FB"}
	require.Equal(t, []string{"cbaa", "aab", "aabc", "", "", ""}, []string{
		ids(record.FeedbackFilter{User: "writer"}),
		received("reader", admin),
		received("reader", admin, oversight),
		received("reader"),
		received("accused", admin, oversight),
		received("writer", admin, oversight),
	})

	require.NoError(t, bundle.AnswerFeedback(ctx, "b", "保密的答复", "示例-王五", start.AddDate(0, 0, 2), nil))
	require.NoError(t, bundle.WithdrawFeedback(ctx, "c", start.AddDate(0, 0, 4)))
	require.NotContains(t, strings.Join(storetest.Dump(t, bundle.Bundle, "feedback"), ""), "保密")
	page, err := bundle.Feedback(ctx, record.FeedbackFilter{User: "writer", Limit: 2})
	require.NoError(t, err)
	require.Equal(t, []string{"", "", "保密的内容", "保密的答复"}, []string{
		page.Items[0].Text,
		page.Items[0].About,
		page.Items[1].Text,
		page.Items[1].Answer,
	})

	due, err := bundle.WaitingFeedback(ctx)
	require.NoError(t, err)
	require.Len(t, due, 2)
	require.NoError(t, bundle.EraseFeedback(ctx, start.AddDate(0, 0, 3), start.AddDate(1, 0, 0)))
	require.Equal(t, "caa", ids(record.FeedbackFilter{User: "writer"}))
}
