package caseclient

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/server/rest"
)

const (
	serverVariable   = "GONGZHI_SERVER"
	tokenVariable    = "GONGZHI_TOKEN"
	passwordVariable = "GONGZHI_PASSWORD"

	requestTimeout = 2 * time.Minute // an upload of 20 MiB on a slow line
	maxResponse    = 32 << 20
	maxPause       = time.Minute
	// maxTries is how often a request is sent, except by watch, which never gives up once it has begun.
	maxTries = 4
)

type client struct {
	base           string                 // up to and including /api/v1
	token          string                 // empty for a person, whose cookie is in the jar of http
	reread         func() (string, error) // the token, which may have been replaced in its file
	http           *http.Client
	warn           io.Writer
	pause          time.Duration // before the first retry; it doubles
	retriesForever bool
	unattended     bool // its requests do not keep a person's session alive
}

// apiBase validates a site's address and returns its API URL. It refuses http:// to another machine unless
// allowHTTP is set.
func apiBase(address string, allowHTTP bool) (string, error) {
	if address = strings.TrimSpace(address); address == "" {
		return "", fmt.Errorf("请用 --server 或环境变量 %s 指定服务器地址，如 https://gongzhi.example.cn\n"+
			"Give the server's address with --server or %[1]s. The demo's is http://127.0.0.1:8080", serverVariable)
	}

	u, err := url.Parse(address)
	isWebAddress := err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Hostname() != ""
	if !isWebAddress || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return "", errors.New("服务器地址须以 https:// 开头，可包含路径，不得包含账号、? 和 #")
	}

	ip, _ := netip.ParseAddr(u.Hostname())
	if u.Scheme == "http" && !allowHTTP && !ip.IsLoopback() && u.Hostname() != "localhost" {
		return "", errors.New("http:// 不加密，令牌或密码可能泄露。请改用 https://；如内网确无证书，请加 --allow-http")
	}
	site := url.URL{
		Scheme: u.Scheme,
		Host:   u.Host,
		Path:   strings.TrimSuffix(strings.TrimRight(u.Path, "/"), urlpath.API) + urlpath.API,
	}
	return site.String(), nil
}

// readToken takes the token from a file or the environment. There is no flag for the token itself: other users of a
// machine see flags.
func readToken(file string, getenv func(string) string) (string, error) {
	token := getenv(tokenVariable)
	if file == "" && token == "" {
		file = getenv(tokenVariable + "_FILE")
	}

	if file != "" {
		content, err := os.ReadFile(file)
		if err != nil { // without the name: it may be the token itself
			return "", fmt.Errorf("令牌文件无法读取：%w", cmp.Or(errors.Unwrap(err), err))
		}
		token = string(content)
	}

	token = strings.TrimSpace(
		strings.TrimPrefix(strings.TrimSpace(strings.TrimPrefix(token, byteOrderMark)), "Bearer "),
	)
	switch {
	case token == "":
		return "", fmt.Errorf("未提供令牌。请设置环境变量 %s，或用 --token-file 指定令牌文件；"+
			"工作人员请用 --login\nSign in with --login NAME, or give a token with %[1]s or --token-file", tokenVariable)
	case !strings.HasPrefix(token, "gzs_") ||
		strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r > '~' }):
		return "", errors.New("令牌格式有误：须以 gzs_ 开头，且仅有一行")
	}

	return token, nil
}

const byteOrderMark = "\ufeff"

// request is one call. It is sent again unchanged, so a write takes effect once.
type request struct {
	method, path     string
	key, contentType string
	body             []byte
}

// refusal is an error response of the API.
type refusal struct{ rest.Problem }

func (r refusal) Error() string {
	text := sanitize(r.Detail + "（" + r.Code + "）")
	for _, e := range r.Errors {
		text += "\n  " + sanitize(e.Path+"："+e.Message+"（"+e.Code+"）")
	}
	return text
}

// transientError is a failure after which the same request may succeed.
type transientError struct {
	error
	pause time.Duration // the delay that the server has asked for
}

// get sends a GET request, with retries, and decodes the JSON response into into.
func (c *client) get(ctx context.Context, path string, into any) error {
	return c.sendWithRetries(ctx, request{method: http.MethodGet, path: path}, into)
}

