package app

import (
	"context"
	"errors"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/identity"
	"gongzhi/internal/personal"
	"gongzhi/server/caseapi"
	"gongzhi/store"
)

// votes is what votes stand on in this program.
type votes struct {
	periods personal.Periods
	store   *store.Store
	secret  ballot.Secrets
	clock   *clock
	keeper  *ballot.Keeper
	box     *ballot.Box
}

func (a *App) votes(ctx context.Context, cfg Config, s *store.Store, k *clock) (*votes, error) {
	ring, err := ballotSecret(ctx, cfg, s)
	if err != nil {
		return nil, err
	}
	if err := s.SealWithRing(ctx, ring); err != nil {
		return nil, err
	}
	secret := pollSecrets{s}
	v := &votes{store: s, secret: secret, clock: k}
	if v.periods, err = cfg.periods(); err != nil {
		return nil, err
	}
	v.box = &ballot.Box{Store: s, Clock: v.caseTime}
	a.onClose("ballots", func(context.Context) error { v.box.Wait(); return nil })
	v.keeper = &ballot.Keeper{Store: s, Secret: secret, Now: k.Now, Failed: func(number string, err error) {
		a.log.Error("checkpoint not signed", "poll", number, "error", err)
	}}
	if kept := cfg.copies(); len(kept) > 0 {
		v.keeper.Copies = kept
	}
	return v, v.keeper.Look(ctx)
}

// caseTime turns the database's time into case time.
func (v *votes) caseTime(t time.Time) time.Time {
	if v.clock.skipped != nil { // the database's clock does not skip
		return v.clock.Now()
	}
	return v.clock.Mapping().Case(t)
}

// safe takes and opens the offers of suppliers. Their key comes from the secret of the votes, which lies outside of the database.
func (v *votes) safe() (bidding.Safe, error) {
	keep, err := bidding.Keep()
	return bidding.Safe{Store: v.store, Key: offerKeys{v.store}, Clock: v.caseTime, Keep: keep}, err
}

// conductor does what workflows ask for.
func (v *votes) acts() *ballot.Activities {
	return &ballot.Activities{
		Store: v.store, Secret: v.secret, Clock: v.caseTime, Now: v.clock.Now,
		Calendar: func(ctx context.Context) (*calendar.Calendar, error) { return v.store.Calendar(ctx, "") },
		Checkpoint: func(ctx context.Context, number string) error {
			_, err := v.keeper.Checkpoint(ctx, number)
			return err
		},
	}
}

// peopleKey returns the key under which the people of a scope are recognised on two rolls.
func (v *votes) peopleKey(ctx context.Context, scope string) (identity.Key, error) {
	secret, err := v.secret.Of(ctx, "")
	return secret.People(scope), err
}

// archiveKeys returns the keys that sign the archives of a case.
func (v *votes) archiveKeys(ctx context.Context, number string) (caseapi.ArchiveKeys, error) {
	return v.secret.Of(ctx, number)
}

// sign signs checkpoints until the program ends.
func (a *App) sign(v *votes) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- v.keeper.Run(ctx) }()
	a.onClose("checkpoints", func(context.Context) error {
		cancel()
		if err := <-done; !errors.Is(err, context.Canceled) {
			return err
		}
		return nil
	})
}
