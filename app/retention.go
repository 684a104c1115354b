package app

import (
	"context"
	"errors"
	"time"
)

// clearEvery is how often the program looks for what has been kept long enough.
const clearEvery = 10 * time.Minute

// eraseExpired erases the personal data whose retention period is over. It runs in a server, which has the files.
func (c *services) eraseExpired(ctx context.Context) error {
	return errors.Join(c.store.EraseExpired(ctx, c.periods, c.clock.Now()), c.store.RemoveErasedFiles(ctx, c.blobs.Delete))
}
