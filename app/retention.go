package app

import (
	"context"
	"errors"
	"time"

	"gongzhi/internal/module"
)

// clearEvery is how often the program looks for what has been kept long enough.
const clearEvery = 10 * time.Minute

// eraseExpired erases the personal data whose retention period is over, until the context ends. It runs in a server, which has the files.
func (c *services) eraseExpired(ctx context.Context) error {
	return module.Every(ctx, clearEvery, c.eraseOnce)
}

func (c *services) eraseOnce(ctx context.Context) {
	err := errors.Join(c.store.EraseExpired(ctx, c.periods, c.clock.Now()), c.store.RemoveErasedFiles(ctx, c.blobs.Delete))
	if err != nil && ctx.Err() == nil {
		c.log.Error("people on rolls are not erased", "error", err)
	}
}
