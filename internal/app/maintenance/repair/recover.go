package repair

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"gongzhi/internal/app/installation/binding"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/recovery"
)

// RecoverOptions are the flags of the command recover.
type RecoverOptions struct {
	DryRun bool
	// Numbers limits it to some cases.
	Numbers []string
}

// ErrUnrecovered is wrapped by the error of a recovery that has done all it could, and has named cases that
// it cannot rebuild.
var ErrUnrecovered = errors.New("recover.incomplete")

// Recover rebuilds from the event log each open case (or those in opt.Numbers) whose run is lost, out of step,
// unreadable or near an engine limit, binds the database to this engine, and prints a report. It returns ErrUnrecovered
// if a case cannot be rebuilt. It also stops the workflows of closed cases, and uses up the numbers of cases that only
// the engine has. It needs no worker, and may run beside the programs. An interrupted call is continued by the next.
func Recover(ctx context.Context, cfg config.Config, open Opener, out io.Writer, opt RecoverOptions) error {
	return open(ctx, cfg, func(m Repairer) error {
		return (&recoveryRun{repairer: m, RecoverOptions: opt, out: out}).run(ctx, cfg)
	})
}

// run rebuilds the selected cases, binds the database to the engine and prints the report. It refuses another
// database's engine.
func (r *recoveryRun) run(ctx context.Context, cfg config.Config) error {
	id, err := binding.Check(ctx, cfg, r.repairer.Store, r.repairer.Inspector)
	if errors.Is(err, binding.ErrWrongEngine) {
		var found binding.Relation
		found, err = binding.Relate(ctx, r.repairer.Store, r.repairer.Inspector)
		if err == nil && found == binding.Foreign {
			err = binding.Refusal(cfg, found, 0)
		}
	}

	if err != nil {
		return err
	}
	if !r.DryRun {
		if err := r.repairer.Store.SaveSetting(ctx, binding.RecoveringSetting, id); err != nil {
			return err
		}
	}

	switch err := r.recoverSelectedCases(ctx); {
	case ctx.Err() != nil:
		return errors.New("中断了。再执行一次就接着做，做过的不会重做")
	case err != nil:
		return fmt.Errorf("没有做完，排除原因以后再执行一次，做过的不会重做：%w", err)
	}

	if !r.DryRun { // last: until then the programs refuse to start
		if err := r.bindEngine(ctx, id); err != nil {
			return err
		}
	}

	return errors.Join(r.mendFutureTimes(ctx), r.printReport(), r.checkEngineTime(ctx, cfg))
}

type recoveryRun struct {
	RecoverOptions
	repairer Repairer
	out      io.Writer

	mu       sync.Mutex
	total    int
	done     int
	shown    time.Time // when progress was last printed
	inStep   int
	others   int // open cases that were not named
	rebuilt  []string
	outlived int      // closed cases whose workflow was still running
	failed   []string // the report's lines for the cases that cannot be rebuilt
	unknown  []string // lines, of the cases that only the engine has
}

const (
	// recoveryConcurrency is how many cases are rebuilt at once. Most of the time goes into waiting for the engine.
	recoveryConcurrency = 8
	// maxListed is the most rebuilt cases that the report lists one by one.
	maxListed     = 100
	progressEvery = 2 * time.Second
)

func (r *recoveryRun) recoverSelectedCases(ctx context.Context) error {
	numbers, err := r.selectCases(ctx)
	if err != nil {
		return err
	}

	r.total, r.shown = len(numbers), time.Now()
	fmt.Fprintf(r.out, "核对 %d 件办件的记录和流程引擎\n", r.total)
	batches := make([]*recovery.Batch, recoveryConcurrency)
	g, working := errgroup.WithContext(ctx)
	for i := range batches {
		batches[i] = r.repairer.Recovery.Batch(RebuildRequest(ctx), r.DryRun)
		g.Go(func() (err error) {
			for n := i; n < len(numbers) && err == nil; n += recoveryConcurrency {
				err = r.recoverOne(working, batches[i], numbers[n])
			}
			return err
		})
	}

	err = g.Wait()
	// the next run does not look at these cases again
	finishing, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	for _, b := range batches {
		err = errors.Join(err, b.Finish(finishing))
	}

	return err
}

// RebuildRequest returns the request for a rebuild in the name of the context's audit actor.
func RebuildRequest(ctx context.Context) record.RepairRequest {
	by, _ := record.AuditActorOf(ctx)
	return record.RepairRequest{Actor: by.By, Reason: "按记录重建"}
}

// selectCases returns the cases in r.Numbers, and counts the other open ones in r.others. Without numbers it returns
// all that are open in the database or in the engine.
func (r *recoveryRun) selectCases(ctx context.Context) ([]string, error) {
	all := map[string]bool{}
	for _, number := range r.Numbers {
		number = strings.ToUpper(record.NormalizeName(number))
		if last, err := r.repairer.Store.LastEvent(ctx, number); err != nil || last.Seq == 0 {
			return nil, errors.Join(err, fmt.Errorf("记录中未找到办件 %s", number))
		}
		all[number] = true
	}

	var err error
	add := func(o record.Opened) { all[o.Case] = true }
	if len(all) == 0 {
		err = errors.Join(r.repairer.Store.EachOpenCase(ctx, add), r.repairer.EachOpen(ctx, add))
	} else {
		err = r.repairer.Store.EachOpenCase(ctx, func(o record.Opened) {
			if !all[o.Case] {
				r.others++
			}
		})
	}

	return slices.Sorted(maps.Keys(all)), err
}

