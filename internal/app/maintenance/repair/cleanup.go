package repair

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/migration"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/server/module"
)

// caseCloser collects the last events of a case whose workflow is gone. It implements procedure.Cleaner with the
// activities that the workflow would have called.
type caseCloser struct {
	ctx      context.Context
	store    *stores.Store
	features []module.Module
	kase     record.Case
	at       time.Time
	events   []procedure.Event
	err      error
}

func (c *caseCloser) nextSeq() int64 { return c.kase.Seq + int64(len(c.events)) + 1 }

func (c *caseCloser) addEvent(kind procedure.EventType, actor procedure.Actor, payload any) {
	e := procedure.NewEvent(kind, c.at, actor, "", payload)
	e.Case, e.Seq = c.kase.Number, c.nextSeq()
	c.events = append(c.events, e)
}

// VoidPoll calls every feature's Abandon hook, which voids the case's poll if it has one. An error is stored in c.err.
func (c *caseCloser) VoidPoll() {
	for _, m := range c.features {
		if c.err == nil && m.Abandon != nil {
			c.err = m.Abandon(c.ctx, c.kase.Number)
		}
	}
}

// ListedItems returns the items that the case has put on its district's task lists. An error is stored in c.err.
func (c *caseCloser) ListedItems() (items []procedure.ListItem) {
	if c.err == nil {
		items, c.err = (&activities.Activities{Lists: c.store}).FindItems(c.ctx, activities.ItemRequest{
			District: c.kase.District,
			Case:     c.kase.Number,
		})
	}
	return items
}

// PublishList allocates a new version of the district's task lists, and adds the events that publish it
// and post its notice.
func (c *caseCloser) PublishList(why string, changes []procedure.ListChange) {
	if c.err != nil {
		return
	}

	day := calendar.DateOf(c.at)
	var v activities.ListNumber
	v, c.err = (&activities.Activities{Lists: c.store}).NumberList(c.ctx, activities.ListRequest{
		District: c.kase.District,
		Year:     day.Year,
		Key:      c.kase.Number + "#closed",
	})

	p := procedure.Published{
		District: cmp.Or(v.District, c.kase.District),
		Version:  v.Version,
		Base:     v.Base,
		Why:      why,
		Changes:  changes,
	}

	c.addEvent(procedure.ListPublished, procedure.SystemEngine, p)
	notice := p.Notice(day)
	notice.Notice = fmt.Sprintf("%s.n%d", c.kase.Number, c.nextSeq())
	notice.From = c.at
	notice.District = v.District
	c.addEvent(procedure.NoticePosted, procedure.SystemEngine, notice)
}

// Enter adds the event that writes a row to a register.
func (c *caseCloser) Enter(row procedure.Registered) {
	c.addEvent(procedure.RegisterEntered, procedure.SystemEngine, row)
}

// loadCleanup reads from a case's event log what must be undone when it is terminated.
func loadCleanup(ctx context.Context, s *stores.Store, kase record.Case) (u procedure.Cleanup, err error) {
	events, err := s.Events(ctx, kase.Number, 0, 0)
	if err != nil {
		return u, err
	}

	var started procedure.Started
	var rows []procedure.Registered
	listed := false
	for _, e := range events {
		switch e.Type {
		case procedure.CaseStarted:
			err = json.Unmarshal(e.Data, &started)
		case procedure.ListPublished:
			listed = true
		case procedure.RegisterEntered:
			rows = append(rows, procedure.Registered{})
			err = json.Unmarshal(e.Data, &rows[len(rows)-1])
		}
		if err != nil {
			return u, fmt.Errorf("event %d of %s: %w", e.Seq, kase.Number, err)
		}
	}

	if len(rows) > 0 {
		// the case's own first; a migrated case may have written rows under earlier ones
		var versions []*flow.Definition
		for version := max(kase.Version, started.Filing.Version); version >= max(started.Filing.Version, 1); version-- {
			p, err := s.Reader().Published(ctx, kase.Kind, version)
			if err != nil {
				return u, err
			}
			if p != nil {
				versions = append(versions, p.Definition)
			}
		}
		u = migration.CleanupOf(rows, versions)
	}

	u.Poll, u.List = true, listed // the event log does not show whether there is a poll; voiding none does nothing
	return u, nil
}
