package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"gongzhi/internal/module"
	"gongzhi/internal/personal"
)

// periods are how long the people on rolls and the private fields of forms are kept. The least ones are ours: whoever writes 6 for six years loses nothing.
func (c Config) periods() (personal.Periods, error) {
	var errs []error
	read := func(name, text string, least int) int {
		days, err := strconv.Atoi(cmp.Or(text, "0"))
		if err != nil || days != 0 && days < least || days > 36500 {
			errs = append(errs, fmt.Errorf("%s 是办结以后保存的天数：%d 至 36500，或者写 0 表示不删除", name, least))
		}
		return days
	}
	p := personal.Periods{Phones: read("GONGZHI_PHONE_DAYS", c.PhoneDays, 30), Names: read("GONGZHI_ROLL_DAYS", c.RollDays, 365),
		Private: read("GONGZHI_PRIVATE_DAYS", c.PrivateDays, 30)}
	return p, errors.Join(errs...)
}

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
