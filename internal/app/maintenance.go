package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/integrity"
	"gongzhi/internal/app/maintenance/keys"
	"gongzhi/internal/app/maintenance/move"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/app/purchases"
	"gongzhi/internal/jobs"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// This file gives the commands of internal/app/maintenance the parts of the program that they need, and runs the
// periodic ones.

// Recover rebuilds open cases in the engine from their records. It calls repair.Recover with the program's
// workflows and features.
func Recover(ctx context.Context, cfg config.Config, out io.Writer, o repair.RecoverOptions) error {
	return repair.Recover(ctx, cfg, withRepairer, out, o)
}

// Move moves a data folder to a cluster. It calls move.Run with the program's workflows and features.
func Move(ctx context.Context, cfg config.Config, out io.Writer, o move.Options) error {
	return move.Run(ctx, cfg, move.Deps{OpenStore: openWithFeatures, Repairer: withRepairer}, out, o)
}

// RetireKeys registers the features on s and calls keys.Retire, which re-encrypts stored data and retires the former
// keys. name is the kind of key, ballot or payload; a dry run changes nothing.
func RetireKeys(ctx context.Context, out io.Writer, cfg config.Config, s *stores.Store, name string, dry bool) error {
	if err := registerFeatures(s); err != nil {
		return err
	}
	return keys.Retire(ctx, out, cfg, s, withRepairer, name, dry)
}

// VerifyResults reports the cases whose results break a rule. It calls integrity.VerifyResults with read
// access to contracts.
func VerifyResults(ctx context.Context, out io.Writer, s *stores.Store, cfg config.Config) error {
	return integrity.VerifyResults(ctx, out, s, cfg.Keys(), &intakeReader{
		Reader: s.Reader(),
		Books:  purchases.Books(s.Reader()),
	})
}

// registerFeatures builds the modules on a store, so that the features' stores declare what they encrypt.
func registerFeatures(s *stores.Store) error {
	return (&services{store: s, intakeReads: &intakeReader{}}).assemble(features)
}

// openWithFeatures opens and updates a database as App.openStore does, and registers the features. The
// caller closes it.
func openWithFeatures(ctx context.Context, cfg config.Config) (*stores.Store, error) {
	a := &App{log: slog.New(slog.DiscardHandler)}
	s, err := a.openStore(ctx, cfg)
	if err != nil {
		return nil, errors.Join(err, a.Close())
	}
	if err := registerFeatures(s); err != nil {
		return nil, errors.Join(err, a.Close())
	}
	return s, nil
}

// withRepairer implements repair.Opener. It opens the database and the engine, starts the modules (see startModules)
// but no worker, calls use with a Repairer and closes everything again.
func withRepairer(ctx context.Context, cfg config.Config, use func(repair.Repairer) error) (err error) {
	a := &App{log: slog.New(slog.DiscardHandler)}
	defer func() { err = errors.Join(err, a.Close()) }()
	s, err := a.openStore(ctx, cfg)
	if err != nil {
		return err
	}
	if cfg.Secrets, err = keyring.OpenSecrets(ctx, cfg.Keys(), s); err != nil {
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

	k := &clock{mapping: procedure.RealClock(), store: s, signal: eng.Tell}
	if text, demo, err := s.Setting(ctx, config.DemoClockSetting); err != nil ||
		(demo && json.Unmarshal([]byte(text), &k.mapping) != nil) {
		return errors.Join(err, fmt.Errorf("setting %s cannot be read", config.DemoClockSetting))
	}

	c, err := a.newServices(cfg, nil, eng, cases, k, repair.Repairer{Inspector: machine, Store: s, Tell: eng.Tell})
	if err != nil {
		return err
	}
	if err := a.startModules(ctx, c, features); err != nil {
		return err
	}

	return use(c.repairer)
}

const restoreCheckEvery = 10 * time.Second

func (a *App) logRestore(restore record.Restore) {
	log := a.log.With("skipped", restore.Skipped, "kept_until", restore.KeptUntil)
	log.Warn("database was restored: numbers are skipped")
}

// watchRestores checks whether the database was restored or has failed over, and warns if PostgreSQL does not allow the
// check. Each connection checks before its next use, and a job does too, because a connection to a pooler outlasts a
// failover behind it. The commands in this file leave a restore to the next start, so that a dry run records none.
func (a *App) watchRestores(ctx context.Context, s *stores.Store) {
	s.DetectRestoresOnConnect(a.logRestore)

	check := func(ctx context.Context) error {
		restore, err := s.DetectRestore(ctx, time.Now())
		if restore != nil {
			a.logRestore(*restore)
		}
		return err
	}
	if err := check(ctx); err != nil { // a hosted PostgreSQL may withhold the functions that identify it
		a.log.WarnContext(ctx, "a restore with PostgreSQL's own tools may go unnoticed", "error", err)
	}
	a.startJobs(jobs.Job{
		Name:  "restores",
		Title: "检查数据库恢复情况",
		Every: restoreCheckEvery,
		Run: func(ctx context.Context) error {
			_ = check(ctx) // with such a PostgreSQL it always fails; 系统健康 reports a database that is away
			return nil
		},
	})
}