// recoverOne rebuilds a case if it needs that, and counts the result for the report. A refused rebuild is counted, not
// returned. If only the engine has the case, its number is skipped, so that it is not allocated again.
func (r *recoveryRun) recoverOne(ctx context.Context, b *recovery.Batch, number string) error {
	drift, err := r.repairer.Examine(ctx, number)
	switch {
	case err != nil, drift == record.InStep, drift == record.Unrecorded:
	case r.DryRun:
		err = b.Recover(ctx, number)
	default:
		err = r.repairer.rebuildInBatch(ctx, b, number, drift, RebuildRequest(ctx))
	}

	waits := false
	if err == nil && drift == record.Unrecorded {
		if waits, err = r.repairer.Store.IsFilingPending(ctx, number); err == nil && !r.DryRun {
			err = r.repairer.Store.SkipCaseNumber(ctx, number)
		}
	}

	why := procedure.AsError(err)
	if err != nil && why == nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()

	r.done++
	switch {
	case why != nil:
		r.failed = append(r.failed, fmt.Sprintf("  %s（%s）：%s", number, drift.Text(), why.Message))
	case drift == record.InStep || waits:
		r.inStep++
	case drift == record.Unrecorded:
		r.unknown = append(r.unknown, "  "+number)
	case drift == record.Outlived:
		r.outlived++
	case drift == record.Missing:
		r.rebuilt = append(r.rebuilt, "  "+number)
	default:
		r.rebuilt = append(r.rebuilt, fmt.Sprintf("  %s（%s）", number, drift.Text()))
	}

	if time.Since(r.shown) >= progressEvery {
		r.shown = time.Now()
		fmt.Fprintf(r.out, "  %d / %d\n", r.done, r.total)
	}
	return nil
}

// bindEngine stores id as the database's engine and audits the recovery, unless nothing has changed.
func (r *recoveryRun) bindEngine(ctx context.Context, id string) error {
	former, _, err := r.repairer.Store.Setting(ctx, binding.EngineSetting)
	if err != nil || (former == id && len(r.rebuilt)+r.outlived == 0) {
		return err
	}

	changes := []record.AuditChange{
		{Name: "重建的办件", After: strconv.Itoa(len(r.rebuilt))},
		{Name: "不能重建的办件", After: strconv.Itoa(len(r.failed))},
	}
	if former != id {
		changes = append(changes, record.AuditChange{Name: "流程引擎", Before: former, After: id})
	}

	entry := record.AuditEntry{
		Kind:    record.AuditOperation,
		What:    "按记录重建在办的办件",
		Thing:   binding.EngineSetting,
		Name:    "流程引擎",
		Changes: changes,
	}
	if err := r.repairer.Store.WriteAudit(ctx, entry); err != nil {
		return err
	}

	return r.repairer.Store.SaveSetting(ctx, binding.EngineSetting, id)
}

// printReport prints the result, and returns ErrUnrecovered if a case could not be rebuilt.
// Scripts read the report, so its words stay.
func (r *recoveryRun) printReport() error {
	list := func(lines []string, format string) {
		if len(lines) == 0 {
			return
		}
		fmt.Fprintf(r.out, format+"\n", len(lines))
		for _, line := range slices.Sorted(slices.Values(lines)) {
			fmt.Fprintln(r.out, line)
		}
	}

	did, stopped := "已按记录重建", "已经停掉"
	if r.DryRun {
		did, stopped = "可以按记录重建", "会停掉"
	}
	if len(r.rebuilt) <= maxListed {
		list(r.rebuilt, did+" %d 件：")
	}

	list(r.failed, "不能重建 %d 件，记录原样保留：")
	list(r.unknown, "只在引擎里、记录里没有的 %d 件，没有动；数据库可能比引擎旧。请在运行监控里处置：")
	if r.outlived > 0 {
		fmt.Fprintf(r.out, "%d 件已经办结的办件在引擎里还在运行，%s\n", r.outlived, stopped)
	}

	fmt.Fprintf(r.out, "在办的共 %d 件：%d 件本来就一致，%d 件%s，%d 件不能重建\n",
		r.inStep+len(r.rebuilt)+len(r.failed), r.inStep, len(r.rebuilt), did, len(r.failed))
	if r.others > 0 {
		fmt.Fprintf(r.out, "另有 %d 件在办的办件没有核对，也没有重建。不写编号再执行一次，就是全部\n", r.others)
	}
	if r.DryRun {
		fmt.Fprintln(r.out, "这是预演，没有改动。去掉 --dry-run 再执行")
	} else if len(r.rebuilt) > 0 {
		fmt.Fprintln(r.out, "程序启动以后这些办件接着办理；这期间到期的提醒随即补发")
	}

	if len(r.failed) > 0 {
		return fmt.Errorf("有 %d 件办件不能重建。它们会列在运行监控里。还能办理的，尽早办结；不能办理的，找回引擎的备份，或者由两个人终止以后重新发起（%w）",
			len(r.failed), ErrUnrecovered)
	}
	return nil
}
