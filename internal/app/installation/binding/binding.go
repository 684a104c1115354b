// Package binding ties a database to the one Temporal installation (the "engine") that runs its cases, and refuses any
// other.
package binding

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"go.temporal.io/api/serviceerror"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/engine"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// EngineSetting stores the identity of the engine that runs the database's cases.
const EngineSetting = "engine.id"

// RecoveringSetting stores the identity of the engine into which cases were last rebuilt. It is written before
// the rebuild begins.
const RecoveringSetting = "engine.recovering"

// MovingEngine is the value of EngineSetting from the copy of a moved folder until its cases are rebuilt.
const MovingEngine = "单机"

// ErrWrongEngine is wrapped by the refusal of an engine that is empty or belongs to another database.
var ErrWrongEngine = errors.New("engine.wrong")

// Relation says whether an engine belongs to a database, judged by their cases.
type Relation int

// The relations.
const (
	Unused        Relation = iota // the engine has no case, and the database no open one
	Own                           // they have a case in common
	Empty                         // only the database has cases
	Foreign                       // the engine has cases that the database has not filed
	HalfRecovered                 // the command recover has begun on the engine and not finished
	HalfMoved                     // the command move has not finished
)

const sampleSize = 20

// Relate compares a sample of the engine's cases with the database's, and returns Own, Foreign, Empty or Unused.
func Relate(ctx context.Context, s *stores.Store, insp *engine.Inspector) (Relation, error) {
	recorded, err := s.LastChanged(ctx, sampleSize)
	if err != nil {
		return Unused, err
	}

	var running []record.Opened
	if err := insp.EachOpen(ctx, func(o record.Opened) { running = append(running, o) }); err != nil {
		return Unused, err
	}

	if len(running) == 0 { // closed cases identify it too
		closed, err := insp.BegunSince(ctx, time.Unix(0, 0))
		if err != nil {
			return Unused, err
		}
		for _, number := range closed {
			running = append(running, record.Opened{Case: number})
		}
	}

	// the engine lists its oldest last
	for _, o := range append(recorded, running[max(0, len(running)-sampleSize):]...) {
		id, err := insp.FiledBy(ctx, o.Case)
		if err != nil {
			return Unused, err
		}
		if id == "" {
			continue
		}
		if number, err := s.CaseOfCommand(ctx, id); err != nil || number == o.Case {
			return Own, err
		}
	}

	switch {
	case len(running) > 0:
		return Foreign, nil
	case len(recorded) > 0:
		return Empty, nil
	}

	return Unused, nil
}

// Check returns the engine's identity, and ErrWrongEngine if the engine does not belong to the
// database. It changes nothing.
func Check(ctx context.Context, cfg config.Config, s *stores.Store, insp *engine.Inspector) (id string, err error) {
	if id, err = insp.Identity(ctx); err != nil {
		return "", err
	}
	kept, bound, err := s.Setting(ctx, EngineSetting)
	if err != nil || kept == id {
		return id, err
	}
	r, err := Relate(ctx, s, insp)
	if err != nil || (!bound && (r == Unused || r == Own)) { // a new database, or one of an earlier release
		return id, err
	}
	return id, refuseEngine(ctx, cfg, s, id, r)
}

// refuseEngine returns Refusal's error for the engine id. Unless r is Foreign, an unfinished move or recovery
// replaces r as the reason.
func refuseEngine(ctx context.Context, cfg config.Config, s *stores.Store, id string, r Relation) error {
	kept, _, err := s.Setting(ctx, EngineSetting)
	if err != nil {
		return err
	}

	recovering, _, err := s.Setting(ctx, RecoveringSetting)
	if err != nil {
		return err
	}
	open, err := s.CountOpen(ctx)
	if err != nil {
		return err
	}

	switch {
	case r == Foreign:
	case kept == MovingEngine:
		r = HalfMoved
	case id == recovering:
		r = HalfRecovered
	}

	return Refusal(cfg, r, open)
}

// Bind refuses an engine that does not belong to the database. If the database has no engine yet, it stores
// this one's identity.
func Bind(ctx context.Context, cfg config.Config, s *stores.Store, insp *engine.Inspector) error {
	id, err := Check(ctx, cfg, s, insp)
	if err != nil {
		return err
	}
	if kept, err := s.InitSetting(ctx, EngineSetting, id); err != nil || kept == id {
		return err
	}
	_, err = Check(ctx, cfg, s, insp) // a program with another engine was faster
	return err
}

// Refusal returns the error that says why an engine is refused and what the operator can do. open is the
// number of open cases.
func Refusal(cfg config.Config, r Relation, open int64) error {
	check := "先核对 GONGZHI_TEMPORAL_ADDRESS 和 GONGZHI_TEMPORAL_NAMESPACE。"
	replace := "换一个空的命名空间"
	command := "gongzhi-server recover"
	if file, folder := strings.CutPrefix(cfg.DatabaseURL, "sqlite:"); folder {
		dir := filepath.Dir(file)
		check = "先看 " + filepath.Join(dir, "temporal.db") + " 是不是被移走或者换掉了。"
		replace = "把现在的 temporal.db 连同 -wal、-shm 两个文件移走"
		command = "gongzhi recover --data " + dir
	}

	rebuild := "执行 " + command + "（先加 --dry-run 看一遍），在办的办件就按记录重建，接着办理。"
	text := fmt.Sprintf("流程引擎是空的，不是这个数据库原来用的那一个，程序不启动。数据库里有 %d 件在办的办件，记录都在。%s引擎的数据确实丢了的，%s",
		open, check, rebuild)
	switch r {
	case Foreign:
		text = "这个流程引擎里是别的数据库的办件，程序不启动。" + check + "原来的引擎确实丢了的，" + replace + "，再" +
			rebuild
	case Own:
		text = "这个数据库后来换过流程引擎，现在连的是以前用的那个，里面的进度已经过时，程序不启动。" + check +
			"确实要换回这一个的，" + rebuild
	case HalfRecovered:
		text = "上一次按记录重建没有做完，程序不启动。请再执行一次 " + command + "，做过的不会重做。"
	case HalfMoved:
		text = "从单机搬过来还没有搬完，程序不启动。请在原来的机器上用原来的设置再执行一次 gongzhi move。"
	}

	return fmt.Errorf("%s（%w）", text, ErrWrongEngine)
}

// RequireNamespace returns an error if the engine says that it lacks the namespace. It ignores all other
// failures of the request.
func RequireNamespace(ctx context.Context, c client.Client, name string) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	_, err := c.WorkflowService().DescribeNamespace(ctx, &workflowservice.DescribeNamespaceRequest{Namespace: name})
	if errors.As(err, new(*serviceerror.NamespaceNotFound)) {
		return fmt.Errorf("流程引擎里没有命名空间 %s，请先建立：temporal operator namespace create --namespace %[1]s --retention 90d（namespace.missing）",
			name)
	}
	return nil
}
