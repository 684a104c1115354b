package app

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"

	"gongzhi/app/doctor"
	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/sso"
	"gongzhi/store/pooler"
)

// outsideChecks are those of everything beside database and engine. What is optional and not set has none.
func (e *examination) outsideChecks() (checks []doctor.Check) {
	c := e.Config
	if e.Server {
		checks = append(checks, atAddress("附件存储", c.BlobURL, e.named("GONGZHI_BLOB_URL"), e.files))
	}
	if c.SMTPAddress+e.MailTo != "" {
		checks = append(checks, doctor.Check{Name: "邮件", Target: c.SMTPAddress[strings.LastIndex(c.SMTPAddress, "@")+1:], Settings: "GONGZHI_SMTP_ADDRESS", Run: e.mail})
	}
	if c.SMS.Provider+c.SMS.Account+e.SMSTo != "" {
		checks = append(checks, doctor.Check{Name: "短信", Target: c.SMS.Provider, Settings: "GONGZHI_SMS_URL", Run: e.smsProvider})
	}
	if e.Server && c.OIDC.Issuer != "" {
		checks = append(checks, doctor.Check{Name: "统一身份认证", Target: c.OIDC.Issuer, Settings: "GONGZHI_OIDC_ISSUER", Run: e.identityProvider})
	}
	if e.Server {
		checks = append(checks, e.gatewayChecks()...)
	}
	path := func(name, path, setting string, try func() error) {
		if path != "" {
			checks = append(checks, doctor.Check{Name: name, Target: path, Settings: setting, Run: func(context.Context) doctor.Finding {
				if err := try(); err != nil {
					return doctor.Explain(err, setting)
				}
				return doctor.Say(doctor.OK, "可以写入")
			}})
		}
	}
	path("短信目录", c.SMSDir, "GONGZHI_SMS_DIR", func() error { return doctor.WritableFolder(c.SMSDir, false) })
	if c.SMSDir == "" {
		path("短信文件", c.SMSFile, "GONGZHI_SMS_FILE", func() error { return doctor.WritableFile(c.SMSFile) })
	}
	path("检查点目录", c.CheckpointDir, "GONGZHI_CHECKPOINT_DIR", func() error { return doctor.WritableFolder(c.CheckpointDir, true) })
	path("备份目录", c.Backup.Dir, "GONGZHI_BACKUP_DIR", func() error {
		return errors.Join(c.checkBackupPlace(c.Backup.Dir), doctor.WritableFolder(c.Backup.Dir, true))
	})
	for witness := range strings.SplitSeq(c.Witnesses, ",") {
		if dir := strings.TrimSpace(witness); filepath.IsAbs(dir) {
			path("见证目录", dir, "GONGZHI_WITNESSES", func() error { return doctor.WritableFolder(dir, true) })
		}
	}
	for _, d := range [][2]string{{"GONGZHI_TEMPORAL_DATABASE_URL", c.TemporalDatabaseURL}, {"GONGZHI_TEMPORAL_VISIBILITY_URL", c.TemporalVisibilityURL}} {
		if setting, address := d[0], d[1]; address != "" {
			checks = append(checks, atAddress("备份用的引擎数据库", address, setting, func(ctx context.Context) doctor.Finding { return tryForBackup(ctx, address, setting) }))
		}
	}
	if c.WebhookHosts != "" {
		checks = append(checks, doctor.Check{Name: "群机器人", Run: func(context.Context) doctor.Finding {
			return doctor.Say(doctor.Skipped, "每个机器人有自己的地址，请在「通知设置」里发测试消息")
		}})
	}
	return checks
}

func tryForBackup(ctx context.Context, address, setting string) doctor.Finding {
	switch p, err := pooler.Probe(ctx, address); {
	case err != nil:
		return doctor.Explain(err, setting)
	case p.Shared:
		return doctor.Finding{Level: doctor.Failed, Text: "备份不能经过事务模式的连接池", Advice: setting + "：要直连 PostgreSQL"}
	}
	return doctor.Say(doctor.OK, "连得上")
}

