// Command linked is `gongzhi up --demo` with one more procedure, whose cases open two others and wait for the first.
//
//	linked FOLDER         runs
//	linked FOLDER dying   dies at the moment at which a case is to go on because another has ended
package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/app"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/embedded"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/rules"
	"gongzhi/server/auth"
	"gongzhi/workflows/caserun"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Args[1], len(os.Args) > 2); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, dir string, dying bool) error {
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	eng, err := embedded.Start(ctx, embedded.Options{
		Dir:    dir,
		Logger: log,
		Beside: map[string]time.Duration{config.SweepsNamespace(embedded.DefaultNamespace): 24 * time.Hour},
	})
	if err != nil {
		return err
	}

	cfg, err := config.Load(os.Getenv)
	if err != nil {
		return err
	}
	cfg.DatabaseURL, cfg.BlobURL = "sqlite:"+filepath.Join(dir, "gongzhi.db"), "file://"+dir+"?no_tmp_dir=true"
	cfg.BallotKeyFile = filepath.Join(dir, "ballot.key")
	cfg.TemporalAccess = config.SharedCredential(eng.Credential())
	cfg.TemporalAddress = eng.HostPort()
	cfg.TemporalNamespace = eng.Namespace()
	cfg.Listen = "127.0.0.1:0"
	if err := store.Migrate(ctx, cfg.DatabaseURL); err != nil {
		return err
	}

	a, err := app.New(ctx, cfg, app.Parts{
		Server: true,
		Worker: true,
		Logger: log,
		Procedures: []app.Procedure{{
			Procedure: definition(),
			Carry:     campaign(dying),
			Intake:    hook.Intake{Check: acceptForm, File: fileForm},
		}},
		Demo: &app.Demo{
			Now:      time.Date(2026, 9, 7, 1, 0, 0, 0, time.UTC),
			Speed:    1,
			Password: demo.Password,
			Seed:     func(ctx context.Context, s *stores.Store) error { return demo.Seed(ctx, s, auth.HashPublished) },
		},
	})
	if err != nil {
		return err
	}

	fmt.Println("http://" + a.Addr)
	if err := a.Run(ctx); err != nil {
		return err
	}
	return eng.Stop()
}

func stage(name, title string) procedure.Stage {
	return procedure.Stage{
		Name:    name,
		Title:   title,
		Segment: "办理",
		Does:    title,
		Undated: "试用",
		Basis:   procedure.Basis{Text: "试用", Tag: rules.Default},
		Seat:    procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtInitiator},
		Options: []procedure.Option{{Answer: procedure.Agree, Label: "同意", Effect: procedure.Forward}},
	}
}

var begin, conclude = stage("begin", "发起两件拒绝"), stage("conclude", "归档")

func definition() procedure.Procedure {
	return procedure.Procedure{
		Kind:      "campaign",
		Version:   1,
		Name:      "集中拒绝",
		Prefix:    "JZ",
		Pack:      "local.xw.admission",
		Summary:   "一次拒绝两件没有准入的工作。",
		Initiator: procedure.CommunityDirector,
		Stages:    []procedure.Stage{begin, conclude},
		Schema:    []byte(`{"type":"object","properties":{"matter":{"type":"string","title":"什么工作"}}}`),
		UI:        []byte(`{}`),
	}
}

// acceptForm takes every application as it is.
func acceptForm(context.Context, []byte, procedure.Filer, time.Time) (hook.Check, error) {
	return hook.Check{Findings: []procedure.Finding{}}, nil
}

func fileForm(context.Context, []byte, procedure.Filer, time.Time) (procedure.Filing, string, error) {
	return procedure.Filing{Facts: []byte(`{}`)}, "集中拒绝", nil
}

func campaign(dying bool) caserun.Func {
	return func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		c := caserun.NewCase(ctx, definition(), f, caserun.Facts{Title: "集中拒绝"})
		var who procedure.Actor
		c.Decide(begin, caserun.AnsweredBy(&who))

		refuse := func(key string, ends bool) *procedure.Child {
			return c.Links().Launch(caserun.Subcase{
				Key:  key,
				Kind: refusal.Kind,
				By:   who,
				Take: map[string]string{"matter": "matter"},
				Ends: ends,
				Form: map[string]string{
					"department": "XW-SWJ",
					"demanded":   "2026-09-04",
					"reason":     string(refusal.Negative),
				},
			})
		}

		first := refuse("first", true)
		refuse("second", false)
		o := c.Links().AwaitOutcome(first)
		if dying && o.State == procedure.Completed {
			_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		}

		c.Decide(conclude)
		return c.Close(procedure.Completed, "第一件的结果："+o.Result)
	}
}
