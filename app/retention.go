package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/personal"
)

// periods are how long the people on rolls are kept. The least ones are ours: whoever writes 6 for six years loses nothing.
func (c Config) periods() (personal.Periods, error) {
	var errs []error
	read := func(name, text string, least int) int {
		days, err := strconv.Atoi(cmp.Or(text, "0"))
		if err != nil || days != 0 && days < least || days > 36500 {
			errs = append(errs, fmt.Errorf("%s 是办结以后保存的天数：%d 至 36500，或者写 0 表示不删除", name, least))
		}
		return days
	}
	p := personal.Periods{Phones: read("GONGZHI_PHONE_DAYS", c.PhoneDays, 30), Names: read("GONGZHI_ROLL_DAYS", c.RollDays, 365)}
	return p, errors.Join(errs...)
}

// clearEvery is how often the program looks for what has been kept long enough.
const clearEvery = 10 * time.Minute

// clear erases the files of former offers and the people on rolls when their time has come, until the program ends. It is done where the files are.
func (a *App) clear(safe bidding.Safe, v *votes) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(clearEvery)
		defer tick.Stop()
		for ctx.Err() == nil {
			if _, err := safe.Clear(ctx); err != nil && ctx.Err() == nil {
				a.log.Error("files of former offers are not deleted", "error", err)
			}
			err := errors.Join(v.store.EraseExpired(ctx, v.periods, v.clock.Now()), v.store.RemoveErasedFiles(ctx, safe.Blobs.Delete))
			if err != nil && ctx.Err() == nil {
				a.log.Error("people on rolls are not erased", "error", err)
			}
			select {
			case <-ctx.Done():
			case <-tick.C:
			}
		}
	}()
	a.onClose("retention", func(context.Context) error {
		cancel()
		<-done
		return nil
	})
}
