package doctor

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"

	"gongzhi/calendar"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/sso"
	"gongzhi/internal/store/pooler"
	"gongzhi/internal/workplace"
)

// outsideChecks returns the checks of the configured services and folders other than the database and the engine.
func (e *examination) outsideChecks() (checks []Check) {
	config := e.Config
	if e.Server {
		checks = append(checks,
			newURLCheck("附件存储", config.BlobURL, e.settingName("GONGZHI_BLOB_URL"), e.checkFileStore))
	}

	if config.SMTPAddress+e.MailTo != "" {
		checks = append(checks, Check{
			Name:     "邮件",
			Target:   config.SMTPAddress[strings.LastIndex(config.SMTPAddress, "@")+1:],
			Settings: "GONGZHI_SMTP_ADDRESS",
			Run:      e.checkMail,
		})
	}

	if config.SMS.Provider+config.SMS.Account+e.SMSTo != "" {
		checks = append(checks, Check{
			Name:     "短信",
			Target:   config.SMS.Provider,
			Settings: "GONGZHI_SMS_URL",
			Run:      e.checkSMSProvider,
		})
	}

	if e.Server && config.OIDC.Issuer != "" {
		checks = append(checks, Check{
			Name:     "统一身份认证",
			Target:   config.OIDC.Issuer,
			Settings: "GONGZHI_OIDC_ISSUER",
			Run:      e.checkIdentityProvider,
		})
	}

	if e.Server {
		checks = append(checks, e.gatewayChecks()...)
	}

	path := func(name, path, setting string, try func() error) {
		if path != "" {
			checks = append(checks, Check{
				Name:     name,
				Target:   path,
				Settings: setting,
				Run: func(context.Context) Finding {
					if err := try(); err != nil {
						return Explain(err, setting)
					}
					if _, err := os.Stat(path); err != nil {
						return Findingf(OK, "还没有，用到时可以建立")
					}
					return Findingf(OK, "可以写入")
				},
			})
		}
	}

	path("短信目录", config.SMSDir, "GONGZHI_SMS_DIR", func() error {
		return CheckWritableFolder(config.SMSDir, false)
	})
	if config.SMSDir == "" {
		path("短信文件", config.SMSFile, "GONGZHI_SMS_FILE", func() error { return CheckWritableFile(config.SMSFile) })
	}

	path("检查点目录", config.CheckpointDir, "GONGZHI_CHECKPOINT_DIR", func() error {
		return CheckWritableFolder(config.CheckpointDir, true)
	})
	witnesses, _ := config.WitnessList() // a mistake is reported with the settings
	for _, w := range witnesses {
		path("见证目录", w.Folder, "GONGZHI_WITNESSES", func() error { return CheckWritableFolder(w.Folder, true) })
	}

	for _, d := range [][2]string{
		{"GONGZHI_TEMPORAL_DATABASE_URL", config.TemporalDatabaseURL},
		{"GONGZHI_TEMPORAL_VISIBILITY_URL", config.TemporalVisibilityURL},
	} {
		if setting, address := d[0], d[1]; address != "" {
			checks = append(checks, newURLCheck("备份用的引擎数据库", address, setting,
				func(ctx context.Context) Finding { return checkDatabaseForBackup(ctx, address, setting) }))
		}
	}

	if config.WebhookHosts != "" {
		checks = append(checks, Check{
			Name: "群机器人",
			Run: func(context.Context) Finding {
				return Findingf(Skipped, "每个机器人有自己的地址，请在「通知设置」里发测试消息")
			},
		})
	}

	return checks
}

// checkDatabaseForBackup checks that a database is reachable, and not through a transaction pooler, which a
// backup cannot use.
func checkDatabaseForBackup(ctx context.Context, address, setting string) Finding {
	switch p, err := pooler.Probe(ctx, address); {
	case err != nil:
		return Explain(err, setting)
	case p.Shared:
		return Finding{Level: Failed, Text: "备份不能经过事务模式的连接池", Advice: setting + "：要直连 PostgreSQL"}
	}
	return Findingf(OK, "连得上")
}