func (e *examination) files(ctx context.Context) doctor.Finding {
	setting := e.named("GONGZHI_BLOB_URL")
	if u, err := url.Parse(e.Config.BlobURL); err == nil && u.Scheme == "file" && (e.Folder != "" || u.Query().Has("create_dir")) {
		if _, err := os.Stat(u.Path); errors.Is(err, fs.ErrNotExist) {
			if f, failed := e.lostAttachments(ctx, nil); failed {
				return f
			}
			return doctor.Say(doctor.Warning, "还没有这个目录，启动时建立。已经有过附件的，请从备份恢复")
		}
	}
	bucket, err := openBucket(ctx, e.Config.BlobURL)
	if err != nil {
		return doctor.Explain(err, setting)
	}
	defer bucket.Close()
	ctx, withCause := netfault.Trace(ctx)
	failed := func(step string, err error) doctor.Finding {
		err = withCause(err)
		f := doctor.Explain(err, setting)
		f.Text = step + "：" + f.Text
		if netfault.Of(err) == netfault.DNS {
			f.Advice += "；桶名被加在主机名前面的，加 use_path_style=true"
		}
		return f
	}
	key := "trial-" + rand.Text()
	if err := (blobs{bucket}).Put(ctx, key, []byte(key), "text/plain"); err != nil {
		return failed("写不进去", err)
	}
	content, unread := bucket.ReadAll(ctx, key)
	undeleted := bucket.Delete(ctx, key)
	switch {
	case unread != nil:
		return failed("写得进去，读不出来", unread)
	case string(content) != key:
		return doctor.Finding{Level: doctor.Failed, Text: "读出来的和写进去的不一样", Advice: setting + "：endpoint 是不是对象存储的接口"}
	case undeleted != nil:
		return failed("删不掉试写的 "+key, undeleted)
	}
	if f, failed := e.lostAttachments(ctx, bucket); failed {
		return f
	}
	return doctor.Say(doctor.OK, "写入、读出、删除都可以")
}

func (e *examination) mail(ctx context.Context) doctor.Finding {
	c := e.Config
	if c.SMTPAddress == "" {
		return doctor.Say(doctor.Failed, "没有设置 GONGZHI_SMTP_ADDRESS，发不了测试邮件")
	}
	config := c.mailConfig(nil)
	config.Limit = e.Limit
	m, err := channel.NewMail(config, time.Now)
	if err != nil {
		return doctor.Finding{Level: doctor.Failed, Text: err.Error(), Advice: "GONGZHI_SMTP_ADDRESS、GONGZHI_SMTP_FROM、GONGZHI_SMTP_TLS"}
	}
	if e.MailTo == "" {
		err = m.Try(ctx)
	} else {
		err = m.Send(ctx, []notify.Parcel{{ID: "doctor-" + rand.Text(), Choice: notify.Choice{Address: e.MailTo},
			Letter: notify.Letter{Subject: "共治：测试邮件", Text: "这是运维人员发的测试邮件。收到了，就说明邮件的设置是对的。"}}})[0]
	}
	if failure := (*channel.MailError)(nil); errors.As(err, &failure) {
		return doctor.Finding{Level: doctor.Failed, Text: failure.Reason, Advice: failure.Advice, Err: failure.Err}
	} else if err != nil {
		return doctor.Finding{Level: doctor.Failed, Text: "测试邮件没有发出：" + err.Error(),
			Advice: "--mail-to 的地址；GONGZHI_SMTP_FROM 是不是这个账号可以用的发件人；对方要求登录的，GONGZHI_SMTP_USER"}
	}
	f := doctor.Say(doctor.OK, "已加密")
	if c.SMTPTLS == "none" {
		f.Text = "没有加密"
	}
	if c.SMTPUser != "" {
		f.Text += "，已登录"
	}
	if c.SMTPUser != "" && c.SMTPTLS == "none" {
		f.Level, f.Advice = doctor.Warning, "GONGZHI_SMTP_TLS：口令可能以明文经过网络"
	}
	if e.MailTo != "" {
		f.Text += "，邮件服务器收下了给 " + e.MailTo + " 的测试邮件"
	}
	return f
}

func (e *examination) identityProvider(ctx context.Context) doctor.Finding {
	p, err := sso.New(e.Config.OIDC)
	if err != nil {
		return doctor.Say(doctor.Failed, "%v", err)
	}
	var other *oidc.IssuerMismatchError
	switch err := p.Try(ctx); {
	case err == nil:
		return doctor.Say(doctor.OK, "取得了对方的配置和公钥，应用编号和密钥没有被拒绝")
	case errors.As(err, &other):
		return doctor.Finding{Level: doctor.Failed, Text: fmt.Sprintf("对方的 issuer 是 %.200q", other.Discovered), Advice: "GONGZHI_OIDC_ISSUER：要一字不差"}
	case errors.Is(err, sso.ErrClient):
		return doctor.Finding{Level: doctor.Failed, Text: "对方不认应用编号或者密钥", Advice: "GONGZHI_OIDC_CLIENT_ID、GONGZHI_OIDC_CLIENT_SECRET"}
	case netfault.Of(err) == "":
		return doctor.Finding{Level: doctor.Failed, Text: "对方的回答不是可用的 OpenID Connect 服务",
			Advice: "GONGZHI_OIDC_ISSUER：后面加上 /.well-known/openid-configuration 应当打得开", Err: err}
	default:
		return doctor.Explain(err, "GONGZHI_OIDC_ISSUER")
	}
}
