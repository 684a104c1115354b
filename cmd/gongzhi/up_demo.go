package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/app"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/server/auth"
)

// parseStart parses the flag --now: an RFC 3339 time, or a date, which means 9:00 on that day.
func parseStart(text string) (time.Time, error) {
	if day, err := calendar.ParseDate(text); err == nil {
		return day.Start().Add(9 * time.Hour), nil
	}
	return time.Parse(time.RFC3339, text)
}

// prepareDemo marks the database as a demonstration or, with --empty, as a training district; a database keeps its
// first mark. It stores the mark in u.use, sets u.playing if past cases are to be created (--past), and returns the
// matching app.Demo settings.
func (u *up) prepareDemo(ctx context.Context, databaseURL string) (_ *app.Demo, err error) {
	at, err := parseStart(u.now)
	if err != nil {
		return nil, err
	}

	s, err := stores.Open(ctx, store.Options{URL: databaseURL})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()

	wanted := demo.Fictional
	if u.empty {
		wanted = demo.Training
	}
	u.use, err = demo.Claim(ctx, s, wanted)
	if err != nil {
		return nil, err
	}
	if u.use == demo.Training {
		return &app.Demo{Now: at, Speed: u.speed}, nil
	}

	u.playing.Store(u.past)
	seed := func(ctx context.Context, s *stores.Store) error { return demo.Seed(ctx, s, auth.HashPublished) }
	return &app.Demo{
		Now:      at,
		Speed:    u.speed,
		Password: demo.Password,
		Busy:     u.playing.Load,
		Seed:     seed,
	}, nil
}

// playPast creates the demonstration's past cases through the running API, and then calls announce, so that the
// address is printed last.
func (u *up) playPast(ctx context.Context, out io.Writer, system *app.App, announce func()) {
	addr := system.Addr
	if host, port, _ := net.SplitHostPort(addr); net.ParseIP(host).IsUnspecified() {
		addr = net.JoinHostPort("127.0.0.1", port)
	}
	began := time.Now()
	err := demo.Past(ctx, "http://"+addr+system.Base, system.Store.Reader(), out)
	u.playing.Store(false)

	switch {
	case ctx.Err() != nil:
		return
	case err != nil:
		fmt.Fprintf(out, "前几个月的办件不全：%v\n演示照常可用；要完整的，换一个数据目录。\n", err)
	default:
		fmt.Fprintf(out, "演示已就绪（%d 秒）\n", int(time.Since(began).Seconds()))
	}

	announce()
}

// announceDemo tells a visitor, who may read no Chinese, where to go. With --accounts it lists the accounts.
func (u *up) announceDemo(out io.Writer, address string) {
	if u.empty {
		fmt.Fprintln(out, "这个目录里已经是演示的星梧区，--empty 不起作用；培训请换一个目录。")
	}
	fmt.Fprintf(out, "演示：虚构的星梧区，打开网址即可免密进入。调用接口时，所有账号的密码都是 %s\n", demo.Password)
	if u.accounts {
		for _, p := range demo.People() {
			fmt.Fprintf(out, "  %-14s %s %s\n", p.Login, p.Name, p.Posts[0].Role.Title())
		}
	}

	fmt.Fprintf(out, "The demo is ready. Open %[1]s for the console, or %[1]s/api/docs for the API.\n", address)
}

// announceTraining prints a training district's notice and current time.
func (u *up) announceTraining(ctx context.Context, out io.Writer, s *stores.Store) {
	fmt.Fprintln(out, "培训：时间可以在页面顶上快进。这里办的事不算数，这个目录以后不能改作正式使用。")
	if now, err := app.CaseTime(ctx, s); err == nil {
		fmt.Fprintf(out, "培训的时间是 %s（--now 只在第一次启动时起作用）\n",
			now.In(calendar.Zone).Format("2006-01-02 15:04"))
	}
}
