package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
)

// recovery measures gongzhi recover on a folder that has lost the engine's data.
func recovery(ctx context.Context, bench *bench) error {
	binary, err := bench.program(ctx, "gongzhi")
	if err != nil {
		return err
	}

	dir, err := bench.folder("recover")
	if err != nil {
		return err
	}
	numbers := make([]string, bench.lost)

	filing, err := bench.onProgram(ctx, binary, dir, "tjj.sun", bench.lost,
		func(ctx context.Context, u *user, i int) (err error) {
			form := sampleform.Admission()
			form.Title = fmt.Sprintf("%s（%d）", form.Title, i+1)
			numbers[i], err = u.File(ctx, admission.Kind, form)
			return err
		})
	if err != nil {
		return err
	}

	// review answers the first task of every other case.
	review := func(first int) (time.Duration, error) {
		return bench.onProgram(ctx, binary, dir, "office.qian", (bench.lost+1-first)/2,
			func(ctx context.Context, u *user, i int) error {
				return u.answer(ctx, numbers[first+2*i], admission.FormalReview.Name, "", procedure.Accept, "")
			})
	}

	before, err := review(0)
	if err != nil {
		return err
	}
	files, err := filepath.Glob(filepath.Join(dir, "temporal.db*"))
	for _, file := range files {
		err = errors.Join(err, os.Remove(file))
	}

	if err != nil {
		return err
	}
	row := func(what string, took time.Duration) []string {
		return []string{what, fmt.Sprintf("%.1f", took.Seconds()), fmt.Sprintf("%.2f", took.Seconds()/filing.Seconds())}
	}

	rows := [][]string{row("filing them through the API", filing), row("answering a task in half of them", before)}
	for _, run := range []struct{ what, flag, want string }{
		{what: "recover --dry-run", flag: "--dry-run", want: "%d 件可以按记录重建"},
		{what: "recover", flag: "--dry-run=false", want: "%d 件已按记录重建"},
		{what: "recover again", flag: "--dry-run=false", want: "%d 件本来就一致"},
	} {
		began := time.Now()
		out, err := exec.CommandContext(ctx, binary, "recover", "--data", dir, run.flag).CombinedOutput()
		if err != nil || !strings.Contains(string(out), fmt.Sprintf(run.want, bench.lost)) {
			return errors.Join(err, fmt.Errorf("%s: %s", run.what, out))
		}
		rows = append(rows, row(run.what, time.Since(began)))
	}

	after, err := review(1)
	if err != nil {
		return err
	}
	fmt.Fprintf(bench.out, "%d open cases of 社区工作准入 on one machine, half of them past their first stage.\n", bench.lost)
	return bench.table("what|seconds|ratio to filing",
		append(rows, row("answering a task in the other half, while all play their scripts", after)))
}

// onProgram starts gongzhi up on a folder, has one person do something n times, and returns how long that took.
func (b *bench) onProgram(
	ctx context.Context, binary, dir, login string, n int, work func(context.Context, *user, int) error,
) (_ time.Duration, err error) {
	p, _, err := startProgram(ctx, binary, dir)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, p.stop()) }()
	users, err := signInAll(ctx, p.base, b.clients, login)
	if err != nil {
		return 0, err
	}
	defer closeAll(users)
	began := time.Now()
	err = b.together(ctx, n, func(ctx context.Context, client, i int) error { return work(ctx, users[client], i) })
	return time.Since(began), err
}