// sendWithRetries sends a request until it succeeds or fails permanently, at most maxTries times unless
// c.retriesForever is set.
func (c *client) sendWithRetries(ctx context.Context, r request, into any) error {
	pause := c.pause
	for try := 1; ; try++ {
		err := c.sendOnce(ctx, r, into)
		again, ok := errors.AsType[transientError](err)
		if !ok || ctx.Err() != nil || (try == maxTries && !c.retriesForever) {
			return cmp.Or(ctx.Err(), err)
		}
		wait := min(max(pause, again.pause), maxPause)
		firstLine, _, _ := strings.Cut(again.Error(), "\n")
		fmt.Fprintf(c.warn, "注意：%s；%s 后重试 / Retrying in %[2]s\n", strings.TrimSuffix(firstLine, "。"), wait)
		if err := retry.Sleep(ctx, wait); err != nil {
			return err
		}
		pause = min(2*pause, maxPause)
	}
}

// setHeaders sets the headers of a request. It reloads the token, if the client has one.
func (c *client) setHeaders(header http.Header, r request) {
	if c.token != "" {
		if token, err := c.reread(); err == nil { // while the file is being rewritten, the former token stays in use
			c.token = token
		}
		header.Set("Authorization", "Bearer "+c.token)
	}

	if c.unattended {
		header.Set("X-Gongzhi-Unattended", "yes")
	}
	if r.key != "" {
		header.Set(rest.KeyHeader, r.key)
	}
	if r.contentType != "" {
		header.Set("Content-Type", r.contentType)
	}
}

// sendOnce sends a request and decodes the response into into, unless that is nil. It returns a transientError if a
// retry may succeed.
func (c *client) sendOnce(ctx context.Context, r request, into any) error {
	sent, err := http.NewRequestWithContext(ctx, r.method, c.base+r.path, bytes.NewReader(r.body))
	if err != nil {
		return err
	}

	c.setHeaders(sent.Header, r)

	answer, err := c.http.Do(sent)
	if err != nil {
		return explainConnectionError(sent.URL.Host, err)
	}
	defer answer.Body.Close()

	body, err := io.ReadAll(io.LimitReader(answer.Body, maxResponse))
	if err != nil {
		return explainConnectionError(sent.URL.Host, err)
	}
	status := answer.StatusCode
	if status/100 == 2 && (into == nil || json.Unmarshal(body, into) == nil) {
		return nil
	}

	var no refusal
	switch {
	case status >= http.StatusBadRequest && json.Unmarshal(body, &no.Problem) == nil && no.Code != "":
		err = no
	case status/100 == 3:
		err = fmt.Errorf("服务器要求重定向（%d）。令牌和密码不会随之转发，请直接指定最终地址", status)
	case status >= http.StatusInternalServerError:
		err = fmt.Errorf("服务器或网关返回状态码 %d", status)
	default:
		err = fmt.Errorf("%s 的响应（%d）并非来自共治接口。请核对服务器地址；部署在子路径下时须包含路径",
			c.base, status)
	}

	if status == http.StatusTooManyRequests || status >= http.StatusInternalServerError ||
		no.Code == "idempotency.running" {
		seconds, _ := strconv.Atoi(answer.Header.Get("Retry-After"))
		return transientError{err, time.Duration(min(seconds, int(maxPause/time.Second))) * time.Second}
	}

	return err
}

// explainConnectionError returns an error with advice for the user. It is a transientError if a retry may succeed.
func explainConnectionError(host string, err error) error {
	english := "Cannot connect to " + host + ". Check the address, and that the server is running"
	cause := netfault.Of(err)
	if cause == "" {
		return transientError{error: fmt.Errorf("无法连接 %s：%s\n%s", host, sanitize(err.Error()), english)}
	}
	err = fmt.Errorf("无法连接 %s：%s。请检查：%s\n%s", host, cause, cause.Advice(), english)
	switch cause {
	case netfault.Refused, netfault.DNS, netfault.Timeout, netfault.Unreachable, netfault.Closed:
		return transientError{error: err}
	}
	return err
}
