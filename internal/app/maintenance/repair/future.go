package repair

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/ops"
)

// This file has what the command recover does about times that were stored while the machine's date was too late.

// mendFutureTimes releases the commands and messages that would wait for the wrong date, and lists the cases that have
// events of that date, which cannot be changed.
func (r *recoveryRun) mendFutureTimes(ctx context.Context) error {
	now := r.repairer.Recovery.Now()
	if !r.DryRun {
		if err := r.repairer.Store.ReleaseFutureWork(ctx, now); err != nil {
			return err
		}
	}

	numbers, err := r.repairer.Store.CasesWithEventsAfter(ctx, now.Add(ops.ClockTolerance))
	if err != nil || len(numbers) == 0 {
		return err
	}

	fmt.Fprintf(r.out, "%d 件办件有记录写着还没有到的时间，重建不改记录。请交给运行监控，照手册「按错的日期办过的事」逐件核对：\n",
		len(numbers))
	for _, number := range numbers {
		fmt.Fprintln(r.out, "  "+number)
	}
	return nil
}

// checkEngineTime returns an error with the remedy if the engine holds a time in the future. Its timers then do not
// fire, not even those of a rebuilt case.
func (r *recoveryRun) checkEngineTime(ctx context.Context, cfg config.Config) error {
	sweeps := config.SweepsNamespace(cfg.TemporalNamespace)
	latest, err := r.repairer.LatestStartAfter(ctx, sweeps, time.Now().Add(ops.ClockTolerance))
	if err != nil || latest.IsZero() {
		return err
	}
	return errors.New(ops.DescribeFutureTime(latest))
}
