package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

func testBell(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	staff(t, b)
	first, second := storetest.NewScript("XW-ZR-2026-001"), storetest.NewScript("XW-ZR-2026-002")
	task := first.Task(storetest.Office, 3)
	second.Task(storetest.Office, 3)
	storetest.AppendAll(t, b, first)
	storetest.AppendAll(t, b, second)

	tell := func(number string, remarks ...string) {
		for _, remark := range remarks {
			require.NoError(t, b.QueueMessages(ctx, []notify.Message{{
				Source: remark,
				To:     storetest.Office,
				Kind:   notify.Order,
				At:     storetest.Now,
				Case:   number,
				Title:  "结对共建",
				Remark: remark,
			}}))
			fanOut(t, b, tick())
		}
	}
	read := func(onlyUnread bool, unread int) []notify.BellRow {
		t.Helper()
		page, err := b.BellRows(ctx, "li", onlyUnread, "", 0)
		require.NoError(t, err)
		n, err := b.UnreadMessages(ctx, "li")
		require.NoError(t, err)
		require.Equal(t, unread, n)
		return page.Items
	}

	fanOut(t, b, tick())
	require.Len(t, read(false, 0), 2, "new tasks are listed and not counted")
	require.Empty(t, read(true, 0))

	first.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(task))
	storetest.AppendAll(t, b, first)
	require.Contains(t, read(false, 0)[1].Notes()[0], "的待办已结束")

	tell(second.Number, "请核对")
	tell(first.Number, "请暂停", "请恢复")
	rows := read(false, 2)
	require.Len(t, rows, 2)
	require.Equal(t, "结对共建", rows[0].Heading())
	require.Equal(t, []string{"请恢复。", "请暂停。"}, rows[0].Notes(), "a newer message hides no unread one")

	require.NoError(t, b.MarkMessagesRead(ctx, "li", rows[0].Newest.ID, first.Number, storetest.Now))
	require.Equal(t, []string{"请恢复。"}, read(false, 1)[0].Notes())
	require.Equal(t, second.Number, read(true, 1)[0].Newest.Case)
}
