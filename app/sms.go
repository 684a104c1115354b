package app

import (
	"context"
	"crypto/rand"
	"time"

	"gongzhi/app/doctor"
	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
)

// fileSMS returns the channel that writes text messages for a local gateway, or nil.
func (c Config) fileSMS() notify.Sender {
	switch {
	case c.SMSDir != "":
		return channel.NewSpoolSMS(c.SMSDir, time.Now)
	case c.SMSFile != "":
		return channel.NewFileSMS(c.SMSFile, time.Now)
	}
	return nil
}

// sms returns the channel of reminders and of messages to residents, or nil: the provider if there is one, or else the local gateway.
func (c Config) sms() (notify.Sender, error) {
	if c.SMS.Provider == "" && c.SMS.Account == "" {
		return c.fileSMS(), nil
	}
	cloud, err := channel.NewCloudSMS(c.SMS, c.WebhookHosts, time.Now)
	if err != nil {
		return nil, err
	}
	return cloud, nil
}

// smsProvider checks the account at the SMS provider. Only a message shows whether key, sign and templates are right, and it costs money.
func (e *examination) smsProvider(ctx context.Context) doctor.Finding {
	config := e.Config.SMS
	if config.Provider == "" && config.Account == "" {
		return doctor.Say(doctor.Failed, "没有设置 GONGZHI_SMS_PROVIDER，发不了测试短信")
	}
	config.Timeout = e.Limit
	s, err := channel.NewCloudSMS(config, e.Config.WebhookHosts, time.Now)
	if err != nil {
		return doctor.Say(doctor.Failed, "%v", err)
	}
	if err := s.Try(ctx); err != nil {
		return doctor.Finding{Level: doctor.Failed, Text: err.Error(), Advice: "GONGZHI_SMS_URL；这台机器能不能访问 " + s.Address()}
	}
	if e.SMSTo == "" {
		return doctor.Say(doctor.OK, "连得上。密钥、签名和模板对不对，要加上 --sms-to 手机号 试发才知道")
	}
	for _, kind := range []notify.Kind{notify.Trial, notify.Received, notify.Progress} {
		p := notify.Parcel{ID: "doctor-" + rand.Text(), Kind: kind, Case: "CS-BS-2026-000", Result: "已办结", Choice: notify.Choice{Phone: e.SMSTo}}
		if err := s.Send(ctx, []notify.Parcel{p})[0]; err != nil {
			return doctor.Say(doctor.Failed, "“%s”没有发出：%v", p.Brief().Text(), err)
		}
	}
	return doctor.Say(doctor.OK, "对方收下了三条测试短信，每种一条，请在手机上看一看")
}
