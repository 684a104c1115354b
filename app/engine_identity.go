package app

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gongzhi/internal/engine"
	"gongzhi/internal/module"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store"
)

// engineSetting keeps the identity of the engine that runs the database's cases.
const engineSetting = "engine.id"

// ErrWrongEngine is wrapped by the refusal of an engine that is empty or belongs to another database.
var ErrWrongEngine = errors.New("engine.wrong")

// relation is what an engine is to a database, judged by their open cases.
type relation int

const (
	unused  relation = iota // neither has one
	own                     // they have one in common
	empty                   // only the database has some
	foreign                 // the engine has some that the database has not filed
)

// sampled is how many open cases of each side are looked up on the other.
const sampled = 20

func relate(ctx context.Context, s *store.Store, m *engine.Inspector) (relation, error) {
	recorded, err := s.LastChanged(ctx, sampled)
	if err != nil {
		return unused, err
	}
	var running []record.Opened
	if err := m.EachOpen(ctx, func(o record.Opened) { running = append(running, o) }); err != nil {
		return unused, err
	}
	for _, o := range append(recorded, running[max(0, len(running)-sampled):]...) { // the engine lists its oldest last
		id, err := m.FiledBy(ctx, o.Case)
		if err != nil {
			return unused, err
		}
		if id == "" {
			continue
		}
		switch filed, err := s.Command(ctx, id); {
		case err == nil && filed.Case == o.Case:
			return own, nil
		case err != nil && procedure.AsError(err) == nil:
			return unused, err
		}
	}
	switch {
	case len(running) > 0:
		return foreign, nil
	case len(recorded) > 0:
		return empty, nil
	}
	return unused, nil
}

// checkEngine refuses an engine that is not the database's. It returns the engine's identity, and changes nothing.
func checkEngine(ctx context.Context, s *store.Store, m *engine.Inspector) (id string, err error) {
	if id, err = m.Identity(ctx); err != nil {
		return "", err
	}
	kept, bound, err := s.Setting(ctx, engineSetting)
	if err != nil || kept == id {
		return id, err
	}
	r, err := relate(ctx, s, m)
	if err != nil || !bound && (r == unused || r == own) { // a new database, or one of an earlier release
		return id, err
	}
	open, err := s.CountOpen(ctx)
	return id, errors.Join(err, wrongEngine(r, open))
}

// bindEngine is checkEngine for a program that starts. A database that has no engine yet gets this one.
func bindEngine(ctx context.Context, s *store.Store, m *engine.Inspector) error {
	id, err := checkEngine(ctx, s, m)
	if err != nil {
		return err
	}
	if kept, err := s.KeepSetting(ctx, engineSetting, id); err != nil || kept == id {
		return err
	}
	_, err = checkEngine(ctx, s, m) // a program with another engine was faster
	return err
}

func wrongEngine(r relation, open int64) error {
	const check = "先核对 GONGZHI_TEMPORAL_ADDRESS 和 GONGZHI_TEMPORAL_NAMESPACE；单机的，核对数据目录里的 temporal.db 是不是原来那个。"
	const rebuild = "先执行 gongzhi-server recover --dry-run（单机：gongzhi recover --data 数据目录 --dry-run），再去掉 --dry-run 执行，在办的办件就按记录重建，接着办理。"
	switch r {
	case foreign:
		return fmt.Errorf("这个流程引擎里是别的数据库的办件，程序不启动。%s原来的引擎确实丢了的，换一个空的命名空间（单机：把 temporal.db 移走），%s（%w）", check, rebuild, ErrWrongEngine)
	case own:
		return fmt.Errorf("这个数据库后来换过流程引擎，现在连的是以前用的那个，里面的进度已经过时，程序不启动。%s确实要换回这一个的，%s（%w）", check, rebuild, ErrWrongEngine)
	}
	return fmt.Errorf("流程引擎是空的，不是这个数据库原来用的那一个，程序不启动。数据库里有 %d 件在办的办件，记录都在。%s引擎的数据确实丢了的，%s（%w）", open, check, rebuild, ErrWrongEngine)
}

// engineCheckEvery is how often a running program makes sure that it still has the database's engine.
const engineCheckEvery = 10 * time.Second

// watchEngine ends the program when its engine was replaced, or the database has moved to another one: two engines must not run one case.
func (a *App) watchEngine(s *store.Store, m *engine.Inspector) {
	a.background("engine identity", func(ctx context.Context) error {
		return module.Every(ctx, engineCheckEvery, func(ctx context.Context) {
			ctx, cancel := context.WithTimeout(ctx, engineCheckEvery)
			defer cancel()
			if _, err := checkEngine(ctx, s, m); errors.Is(err, ErrWrongEngine) { // 系统健康 tells of one that is away
				a.fail(err)
			}
		})
	})
}
