// Package keys retires former keys after a rotation.
package keys

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// keyNeed is a running case, or other work in the engine, that needs a former key.
type keyNeed struct{ name, why string }

// retirement is one run of Retire.
type retirement struct {
	cfg          config.Config
	store        *stores.Store
	open         repair.Opener
	out          io.Writer
	dry          bool
	kind         keyring.Kind
	kept         keyring.Prints // the fingerprints in the database
	given        []string       // the fingerprints of the configured keys
	former       []int          // indexes in kept of the keys to retire
	lastProgress time.Time
}

// Retire makes the former keys of the kind name (ballot or payload) unnecessary after a rotation: it re-encrypts their
// data or rebuilds their cases, and marks each key as retired. It fails if a running case still needs one. A dry run
// changes nothing. The features must have registered their columns with s. Retire may run beside the programs, and be
// repeated at any time.
func Retire(
	ctx context.Context, out io.Writer, cfg config.Config, s *stores.Store, open repair.Opener, name string, dry bool,
) error {
	kind, err := keyring.KindNamed(name)
	if err != nil {
		return err
	}

	r := &retirement{cfg: cfg, store: s, open: open, out: out, dry: dry, kind: kind, lastProgress: time.Now()}
	if err := r.findFormerKeys(ctx); err != nil {
		return err
	}
	run := r.retirePayloadKeys
	if kind.Setting == keyring.BallotSetting {
		run = r.retireBallotKeys
	}

	err = run(ctx)
	if ctx.Err() != nil && err != nil {
		return fmt.Errorf("已中断。数据完好，重新执行即可继续：%w", ctx.Err())
	}
	return err
}

// findFormerKeys sets r.given, r.kept and r.former, the keys to retire. It refuses unless the first given key
// is the newest that a program has started with: by the steps of a rotation, all programs can then read what
// that key encrypts.
func (r *retirement) findFormerKeys(ctx context.Context) (err error) {
	if r.given, err = r.kind.Given(r.cfg.Keys()); err != nil {
		return err
	}
	if r.kept, err = keyring.ReadFingerprints(ctx, r.store, r.kind.Setting); err != nil {
		return err
	}

	required := r.kept.Required()
	switch {
	case len(required) == 0:
		return fmt.Errorf("该数据库尚未使用%s，无需停用", r.kind.Title)
	case len(r.given) == 0:
		return fmt.Errorf("未设置 %s。请依次填写新、旧密钥后重新执行", r.kind.Variable)
	case r.kept.MissingIndexes(r.given) != nil:
		return r.kind.Wrong
	case !slices.Contains(required, r.given[0]):
		return fmt.Errorf("尚无程序使用排在首位的%s启动。请先按「新,旧」顺序配置密钥并重启所有程序，再执行本命令", r.kind.Title)
	case r.given[0] != required[len(required)-1]:
		return fmt.Errorf("排在首位的%s不是最新密钥，请调整顺序。如需停用最新密钥，请先更换密钥",
			r.kind.Title)
	}

	for i, p := range r.kept {
		if p != r.given[0] && slices.Contains(required, p) {
			r.former = append(r.former, i)
		}
	}

	if r.dry {
		r.printf("试运行，不作改动。")
	}
	return nil
}

func (r *retirement) printf(format string, args ...any) { fmt.Fprintf(r.out, format+"\n", args...) }

func (r *retirement) printProgressThrottled(what string, done, all int) {
	if time.Since(r.lastProgress) >= 2*time.Second {
		r.lastProgress = time.Now()
		r.printf("  %s：%d / %d", what, done, all)
	}
}

func (r *retirement) writeAudit(ctx context.Context, what, thing string, changes ...record.AuditChange) error {
	return r.store.WriteAudit(ctx, record.AuditEntry{
		Kind:    record.AuditOperation,
		What:    what,
		Thing:   thing,
		Name:    r.kind.Title,
		Changes: changes,
	})
}

// retireUnneeded audits and retires the former keys that nothing needs. It prints what needs the others and then,
// unless r.dry, returns an error. needs and mark take an index into r.kept; mark returns the value that replaces a
// retired key's fingerprint.
func (r *retirement) retireUnneeded(ctx context.Context, needs map[int][]keyNeed, mark func(at int) string) error {
	left := 0
	for _, at := range r.former {
		name := fmt.Sprintf("设置里的第 %d 个%s", slices.Index(r.given, r.kept[at])+1, r.kind.Title)
		if len(needs[at]) > 0 {
			left++
			r.printf("%s还不能停用，有 %d 件在办的要用它：", name, len(needs[at]))
			for _, n := range needs[at] {
				r.printf("  %s：%s", n.name, n.why)
			}
			continue
		}

		if r.dry {
			r.printf("%s可以停用：没有在办的办件要用它。", name)
			continue
		}

		// the audit entry first: no key is retired without one
		setting := keyring.FingerprintSetting(r.kind.Setting, at)
		err := r.writeAudit(ctx, "停用旧密钥", setting, record.AuditChange{
			Name:   "指纹",
			Before: r.kept[at],
			After:  "已停用",
		})
		if err != nil {
			return err
		}
		if err := r.store.SaveSetting(ctx, setting, mark(at)); err != nil {
			return err
		}

		r.printf("%s已停用，并写入操作日志。可以把它从设置里删去，再重启程序。恢复以前的备份仍然要用它，请另外保存。",
			name)
	}

	if len(r.former) == 0 {
		r.printf("没有要停用的%s：程序只需要写在最前面的那一个。", r.kind.Title)
	}
	if left > 0 && !r.dry {
		return fmt.Errorf("尚有 %d 个%s未停用，请保留在设置中，待上述办件办结或终止后重新执行（key.needed）",
			left, r.kind.Title)
	}

	return nil
}
