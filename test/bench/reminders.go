package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"syscall"
	"time"

	"gongzhi/test/pgtest"
)

// The targets of a morning's reminders.
const (
	leastReminders  = 0.8  // the time of bare workflows until all are recorded, divided by the product's
	maxRemindersMiB = 2048 // the memory of server, worker and engine together
)

// The two sides of the figure reminders.
const (
	productSide = "product"
	bareSide    = "bare"
)

// envSide makes this program measure one side of the figure reminders, and print the result as JSON.
const envSide = "GONGZHI_BENCH_SIDE"

// morning is the result of one side. Its times count from the beginning of the minute.
type morning struct {
	Late      sample        // from a deadline's own second until its reminder is recorded
	All       time.Duration // until the last is recorded
	Delivered time.Duration // until all messages are in the inboxes
	CPU       time.Duration // the CPU time of the process
	PeakMiB   int
	Warnings  string

	NotStarted, Missing, Twice, Early int
}

// reminders measures very many deadlines in the same minute, on the last of the chosen databases. The engine is
// the same on both.
func reminders(ctx context.Context, b *bench) error {
	databases := b.databases()
	if len(databases) == 0 {
		fmt.Fprintln(b.out, "not measured: it needs a database")
		return nil
	}

	fmt.Fprintf(
		b.out,
		`%d cases of 社区工作准入, each with the timer of its first reminder at its own second of the minute of 09:00. Their clock runs
at the real speed, and is only set so that this 09:00 comes some minutes from now. Cases are stored and sent to the engine as the API
does it, but not through HTTP. A reminder counts when it is read in the record's feed, which is polled every 100 ms.
The floor: as many bare workflows, each of which wakes, runs one empty activity and sets its next timer.
Each row is a new process with the engine and one worker in it, and the sides alternate. CPU and memory are those of that process,
without PostgreSQL's. %s.
`,
		b.deadlines,
		databases[len(databases)-1].title,
	)

	self, err := os.Executable()
	if err != nil {
		return err
	}
	command := append([]string{self}, b.args...)
	var rows [][]string

	all := map[string]time.Duration{}
	peakMiB := 0
	sides := []string{productSide, bareSide}
	for range b.mornings {
		for _, side := range sides {
			m, err := b.measureApart(ctx, command, side)
			if err != nil {
				return fmt.Errorf("%s: %w", side, err)
			}
			all[side] += m.All
			if side == productSide {
				peakMiB = max(peakMiB, m.PeakMiB)
			}
			rows = append(rows, m.row(side))
			if m.Warnings != noWarnings {
				fmt.Fprintf(b.out, "%s: %s\n", side, m.Warnings)
			}
		}
		slices.Reverse(sides)
	}

	ratio := all[bareSide].Seconds() / all[productSide].Seconds()
	if err := b.table(morningHead, rows); err != nil {
		return err
	}

	return b.table("figure|value|required", [][]string{
		{
			"ratio to the floor",
			fmt.Sprintf("%.2f", ratio),
			fmt.Sprintf("≥ %.1f: %s", leastReminders, verdict(ratio >= leastReminders)),
		},
		{
			"peak MiB",
			strconv.Itoa(peakMiB),
			fmt.Sprintf("≤ %d: %s", maxRemindersMiB, verdict(peakMiB <= maxRemindersMiB)),
		},
	})
}

// measureApart measures one side in a process of its own, so that it inherits no heap and no cache from the other.
func (b *bench) measureApart(ctx context.Context, command []string, side string) (morning, error) {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) } // so that it removes its folder
	cmd.Env = append(cmd.Environ(), envSide+"="+side)
	if b.pg != nil {
		cmd.Env = append(cmd.Env, pgtest.EnvDSN+"="+b.pg.admin)
	}

	said := &tail{}
	cmd.Stderr = said
	out, err := cmd.Output()
	if err != nil {
		return morning{}, fmt.Errorf("%w\n%s", err, said)
	}

	var m morning
	if err := json.Unmarshal(out, &m); err != nil {
		return m, err
	}
	if m.NotStarted > 0 && !b.quick {
		return m, fmt.Errorf("%d cases were not started in time", m.NotStarted)
	}

	return m, m.check()
}

// check returns an error unless every reminder came once, and none early.
func (m morning) check() error {
	if m.Missing+m.Twice+m.Early > 0 {
		return fmt.Errorf("reminders: %d missing, %d twice, %d early", m.Missing, m.Twice, m.Early)
	}
	return nil
}

// measureSide is the work of the process that measureApart starts.
func (b *bench) measureSide(ctx context.Context, side string) error {
	out := b.out
	b.out = os.Stderr
	var m morning

	var err error
	if side == bareSide {
		m, err = b.remindBare(ctx)
	} else {
		databases := b.databases()
		err = b.on(ctx, databases[len(databases)-1], "reminders", func(ctx context.Context, p *place) (err error) {
			m, err = p.remindCases(ctx)
			return err
		})
	}

	m.Warnings = b.log.String()
	return errors.Join(err, json.NewEncoder(out).Encode(m))
}

// trialStarts is how many workflows are started first, to learn how long a start takes.
func (b *bench) trialStarts() int { return min(max(b.deadlines/20, 8), 500) }

// afterAllStarts returns a moment by which all workflows will have been started, if a trial start has taken each.
func (b *bench) afterAllStarts(each time.Duration) time.Time {
	spare := 20 * time.Second
	if b.quick {
		spare = 4 * time.Second
	}
	return time.Now().Add(each*time.Duration(b.deadlines)*5/4 + spare)
}

// clockSpeed is how fast the minute passes: at its real speed, except in a smoke run.
func (b *bench) clockSpeed() int {
	if b.quick {
		return 30
	}
	return 1
}

// patience is how long a reminder that does not come is waited for.
func (b *bench) patience() time.Duration {
	if b.quick {
		return time.Minute
	}
	return 5 * time.Minute
}

// watch waits for the beginning of the minute, and then notes in m the CPU time that listen takes. The peak of memory
// is that of the whole process, the starts included.
func (b *bench) watch(ctx context.Context, m *morning, begins time.Time, listen func() error) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(time.Until(begins)):
	}
	before := ownCPU()
	err := b.profiled("."+os.Getenv(envSide), listen)
	m.CPU = ownCPU() - before
	m.PeakMiB = peak()
	return err
}

// ownCPU returns the CPU time that this process has used.
func ownCPU() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it cannot fail for the own process
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

const morningHead = "side|reminders|s until all are recorded|s late: p50|p95|last|s until delivered|CPU s|peak MiB"

func (m morning) row(side string) []string {
	delivered := ""
	if side == productSide {
		delivered = secs(m.Delivered)
	}
	return []string{
		side,
		strconv.Itoa(len(m.Late)),
		secs(m.All),
		secs(m.Late.at(50)),
		secs(m.Late.at(95)),
		secs(m.Late.at(100)),
		delivered,
		secs(m.CPU),
		strconv.Itoa(m.PeakMiB),
	}
}
