package store

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// maxSoughtFiles is the number of attachments up to which EventsWithFiles compares their ids in SQL.
const maxSoughtFiles = 32

// EventsWithFiles returns, in order, the stored events of a case that have any of some attachments. It may also return
// events with other attachments. Its first condition is that of the index events_with_files.
func (r *Reader) EventsWithFiles(ctx context.Context, number string, ids []string) ([]procedure.Event, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	c := db.Where("files <> ''")
	if len(ids) <= maxSoughtFiles {
		hasFile := func(id string) db.Condition { return db.Where("files LIKE ?", jsonlike.EventWithFile(id)) }
		c = c.And(db.Either(db.Map(db.Padded(ids), hasFile)))
	}
	return r.readEvents(ctx, number, c.SQL()+" ORDER BY seq", c.Args()...)
}

// ServiceCopies returns, in order, the stored events with which service accounts have sent a copy of a case. Its
// condition is that of the index events_of_services.
func (r *Reader) ServiceCopies(ctx context.Context, number string) ([]procedure.Event, error) {
	return r.readEvents(ctx, number, `type = 'case.copied' AND actor LIKE `+jsonlike.ActorIsService+` ORDER BY seq`)
}