// checkFileStore writes, reads and deletes a test file in the file store, and looks for a sample of the attachments.
func (e *examination) checkFileStore(ctx context.Context) Finding {
	setting := e.settingName("GONGZHI_BLOB_URL")
	if u, err := url.Parse(e.Config.BlobURL); err == nil && u.Scheme == "file" &&
		(e.Folder != "" || u.Query().Has("create_dir")) {
		if _, err := os.Stat(u.Path); errors.Is(err, fs.ErrNotExist) {
			if f, failed := e.checkAttachmentSample(ctx, nil); failed {
				return f
			}
			return Findingf(Warning, "还没有这个目录，启动时建立。已经有过附件的，请从备份恢复")
		}
	}

	bucket, err := filestore.Open(ctx, e.Config.BlobURL, e.Config.Proxy)
	if err != nil {
		return Explain(err, setting)
	}
	defer bucket.Close()

	ctx, withCause := netfault.Trace(ctx)
	failed := func(step string, err error) Finding {
		err = withCause(err)
		f := Explain(err, setting)
		f.Text = step + "：" + f.Text
		if netfault.Of(err) == netfault.DNS {
			f.Advice += "；桶名被加在主机名前面的，加 use_path_style=true"
		}
		return f
	}

	key := "trial-" + rand.Text()
	if err := filestore.Write(ctx, bucket, key, []byte(key)); err != nil {
		return failed("写不进去", err)
	}

	content, unread := bucket.ReadAll(ctx, key)
	undeleted := bucket.Delete(ctx, key)
	switch {
	case unread != nil:
		return failed("写得进去，读不出来", unread)
	case string(content) != key:
		return Finding{
			Level:  Failed,
			Text:   "读出来的和写进去的不一样",
			Advice: setting + "：endpoint 是不是对象存储的接口",
		}
	case undeleted != nil:
		return failed("删不掉试写的 "+key, undeleted)
	}

	if f, failed := e.checkAttachmentSample(ctx, bucket); failed {
		return f
	}
	return Findingf(OK, "写入、读出、删除都可以")
}

// checkMail connects and signs in to the mail server, and sends a test mail if MailTo is set.
func (e *examination) checkMail(ctx context.Context) Finding {
	c := e.Config
	if c.SMTPAddress == "" {
		return Findingf(Failed, "没有设置 GONGZHI_SMTP_ADDRESS，发不了测试邮件")
	}

	settings := c.MailConfig(nil)
	settings.Limit = e.Limit
	m, err := channel.NewMail(settings, time.Now)
	if err != nil {
		return Finding{
			Level:  Failed,
			Text:   err.Error(),
			Advice: "GONGZHI_SMTP_ADDRESS、GONGZHI_SMTP_FROM、GONGZHI_SMTP_TLS",
		}
	}

	if e.MailTo == "" {
		err = m.Try(ctx)
	} else {
		err = m.Send(ctx, []notify.Parcel{{
			ID:     "doctor-" + rand.Text(),
			Choice: notify.Choice{Address: e.MailTo},
			Letter: notify.Letter{
				Subject: "共治：测试邮件",
				Text:    "这是运维人员发的测试邮件。收到了，就说明邮件的设置是对的。",
			},
		}})[0]
	}

	if failure, ok := errors.AsType[*channel.MailError](err); ok {
		return Finding{Level: Failed, Text: failure.Reason, Advice: failure.Advice, Err: failure.Err}
	} else if err != nil {
		return Finding{
			Level:  Failed,
			Text:   "测试邮件没有发出：" + err.Error(),
			Advice: "--mail-to 的地址；GONGZHI_SMTP_FROM 是不是这个账号可以用的发件人；对方要求登录的，GONGZHI_SMTP_USER",
			Err:    channel.ServerReply(err),
		}
	}

	f := Findingf(OK, "已加密")
	if c.SMTPTLS == "none" {
		f.Text = "没有加密"
	}
	if c.SMTPUser != "" {
		f.Text += "，已登录"
	}
	if c.SMTPUser != "" && c.SMTPTLS == "none" {
		f.Level, f.Advice = Warning, "GONGZHI_SMTP_TLS：口令可能以明文经过网络"
	}
	if e.MailTo != "" {
		f.Text += "，邮件服务器收下了给 " + e.MailTo + " 的测试邮件"
	}

	return f
}

func (e *examination) checkIdentityProvider(ctx context.Context) Finding {
	p, err := sso.New(e.Config.OIDC, e.Config.Proxy)
	if err != nil {
		return Findingf(Failed, "%v", err)
	}

	var other *oidc.IssuerMismatchError
	switch err := p.Try(ctx); {
	case err == nil:
		return Findingf(OK, "取得了对方的配置和公钥，应用编号和密钥没有被拒绝")
	case errors.As(err, &other):
		return Finding{
			Level:  Failed,
			Text:   fmt.Sprintf("对方的 issuer 是 %.200q", other.Discovered),
			Advice: "GONGZHI_OIDC_ISSUER：要一字不差",
		}
	case errors.Is(err, sso.ErrClient):
		return Finding{
			Level:  Failed,
			Text:   "对方不认应用编号或者密钥",
			Advice: "GONGZHI_OIDC_CLIENT_ID、GONGZHI_OIDC_CLIENT_SECRET",
		}
	case netfault.Of(err) == "":
		return Finding{
			Level:  Failed,
			Text:   "对方的回答不是可用的 OpenID Connect 服务",
			Advice: "GONGZHI_OIDC_ISSUER：后面加上 /.well-known/openid-configuration 应当打得开",
			Err:    err,
		}
	default:
		return Explain(err, "GONGZHI_OIDC_ISSUER")
	}
}

