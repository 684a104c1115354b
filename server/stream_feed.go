package server

import (
	"context"

	"gongzhi/internal/record"
)

// maxPolled is how many changes one query reads.
const maxPolled = 500

// feed remembers how far the changes and the in-app messages have been read.
type feed struct {
	news        News
	lastChange  int64
	lastMessage int64
}

// newFeed returns a feed that starts after the changes and messages already recorded.
func newFeed(ctx context.Context, news News) (*feed, error) {
	lastChange, err := news.LastChange(ctx)
	if err != nil {
		return nil, err
	}
	lastMessage, err := news.LastMessage(ctx)
	if err != nil {
		return nil, err
	}
	return &feed{news: news, lastChange: lastChange, lastMessage: lastMessage}, nil
}

// nextNotifiedUsers returns the users who have received in-app messages since the last call.
func (f *feed) nextNotifiedUsers(ctx context.Context) (map[string]bool, error) {
	users, last, err := f.news.MessagesAfter(ctx, f.lastMessage)
	if err != nil {
		return nil, err
	}
	f.lastMessage = last
	return users, nil
}

// nextChanges returns the changes since the last call. After an error it returns those that it has read.
func (f *feed) nextChanges(ctx context.Context) ([]record.Change, error) {
	var changes []record.Change
	for {
		page, err := f.news.Changes(ctx, f.lastChange, maxPolled)
		if err != nil || len(page) == 0 {
			return changes, err
		}
		changes = append(changes, page...)
		f.lastChange = page[len(page)-1].ID
		if len(page) < maxPolled {
			return changes, nil
		}
	}
}
