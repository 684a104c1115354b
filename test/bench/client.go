package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
)

// user is a client with a connection of its own, as a browser has one.
type user struct{ *apiclient.Client }

// visitor returns a user without a session.
func visitor(base string) *user {
	c := apiclient.New(base)
	c.HTTP.Transport = &http.Transport{MaxIdleConnsPerHost: 1, IdleConnTimeout: time.Minute}
	return &user{c}
}

// signIn opens a session with the demo's password.
func signIn(ctx context.Context, base, login string) (*user, error) {
	u := visitor(base)
	return u, u.SignIn(ctx, login, demo.Password)
}

// signInAll opens n sessions, with the logins in turn.
func signInAll(ctx context.Context, base string, n int, logins ...string) ([]*user, error) {
	users := make([]*user, n)
	for i := range users {
		var err error
		if users[i], err = signIn(ctx, base, logins[i%len(logins)]); err != nil {
			return nil, err
		}
	}
	return users, nil
}

func (u *user) close() { u.HTTP.CloseIdleConnections() }

// fileToday files a case with today's steps. It names their version, because a release that is measured beside today's
// programs may give a form without one its first.
func (u *user) fileToday(ctx context.Context, kind procedure.Kind, form any) (string, error) {
	p, _ := catalog.Find(kind)
	return u.File(ctx, kind, sampleform.Override(form, map[string]any{procedure.VersionField: p.Versions().Latest()}))
}

// answer answers the open task of a stage and waits until that is recorded. unit may be empty.
func (u *user) answer(ctx context.Context, number, stage, unit string, a procedure.Answer, opinion string) error {
	task, err := u.task(ctx, number, stage, unit)
	if err != nil {
		return err
	}
	return u.Act(ctx, task, map[string]any{"action": procedure.ActAnswer, "answer": a, "opinion": opinion})
}

// decide answers a task with 同意, and reports whether the response confirmed it. It does not wait for
// a pending command.
func (u *user) decide(ctx context.Context, task string) (bool, error) {
	var r struct {
		State record.CommandState
		Case  *record.Case
	}
	body := map[string]any{"action": procedure.ActAnswer, "answer": procedure.Agree}
	if err := u.Post(ctx, "/tasks/"+url.PathEscape(task)+"/actions", body, &r); err != nil {
		return false, err
	}
	confirmed := r.State == record.CommandDone
	if confirmed && r.Case == nil {
		return false, errors.New("a decision was answered without its case")
	}
	return confirmed, nil
}

// task finds the open task of a stage in a case. unit may be empty.
func (u *user) task(ctx context.Context, number, stage, unit string) (string, error) {
	d, err := u.Case(ctx, number)
	if err != nil {
		return "", err
	}
	task, open := d.OpenTask(stage, unit, "")
	if !open {
		return "", fmt.Errorf("%s has no open task of %s: %s", number, stage, d.Sentence.Text)
	}
	return task.ID, nil
}