// checkSMSProvider checks that the SMS provider is reachable, and sends three test messages if SMSTo is set. Only a
// message shows whether key, signature and templates are right, and it costs money.
func (e *examination) checkSMSProvider(ctx context.Context) Finding {
	settings := e.Config.SMS
	if settings.Provider == "" && settings.Account == "" {
		return Findingf(Failed, "没有设置 GONGZHI_SMS_PROVIDER，发不了测试短信")
	}

	settings.Timeout = e.Limit
	allowed, err := e.Config.AllowedHosts()
	if err != nil {
		return Findingf(Failed, "%v", err)
	}

	s, err := channel.NewCloudSMS(settings, allowed, time.Now)
	if err != nil {
		return Findingf(Failed, "%v", err)
	}
	if err := s.Try(ctx); err != nil {
		return Finding{Level: Failed, Text: err.Error(), Advice: "GONGZHI_SMS_URL；这台机器能不能访问 " + s.Address()}
	}
	if e.SMSTo == "" {
		return Findingf(OK, "连得上。密钥、签名和模板对不对，要加上 --sms-to 手机号 试发才知道")
	}

	trial := "doctor-" + rand.Text()
	kinds := []notify.Kind{notify.Trial, notify.Received, notify.Progress}
	count := "三"
	if settings.Vote != "" {
		kinds = append(kinds, notify.RemindVoter)
		count = "四"
	}

	for _, kind := range kinds {
		p := notify.Parcel{
			ID:     trial,
			Kind:   kind,
			Case:   "CS-BS-2026-000",
			Result: "已办结",
			Choice: notify.Choice{Phone: e.SMSTo},
		}
		if kind == notify.RemindVoter {
			p.Reminder = &notify.VoterReminder{Organiser: "示例社区", Title: "测试", LastDay: calendar.DateOf(time.Now())}
		}
		if err := s.Send(ctx, []notify.Parcel{p})[0]; err != nil {
			return Findingf(Failed, "“%s”没有发出：%v", p.Brief().Text(), err)
		}
	}

	if code := s.AwaitFailure(ctx, e.SMSTo, trial, len(kinds)); code != "" {
		return Finding{
			Level:  Failed,
			Text:   "对方收下了测试短信，运营商没有送出（" + code + "）",
			Advice: "签名的实名制报备是否已经完成；别的原因请按代码向服务商查询",
		}
	}

	return Findingf(OK, "对方收下了%s条测试短信，每种一条。收下不等于送到，请在手机上看一看", count)
}

// workplaceChecks returns the check of the app in 企业微信 or 钉钉. checkSettings reports wrong settings.
func (e *examination) workplaceChecks() []Check {
	c := e.Config.Workplace
	app, err := workplace.New(c, e.Config.Proxy, nil, time.Now)
	if err != nil {
		return nil
	}
	return []Check{{
		Name:     app.Vendor().Title(),
		Target:   c.Address(),
		Settings: "GONGZHI_WORKPLACE_API_URL",
		Run: func(ctx context.Context) Finding {
			return e.checkWorkplace(ctx, app)
		},
	}}
}

// checkWorkplace tests the workplace app with free calls: it reads the top department and tries to sign in
// with an invalid code.
func (e *examination) checkWorkplace(ctx context.Context, app workplace.App) Finding {
	failed := func(step string, err error) Finding {
		f := Finding{Level: Failed, Text: step + err.Error()}
		if failure, ok := errors.AsType[*workplace.Error](err); ok {
			f.Text, f.Advice = step+failure.Reason, strings.TrimSpace(failure.Advice)
		}
		return f
	}

	roots, err := app.Roots(ctx)
	if err != nil {
		return failed("", err)
	}
	if agent, ok := app.(workplace.AgentChecker); ok {
		if err := agent.CheckAgent(ctx); err != nil {
			return failed("", err)
		}
	}

	if len(roots) == 0 {
		return Finding{Level: Warning, Text: "密钥是对的，但应用看不到任何部门", Advice: "应用的可见范围"}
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
	return Findingf(OK, "%s", text)
}
