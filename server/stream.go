package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

type streamInput struct {
	LastEventID string `header:"Last-Event-ID" maxLength:"20"`
}

const (
	heartbeat   = 15 * time.Second
	maxReplayed = 1000
)

// StreamChange is the server-sent event for new events of a case.
type StreamChange struct {
	ID    int64                 `json:"id"`
	Case  string                `json:"case"`
	Seq   int64                 `json:"seq"`
	Types []procedure.EventType `json:"types"`
}

// StreamClock is the server-sent event for a jump of the demo clock. The demo is one process, so its hub reaches
// every client.
type StreamClock struct {
	Now   time.Time `json:"now"`
	Speed int64     `json:"speed"`
}

// StreamIncidents is the server-sent event for a change of the incident list (运行监控), sent to those who may read it.
type StreamIncidents struct {
	ID int64 `json:"id"`
}

// groupByCase groups a batch of changes by case, ordered by each case's last id.
func groupByCase(changes []record.Change) []StreamChange {
	var out []StreamChange
	for _, c := range changes {
		i := slices.IndexFunc(out, func(s StreamChange) bool { return s.Case == c.Case })
		if i < 0 {
			i = len(out)
			out = append(out, StreamChange{Case: c.Case})
		}
		out[i].ID, out[i].Seq = max(out[i].ID, c.ID), max(out[i].Seq, c.Seq)
		out[i].Types = record.AppendOnce(out[i].Types, c.Type)
	}
	slices.SortFunc(out, func(a, b StreamChange) int { return int(a.ID - b.ID) })
	return out
}

func caseNumbers(changes []StreamChange) []string {
	return slicex.Map(changes, func(c StreamChange) string { return c.Case })
}

// stream sends live updates as server-sent events, starting after Last-Event-ID if the client gives one.
func (s *Server) stream(ctx context.Context, in *streamInput) (*rest.EventStream, error) {
	from := int64(-1)
	if in.LastEventID != "" {
		n, err := strconv.ParseInt(in.LastEventID, 10, 64)
		if err != nil || n < 0 {
			return nil, procedure.Invalidf("stream.last", "Last-Event-ID 应为先前收到的编号。")
		}
		from = n
	}

	sub, err := s.hub.subscribe(ctx, access.From(ctx).User.ID)
	if err != nil {
		return nil, err
	}

	return &rest.EventStream{
		Body: func(hc huma.Context) {
			defer s.hub.unsubscribe(sub)
			conn := http.NewResponseController(humagin.Unwrap(hc).Writer)
			hc.SetHeader("Content-Type", rest.EventStreamType)
			hc.SetHeader("X-Accel-Buffering", "no") // nginx would hold events back
			hc.SetStatus(http.StatusOK)
			l := &liveStream{
				s:   s,
				who: access.From(ctx),
				out: eventWriter{w: hc.BodyWriter(), c: conn},
			}
			if err := l.run(ctx, sub, from); err != nil && !errors.Is(err, context.Canceled) {
				s.Logger.InfoContext(ctx, "stream ended", "error", err)
			}
		},
	}, nil
}

// liveStream is the state of one client's stream.
type liveStream struct {
	s    *Server
	who  *access.Principal
	out  eventWriter
	last int64
	// countsStale says that the counters may have changed since they were last sent.
	countsStale bool
}

