package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/internal/app"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/binding"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/maintenance/backup"
	"gongzhi/internal/embedded"
	"gongzhi/internal/store"
	"gongzhi/web"
)

// demoLog is the file in the data folder to which a demo logs, unless --log names another.
const demoLog = "gongzhi.log"

// up holds the flags and the state of the command up, which runs the whole system on one data folder.
type up struct {
	// The flags of every installation.
	data    string
	listen  string
	metrics string
	log     string

	// The flag --demo, and those that need it.
	demo     bool
	accounts bool
	empty    bool
	past     bool
	now      string
	speed    int64

	use     demo.Use    // what the folder is used for; empty in production
	playing atomic.Bool // the demonstration's past cases are still being created
}

func upCommand() *cobra.Command {
	u := &up{}
	command := &cobra.Command{
		Use:   "up",
		Short: "使用单个数据目录启动全部组件：流程引擎、数据库、流程处理服务、接口和页面",
		Args:  cobra.NoArgs,
		RunE:  func(command *cobra.Command, _ []string) error { return u.run(command) },
	}

	flags := command.Flags()
	flags.SortFlags = false // the everyday ones first
	flags.StringVar(&u.data, "data", "./data", "数据目录")
	flags.StringVar(&u.listen, "listen", "127.0.0.1:8080", "监听地址")
	flags.StringVar(&u.metrics, "metrics", "", "指标和健康检查的监听地址，如 127.0.0.1:9464；留空则不启用")
	flags.StringVar(&u.log, "log", "", "日志文件（追加写入）；留空则输出到标准错误，使用 --demo 时写入数据目录的 "+demoLog)
	flags.BoolVar(&u.accounts, "accounts", false, "列出全部演示账号（仅 --demo）")
	flags.BoolVar(&u.demo, "demo", false, "演示：载入虚构的星梧区，使用虚拟时间")
	flags.BoolVar(&u.empty, "empty", false, "培训：不载入星梧区，使用自建的单位和人员演练，时间可快进（仅 --demo）")
	flags.BoolVar(&u.past, "past", false, "首次启动时生成前五个月的办件（仅 --demo）")
	flags.StringVar(&u.now, "now", demo.Present, "演示的起始时间；使用 --empty 时默认为当前时间（仅 --demo）")
	flags.Int64Var(&u.speed, "speed", 1, "演示的时间倍速（仅 --demo）")
	return command
}

// run checks the flags and the settings, opens the log, and serves until the context ends.
func (u *up) run(command *cobra.Command) error {
	started := time.Now()

	if err := u.validateFlags(command); err != nil {
		return err
	}
	if err := u.checkSettings(); err != nil {
		return err
	}
	if err := datadir.CheckNotMoved(u.data); err != nil {
		return err
	}

	// Past cases begin before the demonstration's present, and a training district begins now.
	switch {
	case u.past:
		u.now = demo.PastFrom
	case u.empty && !command.Flags().Changed("now"):
		u.now = started.Format(time.RFC3339)
	}

	if u.demo {
		u.log = cmp.Or(u.log, filepath.Join(u.data, demoLog))
	}
	logTo := command.ErrOrStderr()
	if u.log != "" {
		file, err := openLogForAppend(u.log)
		if err != nil {
			return fmt.Errorf("无法写入日志：%w", err)
		}
		defer file.Close()
		logTo = file
	}
	log := slog.New(slog.NewTextHandler(logTo, &slog.HandlerOptions{Level: slog.LevelInfo}))

	return u.serve(command.Context(), command.OutOrStdout(), log, started)
}

// serve starts the embedded engine and the program on the data folder, prints the address to out, and serves until the
// context ends.
func (u *up) serve(ctx context.Context, out io.Writer, log *slog.Logger, started time.Time) error {
	app.LimitMemory(ctx, cachedCases)
	engine, stopEngine, err := startEngine(ctx, u.data, log)
	if err != nil {
		return cmp.Or(checkEngineFile(ctx, u.data), err)
	}

	cfg, parts, err := u.prepareConfig(ctx, engine, log)
	if err != nil {
		return errors.Join(err, stopEngine(discardNewFile))
	}

	system, err := app.New(ctx, cfg, parts)
	if err != nil {
		isWrongEngine := errors.Is(err, binding.ErrWrongEngine)
		err = errors.Join(err, stopEngine(isWrongEngine))
		return cmp.Or(checkEngineFile(ctx, u.data), err) // the engine reports damage as a timeout
	}
	system.BackUpDaily(ctx, backup.Folder{Dir: cmp.Or(cfg.Backup.DataDir, u.data), Config: cfg})

	announce := func() { u.announce(ctx, out, system, time.Since(started)) }
	if u.playing.Load() {
		go u.playPast(ctx, out, system, announce)
	} else {
		announce()
	}

	err = system.Run(ctx)
	return errors.Join(err, stopEngine(keepNewFile))
}

