package notify

import (
	"cmp"
	"net/mail"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file defines a user's notification preferences. One channel is a webhook, which usually leads to a group chat
// robot in WeCom (企业微信), DingTalk (钉钉) or Feishu (飞书).

// Form is the payload format of a webhook.
type Form string

// The formats of webhooks.
const (
	Plain    Form = "plain"    // our own JSON, signed in a header
	WeCom    Form = "wecom"    // 企业微信
	DingTalk Form = "dingtalk" // 钉钉
	Feishu   Form = "feishu"   // 飞书
)

// PerMinute returns how many messages a minute we send to one robot: 18, or 0 (no limit) for Plain. 钉钉 and 企业微信
// accept 20, and 钉钉 blocks for ten minutes beyond that; two are left for other senders. 飞书 accepts 100, more than
// anybody can read.
func (f Form) PerMinute() int {
	if f == Plain {
		return 0
	}
	return 18
}

// Pause returns the time to leave after a message to a robot. 飞书 accepts 5 a second; one is left for a test message.
func (f Form) Pause() time.Duration {
	if f == Feishu {
		return 250 * time.Millisecond
	}
	return 0
}

// Choice is a user's notification preferences.
type Choice struct {
	Channels []Channel `json:"channels"` // outside of the platform; in-app is always on
	Address  string    `json:"address,omitempty"`
	Phone    string    `json:"phone,omitempty"`
	URL      string    `json:"url,omitempty"`
	Form     Form      `json:"form,omitempty"`
	Secret   string    `json:"secret,omitempty"` // with which the webhook's messages are signed
	Quiet    bool      `json:"quiet"`
	From     string    `json:"from"` // the start of the quiet hours in case time, such as 21:00
	To       string    `json:"to"`   // the end of the quiet hours, such as 08:00
	Digest   bool      `json:"digest"`
	// Follow adds the channels that the district has set for each kind of message. Preferences of earlier
	// releases lack it.
	Follow bool `json:"follow,omitempty"`
	// Workplace is the person's account in the workplace app. An administrator sets it: see WithContact.
	Workplace string `json:"-"`
	// Unknown means that the app has refused the last message to that account.
	Unknown bool `json:"-"`
	// Lost means that the robot's address and secret cannot be decrypted, because the installation's key has changed.
	Lost bool `json:"-"`
}

// DefaultQuietHours returns the default quiet hours, without any external channel.
func DefaultQuietHours() Choice {
	return Choice{Channels: []Channel{}, Quiet: true, From: "21:00", To: "08:00"}
}

// DefaultChoice returns the preferences of a person who has saved none.
func DefaultChoice() Choice {
	c := DefaultQuietHours()
	c.Follow = true
	return c
}

// WithContact fills in the addresses of the user's account. Addresses that the user entered take precedence.
func (c Choice) WithContact(contact record.Contact) Choice {
	c.Address, c.Phone = cmp.Or(c.Address, contact.Mail), cmp.Or(c.Phone, contact.Phone)
	c.Workplace, c.Unknown = contact.Workplace, contact.Unknown
	return c
}

// HasAddress reports whether the person has an address on an external channel.
func (c Choice) HasAddress(ch Channel) bool {
	return map[Channel]string{Workplace: c.Workplace, Mail: c.Address, Webhook: c.URL, SMS: c.Phone}[ch] != ""
}

// Wants reports whether the user has chosen a channel. It is always true for InApp.
func (c Choice) Wants(ch Channel) bool { return ch == InApp || slices.Contains(c.Channels, ch) }

// InDigest reports whether m is kept from the external channels until the next daily digest: it is an early reminder,
// is not about an emergency, and the user has chosen the digest.
func (c Choice) InDigest(m Message) bool { return c.Digest && m.Kind == Early && !m.Emergency }

// EarliestSendTime returns the earliest case time at which a message may be sent, given quiet hours. In-app messages
// are never delayed.
func (c Choice) EarliestSendTime(m Message, ch Channel, now time.Time) time.Time {
	if ch == InApp || c.ignoresQuietHours(m, ch) {
		return now
	}
	end, _ := c.quietUntil(now)
	return end
}

// ignoresQuietHours reports whether m is sent on ch even in quiet hours: it is about an emergency, is of
// the kind ToExternal, or is urgent. An urgent SMS still waits unless the user has chosen SMS, because most
// periods end at midnight.
func (c Choice) ignoresQuietHours(m Message, ch Channel) bool {
	return m.Emergency || m.Kind == ToExternal || (m.Kind.Urgent() && (ch != SMS || c.Wants(SMS)))
}

// quietUntil returns the end of the quiet hours that include a moment. Outside them it returns the moment
// itself and false.
func (c Choice) quietUntil(at time.Time) (end time.Time, quiet bool) {
	if !c.Quiet || c.From == c.To {
		return at, false
	}
	clock := at.In(calendar.Zone).Format("15:04")
	if c.From < c.To {
		quiet = clock >= c.From && clock < c.To
	} else { // over midnight
		quiet = clock >= c.From || clock < c.To
	}
	if !quiet {
		return at, false
	}
	return nextTimeOfDay(at, c.To), true
}

// nextTimeOfDay returns the first moment, from at on, whose local time is hhmm.
func nextTimeOfDay(at time.Time, hhmm string) time.Time {
	t, err := time.Parse("15:04", hhmm)
	if err != nil { // a choice is checked before it is stored
		return at
	}
	local := at.In(calendar.Zone)
	day := time.Date(local.Year(), local.Month(), local.Day(), t.Hour(), t.Minute(), 0, 0, calendar.Zone)
	if day.Before(at) {
		day = day.AddDate(0, 0, 1)
	}
	return day
}

// CodeChoice is the error code for invalid preferences.
const CodeChoice = "notify.choice"

var (
	clockPattern = regexp.MustCompile(`^([01][0-9]|2[0-3]):[0-5][0-9]$`)
	phonePattern = regexp.MustCompile(`^\+?[0-9]{5,15}$`)
)

// Check returns an error for a malformed preference, or a chosen channel without an address. The caller must apply
// WithContact first.
func (c Choice) Check() error {
	for _, ch := range c.Channels {
		if !slices.Contains(ExternalChannels(), ch) {
			return invalidChoice("不支持渠道「%.20s」。", ch)
		}
	}

	if !clockPattern.MatchString(c.From) || !clockPattern.MatchString(c.To) {
		return invalidChoice("免打扰时段有误，格式如 21:00 至 08:00。")
	}

	if c.Address != "" {
		a, err := mail.ParseAddress(c.Address)
		if err != nil || a.Name != "" || a.Address != c.Address ||
			!strings.Contains(a.Address[strings.LastIndexByte(a.Address, '@')+1:], ".") {
			return invalidChoice("邮件地址「%.60s」无效。", c.Address)
		}
	}

	if c.Phone != "" && !phonePattern.MatchString(c.Phone) {
		return invalidChoice("手机号「%.30s」无效：仅限数字，允许以 + 开头。", c.Phone)
	}

	if c.URL != "" {
		u, err := url.Parse(c.URL)
		if err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Host == "" || u.User != nil ||
			u.Fragment != "" {
			return invalidChoice("机器人地址应以 https:// 开头，不带账号。")
		}
	}

	switch c.Form {
	case "", Plain, WeCom, DingTalk, Feishu:
	default:
		return invalidChoice("不支持机器人种类「%.20s」。", c.Form)
	}

	for ch, missing := range map[Channel]bool{
		Mail:    c.Address == "",
		Webhook: c.URL == "" || c.Form == "",
		SMS:     c.Phone == "",
	} {
		if missing && c.Wants(ch) {
			return invalidChoice("已选择%s，但未填写地址。", ch.Title())
		}
	}

	if c.Wants(Workplace) && c.Workplace == "" {
		return invalidChoice("您的账号尚未登记企业微信或钉钉账号，请系统管理员填写。")
	}
	if c.Wants(Webhook) && c.Form == Plain && c.Secret == "" {
		return invalidChoice("通用机器人须有签名密钥。")
	}

	return nil
}

func invalidChoice(format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, CodeChoice, format, args...)
}
