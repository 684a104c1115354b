package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/stores"
)

// decisions prepares the tasks of the figure decisions. Each is timed until its answer is recorded.
func (i *installation) decisions(ctx context.Context, total int) (prepared, error) {
	tasks, err := i.fileRevisions(ctx, i.server.base, total)
	if err != nil {
		return prepared{}, err
	}
	street, err := signInAll(ctx, i.server.base, i.clients, deciderLogin)
	if err != nil {
		return prepared{}, err
	}

	agrees := map[string]any{"action": procedure.ActAnswer, "answer": procedure.Agree}
	send := func(first, n int) (pace, error) {
		return timed(ctx, i.clients, n, func(ctx context.Context, client, at int) error {
			return street[client].Act(ctx, tasks[first+at], agrees)
		})
	}

	finish := func() error {
		defer closeAll(street)
		open, _, err := street[0].countOpen(ctx, tasks)
		if err == nil && open > 0 {
			err = fmt.Errorf("%d answered tasks are still open", open)
		}
		return err
	}
	return prepared{send: send, finish: finish}, nil
}

// ballots opens a poll as the figure votes does: through the store, since a real one opens only after days of notice.
func (i *installation) ballots(ctx context.Context, total int) (prepared, error) {
	organiser, err := signIn(ctx, i.server.base, organiserLogin)
	if err != nil {
		return prepared{}, err
	}
	defer organiser.close()
	number, err := organiser.fileToday(ctx, refusal.Kind, refusalForm(0))
	if err != nil {
		return prepared{}, err
	}

	var secret ballot.Secret
	err = i.stored(ctx, func(s *stores.Store) (err error) {
		secret, err = openPoll(ctx, s, number, total, newLaps())
		return err
	})
	if err != nil {
		return prepared{}, err
	}

	voters := newCasters(i.server.base, secret, number, total)
	send := func(first, n int) (pace, error) { return voters.cast(ctx, first, n) }
	finish := func() error {
		voters.close()
		return i.stored(ctx, func(s *stores.Store) error { return counted(ctx, s, number, total, total) })
	}
	return prepared{send: send, finish: finish}, nil
}

// firstOpenings prepares the openings of complaints that the hotline has never seen.
func (i *installation) firstOpenings(ctx context.Context, total int) (prepared, error) {
	// The auditor waits for each case, so that the hotline's first opening is the one that is timed.
	auditors, err := signInAll(ctx, i.server.base, i.clients, "audit.dou")
	if err != nil {
		return prepared{}, err
	}
	defer closeAll(auditors)

	i.complaints = make([]string, total)
	err = i.together(ctx, total, func(ctx context.Context, client, n int) (err error) {
		if i.complaints[n], err = complain(ctx, i.server.base, n); err != nil {
			return err
		}
		return auditors[client].awaitTask(ctx, i.complaints[n], "dispatch")
	})
	if err != nil {
		return prepared{}, err
	}

	return i.openings(ctx, total)
}

// openings prepares one opening of each complaint. Every answer must hold the private field of its case.
func (i *installation) openings(ctx context.Context, _ int) (prepared, error) {
	hotline, err := signIn(ctx, i.server.base, "cy.ye")
	if err != nil {
		return prepared{}, err
	}

	open := func(ctx context.Context, n int) error {
		page, err := hotline.Download(ctx, "/cases/"+i.complaints[n])
		if err == nil && !bytes.Contains(page, []byte(complainersPhone(n))) {
			err = fmt.Errorf("%s was opened without its private field", i.complaints[n])
		}
		return err
	}

	send := func(first, n int) (pace, error) {
		return timed(ctx, 1, n, func(ctx context.Context, _, at int) error { return open(ctx, first+at) })
	}
	finish := func() error {
		hotline.close()
		return nil
	}
	return prepared{send: send, finish: finish}, nil
}

// complain has the nth resident file a complaint, which goes straight to the hotline, and returns its number.
func complain(ctx context.Context, base string, n int) (string, error) {
	resident := phone(base, n)
	defer resident.close()

	receipt, err := resident.FileReport(ctx, "xw-report", map[string]any{
		"topic":     "投诉单位或工作人员",
		"what":      "态度差",
		"community": "0101",
		"place":     fmt.Sprintf("%d 号窗口", n+1),
		"phone":     complainersPhone(n),
	})
	return receipt.Number, err
}

func complainersPhone(n int) string { return fmt.Sprintf("139%08d", n+1) }

// awaitTask waits until a case that was just filed has an open task of a stage.
func (u *user) awaitTask(ctx context.Context, number, stage string) error {
	return apiclient.WaitUntil(ctx, number, func() (bool, error) {
		detail, err := u.Case(ctx, number)
		var problem *apiclient.Problem
		if errors.As(err, &problem) && problem.Status == http.StatusNotFound {
			return false, nil
		}
		_, open := detail.OpenTask(stage, "", "")
		return open, err
	})
}