func openLogForAppend(name string) (*os.File, error) {
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return nil, err
	}
	return os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
}

// validateFlags returns an error that names every flag that is invalid or does not go with the others.
func (u *up) validateFlags(command *cobra.Command) error {
	setsClock := command.Flags().Changed("now") || command.Flags().Changed("speed")

	var errs []error
	if !u.demo && setsClock {
		errs = append(errs, errors.New("--now 和 --speed 用于设置虚拟时间，只能与 --demo 一起使用"))
	}
	if u.past && (!u.demo || setsClock) {
		errs = append(errs, errors.New("--past 须与 --demo 一起使用，且不得同时指定 --now 或 --speed"))
	}
	if u.empty && !u.demo {
		errs = append(errs, errors.New("--empty 用于培训，只能与 --demo 一起使用"))
	}
	if u.empty && (u.past || u.accounts) {
		errs = append(errs, errors.New("培训环境不含演示办件和账号，--empty 不得与 --past 或 --accounts 同时使用"))
	}
	if u.accounts && !u.demo {
		errs = append(errs, errors.New("--accounts 须与 --demo 一起使用"))
	}

	if u.speed < 1 || u.speed > 1_000_000 {
		errs = append(errs, errors.New("--speed 须在 1 至 1000000 之间"))
	}
	if _, err := parseStart(u.now); err != nil {
		errs = append(errs, errors.New("--now 的格式应为 2026-09-07 或 2026-09-07T09:00:00+08:00"))
	}
	errs = append(errs, config.CheckListen("--listen", config.NormalizeListen(u.listen)))
	return errors.Join(errs...)
}

// prepareConfig creates the attachments' folder, migrates the database, and returns the settings and parts for app.New.
// With --demo it also calls prepareDemo.
func (u *up) prepareConfig(
	ctx context.Context, engine *embedded.Server, log *slog.Logger,
) (config.Config, app.Parts, error) {
	dir, err := filepath.Abs(u.data)
	if err != nil {
		return config.Config{}, app.Parts{}, err
	}
	if err := os.MkdirAll(filepath.Join(dir, datadir.FilesFolder), 0o700); err != nil {
		return config.Config{}, app.Parts{}, err
	}

	cfg, err := u.loadSettings()
	if err != nil {
		return cfg, app.Parts{}, err
	}
	cfg.TemporalAddress = engine.HostPort()
	cfg.TemporalAccess = config.SharedCredential(engine.Credential())

	parts := app.Parts{
		Server:      true,
		Worker:      true,
		Console:     web.Handler,
		Logger:      log,
		CheckEngine: sync.OnceValue(func() error { return checkEngineFile(ctx, u.data) }),
	}

	if err := store.Migrate(ctx, cfg.DatabaseURL); err != nil {
		return cfg, parts, err
	}

	if u.demo {
		cfg.SMSFile = cmp.Or(cfg.SMSFile, filepath.Join(dir, "sms.jsonl")) // a channel to choose, that reaches nobody
		parts.Demo, err = u.prepareDemo(ctx, cfg.DatabaseURL)
	}
	return cfg, parts, err
}

// announce prints the program's address and any hints in a single write, so that a script reads them together.
func (u *up) announce(ctx context.Context, to io.Writer, a *app.App, took time.Duration) {
	out := &strings.Builder{}
	fmt.Fprintf(out, "共治已启动（%d 毫秒）：http://%s%s\n", took.Milliseconds(), a.Addr, a.Base)
	if a.Metrics != "" {
		fmt.Fprintf(out, "指标：http://%s/metrics\n", a.Metrics)
	}
	if u.demo {
		fmt.Fprintf(out, "日志：%s\n", u.log)
	}
	switch u.use {
	case demo.Fictional:
		u.announceDemo(out, "http://"+a.Addr+a.Base)
	case demo.Training:
		u.announceTraining(ctx, out, a.Store)
	}
	fmt.Fprint(to, out.String()+a.Founding)
}
