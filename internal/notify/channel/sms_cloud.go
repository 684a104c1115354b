package channel

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/record"
)

// CloudSMSConfig is an account at an SMS provider, either Alibaba Cloud (阿里云, "aliyun") or China Mobile
// (移动云MAS, "mas").
type CloudSMSConfig struct {
	Provider string // aliyun or mas; empty: none
	URL      string // aliyun: the endpoint, which has a default; mas: the whole address to submit to
	Account  string // the AccessKey ID for aliyun, the apId for mas
	Secret   string
	Sign     string // the approved sender signature (短信签名): its name for aliyun, its code for mas
	Company  string // mas: ecName
	// The codes of the approved templates at 阿里云.
	Reminder, Received, Result string
	// Vote is the code of the template that reminds voters. It is optional: see RemindsVoters.
	Vote string
	// Fingerprint is the SHA-256 of the provider's certificate. If it is set, that certificate alone is trusted,
	// whatever its issuer and name.
	Fingerprint string

	Timeout time.Duration // the time limit of one request; 0: smsTimeout
}

// RemindsVoters reports whether the provider, if there is one, can send notify.VoteBrief. 阿里云 needs its template.
func (c CloudSMSConfig) RemindsVoters() bool { return c.Provider != "aliyun" || c.Vote != "" }

const smsTimeout = 15 * time.Second

// provider is the protocol of one SMS provider.
type provider interface {
	newRequest(ctx context.Context, mobile string, p notify.Parcel) (*http.Request, error)
	// parseResponse returns the code in the body of a response: "" if it has none, and accepted if the
	// message was taken.
	parseResponse(body []byte) (code string, accepted bool)
}

// refusalScope says which messages a provider's refusal applies to.
type refusalScope int

const (
	thisText   refusalScope = iota // every message with the same template, or not known
	thisNumber                     // one recipient
	everything                     // the account: the rest of the batch is not tried
	thisMoment                     // it was not sent, and may be tried again
)

// refusal explains a provider's code.
type refusal struct {
	scope refusalScope
	why   string
}

// CloudSMS sends text messages through a provider. No provider recognises a repeated request, so a message is tried
// again only if it is certain that it was not accepted.
type CloudSMS struct {
	title    string
	address  string
	provider provider
	refusals map[string]refusal
	client   *http.Client
}

// NewCloudSMS validates c and returns its SMS channel. A provider at a private address must have its network listed in
// allowed (GONGZHI_WEBHOOK_HOSTS); a public one needs no entry. now returns the real time, for signatures.
func NewCloudSMS(c CloudSMSConfig, allowed Allowed, now func() time.Time) (*CloudSMS, error) {
	s := &CloudSMS{}
	required := [][2]string{{"ACCOUNT", c.Account}, {"SECRET", c.Secret}, {"SIGN", c.Sign}}
	switch c.Provider {
	case "aliyun":
		c.URL = cmp.Or(c.URL, aliyunURL)
		s.title = "阿里云"
		s.provider = aliyun{c, now}
		s.refusals = aliyunRefusals
		required = append(required, [][2]string{
			{"TEMPLATE_REMINDER", c.Reminder},
			{"TEMPLATE_RECEIVED", c.Received},
			{"TEMPLATE_RESULT", c.Result},
		}...)
	case "mas":
		s.title = "移动云MAS"
		s.provider = mas{c}
		s.refusals = masRefusals
		required = append(required, [][2]string{{"URL", c.URL}, {"COMPANY", c.Company}}...)
	default:
		return nil, errors.New("GONGZHI_SMS_PROVIDER 只能是 aliyun 或 mas")
	}

	var missing []string
	for _, r := range required {
		if r[1] == "" {
			missing = append(missing, "GONGZHI_SMS_"+r[0])
		}
	}

	if len(missing) > 0 {
		return nil, fmt.Errorf("使用%s发送短信，还须设置 %s", s.title, strings.Join(missing, "、"))
	}

	u, err := url.Parse(c.URL)
	switch {
	case err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.Hostname() == "" || u.User != nil ||
		u.RawQuery+u.Fragment != "":
		return nil, errors.New("GONGZHI_SMS_URL 应以 https:// 开头，不带账号和参数")
	case c.Provider == "mas" && strings.Trim(u.Path, "/") == "":
		return nil, errors.New("GONGZHI_SMS_URL 须为完整的接口地址，以 /sms/submit 或 /sms/norsubmit 结尾")
	}

	pinned, err := pinCertificate(c.Fingerprint)
	if err != nil {
		return nil, err
	}
	s.address, s.client = c.URL, allowed.Client()

	s.client.Timeout = cmp.Or(c.Timeout, smsTimeout)
	if t, ok := s.client.Transport.(*http.Transport); ok {
		// On a reused connection that the provider has just closed, nobody could tell whether a request had arrived.
		t.ResponseHeaderTimeout, t.DisableKeepAlives = s.client.Timeout, true
		t.TLSClientConfig = pinned
	}

	return s, nil
}

// Address returns where requests go.
func (s *CloudSMS) Address() string { return s.address }

