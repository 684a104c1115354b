package server

import (
	"context"

	"gongzhi/internal/record"
)

const (
	maxPolled = 500
	overlap   = 200 // ids read again: a transaction may commit after one with a later id
)

// feed reads changes in order without losing those that were committed late.
type feed struct {
	reader Reader
	inbox  Inbox
	last   int64
	seen   map[int64]bool // of the ids that are read again
	newest int64          // number of the newest message
}

// newFeed starts at the present: what is already recorded is not news.
func newFeed(ctx context.Context, r Reader, inbox Inbox) (*feed, error) {
	last, err := r.LastChange(ctx)
	if err != nil {
		return nil, err
	}
	f := &feed{reader: r, inbox: inbox, last: last, seen: map[int64]bool{}}
	if f.newest, err = inbox.LastMessage(ctx); err != nil {
		return nil, err
	}
	_, err = f.next(ctx)
	return f, err
}

// told returns the users who got messages since the last call.
func (f *feed) told(ctx context.Context) (map[string]bool, error) {
	users, newest, err := f.inbox.MessagesAfter(ctx, f.newest)
	if err != nil {
		return nil, err
	}
	f.newest = newest
	return users, nil
}

// next returns the changes not returned before.
func (f *feed) next(ctx context.Context) ([]record.Change, error) {
	var fresh []record.Change
	for after := max(f.last-overlap, 0); ; {
		page, err := f.reader.Changes(ctx, after, maxPolled)
		if err != nil {
			return fresh, err
		}
		for _, c := range page {
			after = max(after, c.ID)
			if !f.seen[c.ID] {
				f.seen[c.ID] = true
				fresh = append(fresh, c)
			}
		}
		f.last = max(f.last, after)
		if len(page) < maxPolled {
			break
		}
	}
	for id := range f.seen {
		if id < f.last-overlap {
			delete(f.seen, id)
		}
	}
	return fresh, nil
}
