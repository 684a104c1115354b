package workplace

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	"golang.org/x/time/rate"

	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/outbound"
)

const (
	callTimeout = 10 * time.Second
	maxAnswer   = 8 << 20
	// tokenMargin is how long before its end a token is replaced.
	tokenMargin = 5 * time.Minute
	// refusedPause is how long no token is requested after a refusal, because WeCom (企业微信) bans the IP address
	// for an hour after repeated wrong secrets.
	refusedPause = 10 * time.Minute
	// busyRetries is how often a call is repeated after a rate limit, which other processes and other apps use up too.
	busyRetries = 2
)

// transport makes the calls of one app, and caches its access token. The addresses are the operator's settings, so no
// allow-list applies.
type transport struct {
	vendor Vendor
	client *http.Client
	pace   *rate.Limiter
	now    func() time.Time
	issue  func(context.Context) (token string, seconds int, err error)

	lock  chan struct{} // guards the token; unlike a mutex, waiting for it ends with the context
	token string
	until time.Time

	refusal *Error // the refusal of the last request for a token; it is repeated until retryAt
	retryAt time.Time
}

type tokenResponse struct {
	Token   string `json:"access_token"`
	Seconds int    `json:"expires_in"`
}

func newTransport(v Vendor, perSecond int, proxy outbound.Proxy, now func() time.Time) *transport {
	client := &http.Client{
		Timeout:       callTimeout,
		Transport:     proxy.Transport(),
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	pace := rate.NewLimiter(rate.Limit(perSecond), max(perSecond/4, 1))
	return &transport{vendor: v, client: client, pace: pace, now: now, lock: make(chan struct{}, 1)}
}

// accessToken returns the cached token, or a new one if that has expired or is the rejected one. After the vendor has
// refused a token, it returns that refusal for refusedPause without asking.
func (t *transport) accessToken(ctx context.Context, rejected string) (string, error) {
	select {
	case t.lock <- struct{}{}:
		defer func() { <-t.lock }()
	case <-ctx.Done():
		return "", t.errUnreachable(ctx.Err())
	}

	if t.token != rejected && t.now().Before(t.until) {
		return t.token, nil
	}
	if t.now().Before(t.retryAt) {
		return "", t.refusal
	}

	token, seconds, err := t.issue(ctx)
	if e, ok := err.(*Error); ok && e.Class != Down && e.Class != Busy {
		e.Class = Setup // whatever the code, no message or person is to blame
		t.refusal, t.retryAt = e, t.now().Add(refusedPause)
	}

	if err != nil {
		return "", err
	}
	if token == "" {
		return "", t.errBadResponse(http.StatusOK)
	}

	t.token, t.until = token, t.now().Add(time.Duration(seconds)*time.Second-tokenMargin)
	return token, nil
}

// withAccessToken runs call with the access token. It retries once if the token is rejected, and busyRetries
// times on rate limits.
func (t *transport) withAccessToken(ctx context.Context, call func(token string) error) error {
	rejected, waited := "", 0
	for {
		token, err := t.accessToken(ctx, rejected)
		if err != nil {
			return err
		}

		err = call(token)
		switch e, _ := err.(*Error); {
		case e == nil:
			return err
		case e.Class == expired && rejected == "":
			rejected = token
		case e.Class == expired:
			e.Class = Setup
			return e
		case e.Class == Busy && waited < busyRetries:
			waited++
			t.backOff()
		default:
			return e
		}
	}
}

// backOff makes this process's next calls wait for about half a second.
func (t *transport) backOff() {
	for range 3 {
		t.pace.ReserveN(time.Now(), t.pace.Burst()) //gongzhi:wallclock the limiter runs on the machine's clock
	}
}

// request is one call. token is sent in the header of 钉钉's new API.
type request struct {
	method, url, token string
	body               any
}

// exchange sends r at the allowed rate and decodes the JSON response into each of answers. A status other than 2xx
// or 4xx is an error.
func (t *transport) exchange(ctx context.Context, r request, answers ...any) (status int, err error) {
	if err := t.pace.Wait(ctx); err != nil {
		return 0, t.errUnreachable(context.DeadlineExceeded)
	}

	var body io.Reader
	if r.body != nil {
		body = bytes.NewReader(encode(r.body))
	}
	q, err := http.NewRequestWithContext(ctx, r.method, r.url, body)
	if err != nil {
		return 0, t.errUnreachable(err)
	}

	q.Header.Set("Content-Type", "application/json")
	if r.token != "" {
		q.Header.Set("x-acs-dingtalk-access-token", r.token)
	}
	answer, err := t.client.Do(q)
	if err != nil {
		return 0, t.errUnreachable(err)
	}
	defer answer.Body.Close()

	text, err := io.ReadAll(io.LimitReader(answer.Body, maxAnswer))
	if err != nil {
		return 0, t.errUnreachable(err)
	}
	status = answer.StatusCode
	if status/100 != 2 && status/100 != 4 {
		return status, t.errBadResponse(status)
	}

	for _, v := range answers {
		if v != nil && json.Unmarshal(text, v) != nil {
			return status, t.errBadResponse(status)
		}
	}

	return status, nil
}

// callWithErrcode sends r and decodes the response into answer. A non-zero "errcode" becomes the Error that
// meanings gives it.
func (t *transport) callWithErrcode(ctx context.Context, r request, meanings map[string]meaning, answer any) error {
	var said struct {
		Code    *int64      `json:"errcode"`
		Words   string      `json:"errmsg"`
		SubCode json.Number `json:"sub_code"`
	}

	status, err := t.exchange(ctx, r, &said, answer)
	switch {
	case said.Code != nil && *said.Code == 88 && said.SubCode != "": // 钉钉's gateway wraps the code
		return t.vendor.explainCode(meanings, said.SubCode.String(), said.Words)
	case said.Code != nil && *said.Code != 0:
		return t.vendor.explainCode(meanings, fmt.Sprint(*said.Code), said.Words)
	case err == nil && (status != http.StatusOK || said.Code == nil):
		return t.errBadResponse(status)
	}

	return err
}

// errUnreachable returns an Error that names the cause of a failed connection. It does not wrap err,
// whose URL has secrets.
func (t *transport) errUnreachable(err error) *Error {
	cause := netfault.Of(err)
	return &Error{
		Reason: "无法连接" + t.vendor.Title() + "：" + cmp.Or(string(cause), "请求未完成"),
		Advice: cause.Advice(),
	}
}

func (t *transport) errNoMember() *Error {
	return &Error{Class: NoMember, Reason: t.vendor.Title() + noMember.reason}
}

func (t *transport) errBadResponse(status int) *Error {
	if status >= 500 {
		return &Error{Reason: fmt.Sprintf("%s的服务器出错（HTTP %d）", t.vendor.Title(), status)}
	}
	return &Error{
		Reason: fmt.Sprintf("对方的响应不符合%s接口的格式（HTTP %d）", t.vendor.Title(), status),
		Advice: " GONGZHI_WORKPLACE_API_URL 等接口地址的设置",
	}
}

// encode returns JSON without the escapes for HTML, which would count against the vendors' limits in bytes.
func encode(v any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // maps of texts and numbers
	return bytes.TrimSpace(b.Bytes())
}

type object = map[string]any
