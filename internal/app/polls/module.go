// Package polls is the module of polls (表决): it joins the packages below internal/polls with activities/polls and the
// routes of server/polls, and runs the background work. Package internal/polls describes the family's layout.
package polls

import (
	"context"
	"log/slog"
	"time"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/internal/personal"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/procedure"
	"gongzhi/internal/roll"
	"gongzhi/internal/store/stores"
	"gongzhi/server/module"
	pollapi "gongzhi/server/polls"
	"gongzhi/server/rest"
)

// Deps are the module's dependencies. All are required unless they say otherwise.
type Deps struct {
	Store   *stores.Store
	Access  *access.Directory
	Cases   *cases.Service
	Proxies rest.Proxies
	// Hooks are those of the feature's procedures.
	Hooks map[procedure.Kind]polls.Hooks
	Clock clock.Clock
	// CaseTime converts the database's time to case time.
	CaseTime func(time.Time) time.Time
	Logger   *slog.Logger
	// Periods, PublicURL and Signal are those of api.Deps, and optional.
	Periods   personal.Periods
	PublicURL string
	Signal    func(ctx context.Context, numbers []string, signal string, payload any) error
	// TextsVoters is that of api.Deps.
	TextsVoters bool
	// CheckpointDirs are folders that keep each poll's newest checkpoint outside of the database. Optional.
	CheckpointDirs []string
	// Witnesses receive checkpoints while a poll is open. Optional.
	Witnesses []ballot.Witness
}

// New returns the polls module, and the reader with which intakes look up earlier votes. It calls none of
// the dependencies.
func New(deps Deps) (module.Module, polls.Votes) {
	store, secret := pollstore.New(deps.Store.Core), secrets{deps.Store}
	box := &ballot.Box{Store: store, Clock: deps.CaseTime}
	checkpointer := &ballot.Checkpointer{Store: store, Secret: secret, Now: deps.Clock.Now}
	if len(deps.CheckpointDirs) > 0 {
		checkpointer.Copies = copies(deps.CheckpointDirs)
	}

	acts := &pollactivities.Activities{
		Store:    store,
		Secret:   secret,
		Clock:    deps.CaseTime,
		Now:      deps.Clock.Now,
		Calendar: func(ctx context.Context) (*calendar.Calendar, error) { return deps.Store.Calendar(ctx, "") },
		Checkpoint: func(ctx context.Context, number string) error {
			_, err := checkpointer.Checkpoint(ctx, number)
			return err
		},
	}

	handlers := pollapi.New(pollapi.Deps{
		Access:       deps.Access,
		Cases:        deps.Cases,
		Hooks:        deps.Hooks,
		Reader:       deps.Store.Reader(),
		Messages:     deps.Store,
		Readings:     roll.Readings{AuditLog: deps.Store},
		TableAnswers: deps.Store,
		Proxies:      deps.Proxies,
		Clock:        deps.Clock,
		Logger:       deps.Logger,
		Store:        store,
		Box:          box,
		Checkpointer: checkpointer,
		Secret:       secret,
		Periods:      deps.Periods,
		PublicURL:    deps.PublicURL,
		Signal:       deps.Signal,
		TextsVoters:  deps.TextsVoters,
	})
	acts.ReportDispute = handlers.ReportDispute

	m := handlers.Module()
	m.Activities, m.PastActivityResults = []any{acts}, pollactivities.PastActivityResults(acts)
	m.Detectors = []ops.Detector{ops.LostDetector{Votes: store.Reader}}
	m.Abandon, m.Close = acts.VoidPoll, box.Wait

	m.Start = func(ctx context.Context) error {
		err := checkpointer.DetectRollbacks(ctx, func(number string, err error) {
			deps.Logger.ErrorContext(ctx, "checkpoint not signed", "poll", number, "error", err)
		})
		if err != nil {
			return err
		}
		if err := voidAbandoned(ctx, deps.Store, acts); err != nil {
			deps.Logger.WarnContext(ctx, "polls of ended cases may still be open", "error", err)
		}
		return nil
	}

	m.Jobs = []jobs.Job{
		{Name: "checkpoints", Title: "签署表决检查点", Every: ballot.SignEvery, Run: checkpointer.SignOpenPolls},
	}

	if len(deps.Witnesses) > 0 {
		courier := ballot.Courier{Store: store, Witnesses: deps.Witnesses, Now: deps.Clock.Wall}
		m.Jobs = append(m.Jobs, jobs.Job{
			Name:    "witnesses",
			Title:   "向见证人发送检查点",
			Every:   courierInterval,
			AtStart: true,
			Run:     courier.SendDue,
		})
	}

	return m, intakeReader{store.Reader}
}

// secrets derives the secrets of a poll from the key of its case.
type secrets struct{ store *stores.Store }

// Of returns the secret of a poll, which is derived from the key of its case.
func (s secrets) Of(ctx context.Context, number string) (ballot.Secret, error) {
	return s.OfRoll(ctx, number, "")
}

// OfRoll returns the secret from which voting codes are derived for the roll version that has the given fingerprint.
func (s secrets) OfRoll(ctx context.Context, number, fingerprint string) (ballot.Secret, error) {
	secret, err := s.store.CaseKey(ctx, number, fingerprint)
	return ballot.Secret(secret), err
}

// voidAbandoned voids the polls that are open although their case has ended. Data of earlier releases
// can have such polls.
func voidAbandoned(ctx context.Context, cases *stores.Store, acts *pollactivities.Activities) error {
	numbers, err := acts.Store.OpenPolls(ctx)
	if err != nil {
		return err
	}
	for _, number := range numbers {
		state, err := cases.CaseState(ctx, number)
		if err == nil && state != "" && !state.Open() {
			err = acts.VoidPoll(ctx, number)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
