package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
)

// demoCommand returns the command demo, whose subcommands act on a running demonstration through its API.
func demoCommand() *cobra.Command {
	var base string // set when the flags are parsed, so the subcommands get its address
	command := &cobra.Command{
		Use:   "demo",
		Short: "在运行中的演示环境执行演示场景",
		PersistentPreRunE: func(command *cobra.Command, _ []string) error {
			if command.HasSubCommands() { // it only prints its help
				return nil
			}
			return requireDemoAccounts(command.Context(), base)
		},
	}
	command.PersistentFlags().StringVar(&base, "url", "http://127.0.0.1:8080", "运行中的 gongzhi up --demo 的地址")

	command.AddCommand(
		storyCommand(&base, demo.Admission, "admission",
			"社区工作准入：从申请到退出，以及因负面清单不予准入的示例"),
		storyCommand(&base, demo.Stuck, "stuck",
			"运行监控：模拟各类卡点各一件，列出清单并逐件处置（约 1 至 2 分钟）"),
		storyCommand(&base, demo.Election, "election",
			"两委换届：槐荫社区选出党组织，三个社区选出居民委员会，分别演示一次选满、另行选举和因差一人而另定选举日"),
		storyCommand(
			&base,
			demo.Purchase,
			"procurement",
			"政府购买服务：三个社区的居家养老，质疑期间暂停签约，分两期验收（演示须从 2026-08-03 开始：up --demo --now "+
				demo.PurchaseFrom+"）",
		),
		storyCommand(&base, demo.Report, "report",
			"我要报事：路灯不亮，从居民手机上报到回访；再由系统管理员自行设计、发布一个事项"),
		storyCommand(&base, demo.Library, "library",
			"事项模板：协商议事、述职评议、惠民资金等十个模板，各办理一件"),
		consentCommand(&base),
		jumpCommand(&base),
	)
	return command
}

// story plays some cases on the demonstration at base, and prints what happens.
type story func(ctx context.Context, base string, out io.Writer) error

// storyCommand returns a command that plays a story.
func storyCommand(base *string, play story, name, short string) *cobra.Command {
	return &cobra.Command{
		Use:   name,
		Short: short,
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			return play(command.Context(), *base, command.OutOrStdout())
		},
	}
}

// consentCommand returns the command that plays the votes, or with --open only begins one.
func consentCommand(base *string) *cobra.Command {
	var open bool
	play := func(ctx context.Context, base string, out io.Writer) error {
		if !open {
			return demo.Consent(ctx, base, out)
		}

		number, codes, err := demo.OpenVote(ctx, base, out)
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "表决 %s 已开始。用手机打开 %s/v，输入投票码即可投票，例如：%s、%s、%s\n",
			number, base, codes[0], codes[1], codes[2])
		return nil
	}

	command := storyCommand(base, play, "consent",
		"改造事项表决：听雨花园一次通过、一次差一人未通过，槐荫社区恰好四分之三")
	command.Flags().BoolVar(&open, "open", false, "仅演示至槐荫社区表决开始，并输出部分投票码供体验投票")
	return command
}

// jumpCommand returns the command that moves the demonstration's clock forward.
func jumpCommand(base *string) *cobra.Command {
	var to string
	play := func(ctx context.Context, base string, out io.Writer) error {
		operator, err := demo.SignIn(ctx, base, "ops.bai", demo.Password)
		if err != nil {
			return err
		}

		var clock struct{ Now time.Time }
		if err := operator.Do(ctx, "POST", "/clock/jump", map[string]string{"to": to}, &clock); err != nil {
			return err
		}
		fmt.Fprintln(out, "演示时间："+clock.Now.In(calendar.Zone).Format("2006-01-02 15:04"))
		return nil
	}

	command := storyCommand(base, play, "jump", "将演示时间快进到下一个期限")
	command.Flags().StringVar(&to, "to", "next", "next，或 2026-09-28T15:00:00+08:00")
	return command
}

// requireDemoAccounts refuses a server without the demonstration's accounts, before sign-ins to them fail and
// lock the address out.
func requireDemoAccounts(ctx context.Context, base string) error {
	err := apiclient.New(base).Get(ctx, "/demo/accounts", nil)
	if problem, ok := errors.AsType[*apiclient.Problem](err); ok && problem.Status == http.StatusNotFound {
		return fmt.Errorf("%s 不是星梧区演示环境，缺少命令所需的账号。培训环境请在页面顶部快进时间", base)
	}
	return err
}
