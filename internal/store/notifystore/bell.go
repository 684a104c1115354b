package notifystore

import (
	"context"
	"slices"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

// This file reads the list behind the console's bell, which has one row for each case.

const (
	// counted are the unread messages that the bell counts. The desk counts new tasks already.
	counted = "kind <> 'opened' AND " + unread

	// newestOfCase leaves out a message if there is a newer one about its case, and a digest if there is a newer one.
	// The empty concatenation makes the databases use the index by case, and not the one by user.
	newestOfCase = `CASE WHEN case_number <> '' THEN NOT EXISTS (SELECT 1 FROM deliveries AS newer
			WHERE newer.case_number = deliveries.case_number AND newer.n > deliveries.n
			AND newer.user_id || '' = deliveries.user_id AND newer.channel = 'inapp')
		WHEN kind IN ('daily', 'weekly') THEN NOT EXISTS (SELECT 1 FROM deliveries AS newer
			WHERE newer.user_id = deliveries.user_id AND newer.channel = 'inapp' AND newer.n > deliveries.n
			AND newer.kind = deliveries.kind)
		ELSE TRUE END`

	// rowKey is the same for the messages of one row.
	rowKey = "CASE WHEN case_number = '' THEN id ELSE case_number END"
)

// UnreadMessages counts the rows of a user's bell that have an unread message, up to 1000.
func (r *Reader) UnreadMessages(ctx context.Context, user string) (int, error) {
	var n int
	err := r.db.Read(ctx).Raw(`SELECT count(*) FROM (SELECT DISTINCT `+rowKey+` FROM deliveries
		WHERE user_id = ? AND channel = 'inapp' AND `+counted+` LIMIT 1000) x`, user).Row().Scan(&n)
	return n, db.Wrap(err, "count messages")
}

// BellRows returns a page of a user's bell, newest first: all rows, or only those that UnreadMessages counts.
func (r *Reader) BellRows(
	ctx context.Context, user string, onlyUnread bool, after string, limit int,
) (record.Page[notify.BellRow], error) {
	const mine = "user_id = ? AND channel = 'inapp'"
	var out record.Page[notify.BellRow]

	q := r.db.Read(ctx).Where(mine, user).Where(newestOfCase)
	if onlyUnread {
		q = q.Where(rowKey+" IN (SELECT "+rowKey+" FROM deliveries WHERE "+mine+" AND "+counted+")", user)
	}
	page, err := readDeliveryPage(q, newestMessages, after, limit)
	if err != nil {
		return out, err
	}

	keys := slicex.Map(page.Items, bellKey)
	q = r.db.Read(ctx).Where(mine, user).Where(counted).Where(rowKey+" IN ?", keys).Order("n DESC")
	unreadOnes, err := db.List(q, "the unread messages", deliveryRow.delivery)
	if err != nil {
		return out, err
	}

	messages := slicex.Map(page.Items, func(d notify.Delivery) notify.Message { return d.Message })
	ended, err := readEndedIDs(r.db.Read(ctx), messages)
	if err != nil {
		return out, err
	}

	out.Next = page.Next
	out.Items = slicex.Map(page.Items, func(d notify.Delivery) notify.BellRow {
		isOfOtherRow := func(other notify.Delivery) bool { return bellKey(other) != bellKey(d) }
		row := notify.BellRow{
			Newest:     d,
			Unread:     slices.DeleteFunc(slices.Clone(unreadOnes), isOfOtherRow),
			IsObsolete: d.Message.Obsolete(ended),
		}
		row.Newest.Message = d.Message.Without(ended)
		return row
	})
	return out, nil
}

// bellKey is rowKey in Go.
func bellKey(d notify.Delivery) string {
	if d.Case == "" {
		return d.ID
	}
	return d.Case
}
