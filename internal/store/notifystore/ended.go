package notifystore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/slicex"
)

// A queued notification can be out of date by the time it is sent. This file removes from it the tasks and incidents
// that have ended meanwhile.

// readEndedIDs returns the ids of the closed tasks and the resolved incidents among those that some messages are about.
func readEndedIDs(tx *gorm.DB, messages []notify.Message) (map[string]bool, error) {
	var tasks, incidents []string
	for _, m := range messages {
		tasks = append(tasks, m.ListedTasks()...)
		if m.Task != "" {
			tasks = append(tasks, m.Task)
		}
		for _, l := range m.Lines {
			if l.Incident != "" {
				incidents = append(incidents, l.Incident)
			}
		}
	}

	ended := map[string]bool{}
	read := func(query string, ids []string) error {
		for part := range slices.Chunk(ids, 5000) {
			var found []string
			if err := tx.Raw(query, part).Scan(&found).Error; err != nil {
				return fmt.Errorf("read what has ended: %w", err)
			}
			for _, id := range found {
				ended[id] = true
			}
		}
		return nil
	}
	if err := read("SELECT id FROM tasks WHERE id IN ? AND NOT open", tasks); err != nil {
		return nil, err
	}

	return ended, read("SELECT id FROM incidents WHERE id IN ? AND NOT live", incidents)
}

// removeEndedLines renders claimed deliveries again without the listed tasks and incidents that have ended, and returns
// those to send. It stores as dropped each delivery with nothing left, and each digest whose day or week is over.
func (s *Store) removeEndedLines(
	ctx context.Context, t notify.Tick, claimed []notify.Delivery,
) ([]notify.Delivery, error) {
	mayListTasks := func(m notify.Message) bool { return len(m.Lines)+len(m.Rest) > 0 || m.Kind == notify.Escalated }
	listing := slicex.FilterMap(claimed, func(d notify.Delivery) (notify.Message, bool) {
		return d.Message, mayListTasks(d.Message)
	})
	if len(listing) == 0 {
		return claimed, nil
	}

	ended, err := readEndedIDs(s.db.Write(ctx), listing)
	if err != nil {
		return nil, err
	}
	texts, err := loadTemplates(s.db.Read(ctx))
	if err != nil {
		return nil, err
	}

	var kept []notify.Delivery
	var dropped []notify.Result
	for _, d := range claimed {
		if mayListTasks(d.Message) {
			if d.Message.Obsolete(ended) || d.Message.IsOutdated(t.Case) {
				dropped = append(dropped, dropUnsent(d, t, "内容已过时，不再发送"))
				continue
			}
			err := texts.use(d.Kind, func(words notify.Words) (err error) {
				d.Letter, err = words.Render(notify.FieldsOf(d.Message.Without(ended), d.Person))
				return err
			})
			if err != nil {
				d.Unreadable = unreadableMessage
			}
		}
		kept = append(kept, d)
	}

	if len(dropped) == 0 {
		return kept, nil
	}
	return kept, s.SettleDeliveries(ctx, claimed[0].Claim, dropped)
}