// run serves one stream. Unless from is negative, it first replays up to maxReplayed changes after that id, preceded by
// a "resync" event at that limit or after a database restore. It then sends updates, counters and heartbeats until sub,
// the session or ctx ends.
func (l *liveStream) run(ctx context.Context, sub *subscription, from int64) error {
	if err := l.out.writeComment("ok"); err != nil {
		return err
	}

	if from >= 0 {
		missed, err := l.s.News.Changes(ctx, from, maxReplayed)
		if err != nil {
			return err
		}
		restored := slices.ContainsFunc(missed, func(c record.Change) bool { return c.Type == record.Restored })
		if len(missed) == maxReplayed || restored {
			if err := l.out.writeEvent(0, "resync", struct{}{}); err != nil {
				return err
			}
		}
		if err := l.sendChanges(ctx, missed, nil); err != nil {
			return err
		}
	}

	beat := time.NewTicker(cmp.Or(l.s.Heartbeat, heartbeat))
	defer beat.Stop()

	for {
		if l.countsStale && len(sub.ch) == 0 { // a stream that is behind counts once, when it has caught up
			if err := l.sendCounts(ctx); err != nil {
				return err
			}
		}
		select {
		case n, open := <-sub.ch:
			if !open {
				return nil
			}
			if n.clock != nil {
				if err := l.out.writeEvent(0, "clock", n.clock); err != nil {
					return err
				}
				continue
			}
			l.countsStale = l.countsStale || n.notified[l.who.User.ID]
			if err := l.sendChanges(ctx, n.changes, n.audience); err != nil {
				return err
			}
		case <-beat.C:
			who, err := l.s.Auth.Refresh(ctx)
			if err != nil || who == nil {
				return err // the session has ended
			}
			l.who = who
			if err := l.out.writeComment("beat"); err != nil {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// sendChanges sends an event for each changed case that the user may see, and one for a changed incident list if the
// user may read it. A sent case marks the counters as stale. audience (nil if unknown) is who may see any of the cases;
// for others the query is skipped.
func (l *liveStream) sendChanges(ctx context.Context, changes []record.Change, audience *record.Audience) error {
	changes, incidents := splitIncidents(changes)
	if incidents > 0 && l.who.Has(access.Watchers...) {
		l.last = max(l.last, incidents)
		if err := l.out.writeEvent(l.last, "incidents", StreamIncidents{ID: incidents}); err != nil {
			return err
		}
	}

	if !audience.MayInclude(l.who.Scope) {
		return nil
	}
	joined := groupByCase(changes)
	visible, err := l.s.Reader.Visible(ctx, l.who.Scope, caseNumbers(joined))
	if err != nil {
		return err
	}

	for _, c := range joined {
		if !visible[c.Case] {
			continue
		}
		l.last = max(l.last, c.ID)
		if err := l.out.writeEvent(l.last, "change", c); err != nil {
			return err
		}
		l.countsStale = true
	}

	return nil
}

// sendCounts sends the workbench's counters, including unread messages.
func (l *liveStream) sendCounts(ctx context.Context) error {
	counts, err := l.s.Cases.Counts(ctx, l.who)
	if err != nil {
		return err
	}
	l.countsStale = false
	return l.out.writeEvent(0, "counts", counts)
}

// splitIncidents returns the changes without those of the incident list, which belong to no case. incidents is the
// highest id among the changes left out, or 0 if there are none.
func splitIncidents(changes []record.Change) (rest []record.Change, incidents int64) {
	for _, c := range changes {
		if c.Type == ops.ChangeType {
			incidents = max(incidents, c.ID)
		}
	}
	if incidents == 0 { // every stream asks, and mostly there are none
		return changes, 0
	}
	return slices.DeleteFunc(slices.Clone(changes), func(c record.Change) bool {
		return c.Type == ops.ChangeType
	}), incidents
}

// eventWriter writes server-sent events.
type eventWriter struct {
	w io.Writer
	c *http.ResponseController
}

func (k eventWriter) writeComment(text string) error {
	return k.writeAndFlush(fmt.Appendf(nil, ": %s\n\n", text))
}

// writeEvent sends one event with JSON data. An id of 0 is omitted.
func (k eventWriter) writeEvent(id int64, name string, data any) error {
	raw, err := json.Marshal(data)
	if err != nil {
		return err
	}
	var b []byte
	if id > 0 {
		b = fmt.Appendf(b, "id: %d\n", id)
	}
	return k.writeAndFlush(fmt.Appendf(b, "event: %s\ndata: %s\n\n", name, raw))
}

// writeAndFlush sends b to the client at once.
func (k eventWriter) writeAndFlush(b []byte) error {
	if _, err := k.w.Write(b); err != nil {
		return err
	}
	return k.c.Flush()
}