// Try checks that the provider answers at all. It sends no message and no credentials.
func (s *CloudSMS) Try(ctx context.Context) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodHead, s.address, nil)
	if err != nil {
		return err
	}
	answer, err := s.client.Do(r)
	if err != nil {
		return s.connectionError(err)
	}
	return answer.Body.Close()
}

// Station implements notify.Sender: all parcels have the same destination key and form one group, as
// there is one account.
func (*CloudSMS) Station(notify.Parcel) string { return "cloud" }

// Send sends each parcel as an SMS in a request of its own, and returns one error for each. It postpones the remaining
// parcels if ctx has no time left for a whole request. After a failure of the connection or the account, it postpones
// or fails them without trying.
func (s *CloudSMS) Send(ctx context.Context, parcels []notify.Parcel) []error {
	errs := make([]error, len(parcels))
	var rest error
	for i, p := range parcels {
		deadline, limited := ctx.Deadline()
		//gongzhi:wallclock a context's deadline is real time
		if rest == nil && (ctx.Err() != nil || (i > 0 && limited && time.Until(deadline) < s.client.Timeout)) {
			rest = &retry.Postponed{Reason: "本批短信过多，稍后继续发送"}
		}
		errs[i] = rest
		if rest == nil {
			errs[i], rest = s.sendOne(context.WithoutCancel(ctx), p)
		}
	}
	return errs
}

// providerCode matches an error code that is safe to show. The response's text is never shown, because 阿里云 repeats
// the request in it.
var providerCode = regexp.MustCompile(`^[A-Za-z0-9_.:-]{1,64}$`)

// sendOne sends one SMS, and returns its error as own. If rest is not nil, the batch's remaining parcels get that error
// and are not tried.
func (s *CloudSMS) sendOne(ctx context.Context, p notify.Parcel) (own, rest error) {
	mobiles := record.Mobiles(p.Choice.Phone)
	if len(mobiles) == 0 {
		return &retry.PermanentError{Reason: "非中国大陆手机号，" + s.title + "无法发送"}, nil
	}

	var connected atomic.Bool
	r, err := s.provider.newRequest(httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	}), mobiles[0], p)
	if err != nil {
		return &retry.PermanentError{Reason: "短信生成失败"}, nil
	}

	answer, err := s.client.Do(r)
	if err != nil && !connected.Load() {
		err = s.connectionError(err)
		if errors.As(err, new(*retry.PermanentError)) {
			return err, err
		}
		return err, &retry.Postponed{Reason: err.Error()}
	}

	if err != nil {
		return s.unknownOutcome("无响应")
	}
	defer func() { _ = answer.Body.Close() }()
	body, _ := io.ReadAll(io.LimitReader(answer.Body, maxAnswer)) // a part has no code

	code, accepted := s.provider.parseResponse(body)
	known := s.refusals[code]
	switch status := answer.StatusCode; {
	case accepted:
		return nil, nil
	case known.why != "":
	case status == http.StatusTooManyRequests:
		code, known = "429", refusal{thisMoment, "请求过于频繁"}
	case providerCode.MatchString(code) && status < 500:
		known.why = "请凭错误代码向服务商查询原因"
	case status >= 300 && status < 500:
		code, known = fmt.Sprint(status), refusal{everything, "接口地址有误，请核对 GONGZHI_SMS_URL"}
	default:
		return s.unknownOutcome("的响应无法解析")
	}

	reason := fmt.Sprintf("%s拒绝发送：%s（%s）", s.title, known.why, code)
	own = &retry.PermanentError{Reason: reason, Channel: known.scope != thisNumber}
	switch known.scope {
	case thisMoment:
		return errors.New(reason), &retry.Postponed{Reason: reason}
	case everything:
		return own, own
	}

	return own, nil
}

// unknownOutcome returns the results of sendOne for a request that may have been accepted: own is permanent, so
// that the SMS is not repeated, and rest postpones the other parcels. what describes the failure in Chinese, after
// the provider's name.
func (s *CloudSMS) unknownOutcome(what string) (own, rest error) {
	return &retry.PermanentError{
		Reason:  s.title + what + "，无法确认短信是否发出；为避免重复，不自动重发",
		Channel: true,
	}, &retry.Postponed{Reason: s.title + what}
}

// connectionError returns why no connection was made, without the original error, whose URL contains the recipient.
func (s *CloudSMS) connectionError(err error) error {
	if errors.Is(err, errInternalAddress) {
		return &retry.PermanentError{
			Reason:  s.title + "的地址属于内部网络，请将其网段加入 GONGZHI_WEBHOOK_HOSTS",
			Channel: true,
		}
	}
	if seen := refusedFingerprint(err); seen != "" {
		return fmt.Errorf("无法连接%s：%s。证书的 SHA-256 指纹为 %s，向对方核实后可填入 GONGZHI_SMS_CERT_SHA256",
			s.title, netfault.Of(err), seen)
	}
	if cause := netfault.Of(err); cause != "" {
		return fmt.Errorf("无法连接%s：%s", s.title, cause)
	}
	return errors.New("无法连接" + s.title)
}
