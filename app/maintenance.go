package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"

	"gongzhi/internal/features/purchases"
	"gongzhi/internal/installation/config"
	"gongzhi/internal/installation/keyring"
	"gongzhi/internal/maintenance/integrity"
	"gongzhi/internal/maintenance/keys"
	"gongzhi/internal/maintenance/move"
	"gongzhi/internal/maintenance/repair"
	"gongzhi/procedure"
	"gongzhi/store/stores"
)

// This file gives the commands of internal/maintenance the parts of the program that they need.

// Recover is repair.Recover with the program's workflows and features.
func Recover(ctx context.Context, cfg config.Config, out io.Writer, o repair.RecoverOptions) error {
	return repair.Recover(ctx, cfg, withRepairer, out, o)
}

// Move is move.Run with the program's workflows and features.
func Move(ctx context.Context, cfg config.Config, out io.Writer, o move.Options) error {
	return move.Run(ctx, cfg, move.Deps{OpenStore: openWithFeatures, Repairer: withRepairer}, out, o)
}

// RetireKeys is keys.Retire with the program's workflows and features.
func RetireKeys(ctx context.Context, out io.Writer, cfg config.Config, s *stores.Store, name string, dry bool) error {
	if err := registerFeatures(s); err != nil {
		return err
	}
	return keys.Retire(ctx, out, cfg, s, withRepairer, name, dry)
}

// VerifyResults is integrity.VerifyResults with what the intakes of purchases read.
func VerifyResults(ctx context.Context, out io.Writer, s *stores.Store, cfg config.Config) error {
	return integrity.VerifyResults(ctx, out, s, cfg.Keys(), &applying{Reader: s.Reader(), Books: purchases.Books(s.Reader())})
}

// registerFeatures builds the modules on a store, so that the features' stores declare what they encrypt.
func registerFeatures(s *stores.Store) error {
	return (&services{store: s, judges: &applying{}}).assemble(features)
}

// openWithFeatures opens a database as a start would, and registers the features. The caller closes it.
func openWithFeatures(ctx context.Context, cfg config.Config) (*stores.Store, error) {
	a := &App{}
	s, err := a.openStore(ctx, cfg)
	if err != nil {
		return nil, errors.Join(err, a.Close())
	}
	if err := registerFeatures(s); err != nil {
		return nil, errors.Join(err, a.Close())
	}
	return s, nil
}

// withRepairer is a repair.Opener. It builds the services of a worker, and starts none.
func withRepairer(ctx context.Context, cfg config.Config, use func(repair.Repairer) error) (err error) {
	a := &App{log: slog.New(slog.DiscardHandler)}
	defer func() { err = errors.Join(err, a.Close()) }()
	s, err := a.openStore(ctx, cfg)
	if err != nil {
		return err
	}
	if err := keyring.Check(ctx, cfg.Keys(), s, false); err != nil {
		return err
	}
	cases, machine, err := a.connect(ctx, cfg)
	if err != nil {
		return err
	}
	eng, err := newEngine(ctx, cfg, cases, s)
	if err != nil {
		return err
	}
	k := &clock{mapping: procedure.RealClock(), store: s, tell: eng.Tell}
	if text, demo, err := s.Setting(ctx, config.DemoClockSetting); err != nil || demo && json.Unmarshal([]byte(text), &k.mapping) != nil {
		return errors.Join(err, fmt.Errorf("setting %s cannot be read", config.DemoClockSetting))
	}
	c, err := a.services(cfg, nil, eng, cases, k, repair.Repairer{Inspector: machine, Store: s, Tell: eng.Tell})
	if err != nil {
		return err
	}
	if err := a.startModules(ctx, c, features); err != nil {
		return err
	}
	return use(c.machine)
}
