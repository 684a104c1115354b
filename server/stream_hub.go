package server

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

const (
	pollEvery         = 500 * time.Millisecond
	maxWaiting        = 64 // updates that a slow client may lag behind before it must reconnect
	maxStreams        = 2000
	maxStreamsPerUser = 10
)

// update is what the hub sends to streams: recorded changes and new messages, or a jump of the clock.
type update struct {
	changes  []record.Change
	audience *record.Audience // the audience of the changes; nil: unknown
	clock    *StreamClock
	notified map[string]bool // users who got messages
}

// hub polls the feed of changes once for the whole process and passes it on to every stream.
type hub struct {
	reader   Reader
	news     News
	logError func(error)
	interval time.Duration

	mu            sync.Mutex
	streams       map[*subscription]struct{}
	streamsByUser map[string]int
	cancel        context.CancelFunc // stops the poller; nil while it does not run
	poller        sync.WaitGroup
	closed        bool
}

// subscription is one stream. Its channel is closed when the stream is too slow or the server stops.
type subscription struct {
	user string
	ch   chan update
}

var errTooManyStreams = rest.NewProblem(http.StatusTooManyRequests, "stream.too_many",
	"打开的页面过多，实时更新已停止。请关闭部分页面。")

// subscribe adds a stream for a user, which receives everything recorded afterwards, and starts the poller if it is the
// first. It refuses when the hub is closed, or when maxStreams or maxStreamsPerUser is reached.
func (h *hub) subscribe(ctx context.Context, user string) (*subscription, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, rest.NewProblem(http.StatusServiceUnavailable, "server.stopping", "系统正在重启，请稍候。")
	}
	if len(h.streams) >= maxStreams || h.streamsByUser[user] >= maxStreamsPerUser {
		return nil, errTooManyStreams
	}

	if h.cancel == nil {
		f, err := newFeed(ctx, h.news)
		if err != nil {
			return nil, err
		}
		polling, cancel := context.WithCancel(context.Background()) // it outlives the stream that started it
		h.cancel = cancel
		h.poller.Go(func() { h.poll(polling, f) })
	}

	sub := &subscription{user: user, ch: make(chan update, maxWaiting)}
	h.streams[sub] = struct{}{}
	h.streamsByUser[user]++
	return sub, nil
}

func (h *hub) unsubscribe(sub *subscription) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.drop(sub)
}

// drop ends a stream; the caller holds the lock.
func (h *hub) drop(sub *subscription) {
	if _, in := h.streams[sub]; !in {
		return
	}
	delete(h.streams, sub)
	close(sub.ch)
	h.streamsByUser[sub.user]--
	if h.streamsByUser[sub.user] <= 0 {
		delete(h.streamsByUser, sub.user)
	}
}

// close ends every stream and the poller.
func (h *hub) close() {
	h.mu.Lock()
	h.closed = true
	for sub := range h.streams {
		h.drop(sub)
	}
	if h.cancel != nil {
		h.cancel()
	}
	h.mu.Unlock()
	h.poller.Wait()
}

// poll periodically reads new changes and messages and broadcasts them.
func (h *hub) poll(ctx context.Context, f *feed) {
	jobs.Poll(ctx, h.interval, func() (done bool) {
		var n update
		var changesErr, audienceErr, toldErr error
		if n.changes, changesErr = f.nextChanges(ctx); len(n.changes) > 0 {
			// without it each stream asks for itself
			n.audience, audienceErr = h.reader.Audience(ctx, caseNumbers(groupByCase(n.changes)))
		}
		n.notified, toldErr = f.nextNotifiedUsers(ctx)
		if ctx.Err() != nil {
			return true
		}
		if err := errors.Join(changesErr, audienceErr, toldErr); err != nil {
			h.logError(err)
		}
		if len(n.changes)+len(n.notified) > 0 {
			h.broadcast(n)
		}
		return false
	})
}

// broadcast sends an update to every stream, and drops a stream whose buffer is full.
func (h *hub) broadcast(n update) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for sub := range h.streams {
		select {
		case sub.ch <- n:
		default:
			h.drop(sub) // the client reconnects with Last-Event-ID
		}
	}
}

func newHub(r Reader, news News, every time.Duration, log *slog.Logger) *hub {
	return &hub{
		reader:        r,
		news:          news,
		interval:      every,
		streams:       map[*subscription]struct{}{},
		streamsByUser: map[string]int{},
		logError:      func(err error) { log.Warn("changes cannot be read", "error", err) },
	}
}
