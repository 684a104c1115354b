// Package sweep remembers where a periodic pass over open work has stopped. Begin with [WithPosition].
package sweep

import (
	"context"
	"errors"
	"time"
)

// saveBudget is how long the new position may take to be stored.
const saveBudget = 5 * time.Second

// Settings stores named values.
type Settings interface {
	Setting(ctx context.Context, name string) (value string, found bool, err error)
	SaveSetting(ctx context.Context, name, value string) error
}

// WithPosition lets a periodic background pass (a sweep) continue where the last one stopped. It calls work with the
// position that work returned last time, in any process, and stores the new one even if work fails or ctx ends.
func WithPosition(
	ctx context.Context, settings Settings, name string, work func(position string) (string, error),
) error {
	setting := "sweep.position." + name
	last, _, err := settings.Setting(ctx, setting)
	if err != nil {
		return err
	}
	next, err := work(last)
	if next == last {
		return err
	}
	saving, cancel := context.WithTimeout(context.WithoutCancel(ctx), saveBudget)
	defer cancel()
	return errors.Join(err, settings.SaveSetting(saving, setting, next))
}
