package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/app/doctor"
	"gongzhi/internal/notify"
	"gongzhi/internal/workplace"
)

// linkWorkplace connects to the app in 企业微信 or 钉钉, if there is one, and adds it to the channels that are set up.
func (c *services) linkWorkplace() (err error) {
	if !c.cfg.Workplace.On() {
		return nil
	}
	c.notifying.Channels = slices.DeleteFunc(notify.Outside(), func(ch notify.Channel) bool {
		return ch != notify.Workplace && !slices.Contains(c.notifying.Channels, ch)
	})
	c.workplace, err = workplace.Open(c.cfg.Workplace, c.store, strings.TrimSuffix(c.cfg.PublicURL, "/"), time.Now, c.log)
	return err
}

func (c Config) checkWorkplace() error {
	err := c.Workplace.Check()
	if c.Workplace.On() && c.PublicURL == "" {
		err = errors.Join(err, errors.New("设置了 GONGZHI_WORKPLACE 就要设置 GONGZHI_PUBLIC_URL：消息和待办都要带链接"))
	}
	return err
}

// workplaceChecks are the doctor's checks of the app. Wrong settings are reported with the others.
func (e *examination) workplaceChecks() []doctor.Check {
	c := e.Config.Workplace
	app, err := workplace.New(c, nil, time.Now)
	if err != nil {
		return nil
	}
	return []doctor.Check{{Name: app.Vendor().Title(), Target: c.Address(), Settings: "GONGZHI_WORKPLACE_API_URL", Run: func(ctx context.Context) doctor.Finding {
		return e.workplace(ctx, app)
	}}}
}

// workplace gets a token, reads the top of the directory, and presents a code that cannot be valid. None of these calls is charged.
func (e *examination) workplace(ctx context.Context, app workplace.App) doctor.Finding {
	failed := func(step string, err error) doctor.Finding {
		f := doctor.Finding{Level: doctor.Failed, Text: step + err.Error()}
		if failure := (*workplace.Error)(nil); errors.As(err, &failure) {
			f.Text, f.Advice = step+failure.Reason, strings.TrimSpace(failure.Advice)
		}
		return f
	}
	roots, err := app.Roots(ctx)
	if err != nil {
		return failed("", err)
	}
	if len(roots) == 0 {
		return doctor.Finding{Level: doctor.Warning, Text: "密钥是对的，但应用看不到任何部门", Advice: "应用的可见范围"}
	}
	if _, _, err := app.Read(ctx, roots[0]); err != nil {
		return failed("读不了通讯录：", err)
	}
	if _, err := app.Identify(ctx, "doctor"); err != nil && workplace.ClassOf(err) != workplace.BadCode {
		f := failed("登录用的接口不对：", err)
		f.Advice = "GONGZHI_WORKPLACE_USER_PATH"
		return f
	}
	text := "密钥是对的，读得到通讯录，登录用的接口有回答；没有发消息"
	if quota := e.Config.Workplace.Quota(); quota > 0 {
		text += fmt.Sprintf("。每月的调用量按 %d 次提醒", quota)
	}
	return doctor.Say(doctor.OK, "%s", text)
}
