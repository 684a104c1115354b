package channel

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/retry"
)

const (
	// requestTimeout bounds one request.
	requestTimeout = 5 * time.Second
	// maxAnswer is how much of an answer is read.
	maxAnswer = 16 << 10
)

// The headers of our own webhook format (notify.Plain). The signature is the HMAC-SHA256 of "timestamp.body" under
// the user's secret, in hexadecimal.
const (
	headerTimestamp = "X-Gongzhi-Timestamp"
	headerSignature = "X-Gongzhi-Signature"
	headerKey       = "Idempotency-Key"
)

// Webhook posts messages to each user's chat robot.
type Webhook struct {
	allowed Allowed
	client  *http.Client
	now     func() time.Time
	wait    func(context.Context, time.Duration)
}

// NewWebhook returns a channel that posts only to URLs that a allows. now must be real time, because chat robots check
// a signature's age.
func NewWebhook(a Allowed, now func() time.Time) *Webhook {
	return &Webhook{allowed: a, client: a.Client(), now: now, wait: wait}
}

// wait sleeps for d, or until ctx ends.
func wait(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// Station implements notify.Sender. It returns the URL of the parcel's robot, so that parcels are grouped by robot.
func (w *Webhook) Station(p notify.Parcel) string { return p.Choice.URL }

// Send posts each parcel to its chat robot, and returns an error or nil for each. After a transient failure it
// postpones the rest. For the robot's rate limit it sleeps after each message, even the last, because the next batch
// may follow at once in any worker.
func (w *Webhook) Send(ctx context.Context, parcels []notify.Parcel) []error {
	errs := make([]error, len(parcels))
	var down error
	for i, p := range parcels {
		if down != nil {
			errs[i] = &retry.Postponed{Reason: down.Error()}
			continue
		}
		errs[i] = w.post(ctx, p)
		w.wait(ctx, p.Choice.Form.Pause())
		if _, permanent := errors.AsType[*retry.PermanentError](errs[i]); !permanent {
			down = errs[i]
		}
	}
	return errs
}

// post sends one parcel to its robot. It returns a retry.PermanentError if the URL is not allowed or a
// retry cannot help.
func (w *Webhook) post(ctx context.Context, p notify.Parcel) error {
	if p.Choice.Lost {
		return &retry.PermanentError{Reason: "机器人的地址和密钥已无法读取，请接收人在「通知设置」中重新填写"}
	}

	u, err := url.Parse(p.Choice.URL)
	if err != nil {
		return &retry.PermanentError{Reason: "机器人地址无效"}
	}
	if err := w.allowed.check(u); err != nil {
		return &retry.PermanentError{Reason: "机器人地址被拒绝，" + err.Error()}
	}

	r, err := w.newRequest(ctx, u, p)
	if err != nil {
		return err
	}
	answer, err := w.client.Do(r)
	if err != nil {
		return explainRequestError(err)
	}
	defer func() { _ = answer.Body.Close() }()

	text, err := io.ReadAll(io.LimitReader(answer.Body, maxAnswer))
	switch code := answer.StatusCode; {
	case code >= 300 && code < 400:
		return &retry.PermanentError{Reason: fmt.Sprintf("机器人要求重定向（%d），已拒绝", code)}
	case code == http.StatusRequestTimeout || code == http.StatusTooManyRequests || code >= 500:
		return fmt.Errorf("机器人返回状态码 %d", code)
	case code >= 400:
		if err := checkRobotResponse(p.Choice.Form, text); errors.As(err, new(*retry.PermanentError)) {
			return err // it says more than the status
		}
		return &retry.PermanentError{Reason: fmt.Sprintf("机器人返回状态码 %d", code)}
	case err != nil:
		return explainRequestError(err)
	}

	return checkRobotResponse(p.Choice.Form, text)
}

// newRequest returns the request for a parcel in its robot's format, signed as that format requires.
func (w *Webhook) newRequest(ctx context.Context, u *url.URL, parcel notify.Parcel) (*http.Request, error) {
	now := w.now()
	secret := parcel.Choice.Secret
	target := *u
	var payload any
	switch parcel.Choice.Form {
	case notify.WeCom:
		payload = map[string]any{
			"msgtype":  "markdown",
			"markdown": map[string]any{"content": parcel.Markdown(parcel.DirectLink())},
		}
	case notify.DingTalk:
		payload = map[string]any{
			"msgtype":  "markdown",
			"markdown": map[string]any{"title": parcel.Subject, "text": parcel.Markdown(parcel.DirectLink())},
		}
		if secret != "" {
			stamp := strconv.FormatInt(now.UnixMilli(), 10)
			q := target.Query()
			q.Set("timestamp", stamp)
			q.Set("sign", base64.StdEncoding.EncodeToString(hmacSHA256(secret, stamp+"\n"+secret)))
			target.RawQuery = q.Encode()
		}
	case notify.Feishu:
		body := map[string]any{"msg_type": "text", "content": map[string]any{"text": parcel.Chat(parcel.DirectLink())}}
		if secret != "" {
			stamp := strconv.FormatInt(now.Unix(), 10)
			body["timestamp"] = stamp
			// its key is what the others sign
			body["sign"] = base64.StdEncoding.EncodeToString(hmacSHA256(stamp+"\n"+secret, ""))
		}
		payload = body
	default:
		body := plainBody{
			ID:      parcel.ID,
			Kind:    webhookKind(parcel.Kind),
			Case:    parcel.Case,
			Subject: parcel.Subject,
			Text:    parcel.Text,
			Link:    parcel.Link,
			User:    parcel.Person.User,
			At:      parcel.At.Format(time.RFC3339),
		}
		if parcel.ForHolder() {
			body.TaskLink = parcel.DirectLink()
		}
		payload = body
	}

	body, err := json.Marshal(payload)
	if err != nil {
		return nil, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, target.String(), bytes.NewReader(body))
	if err != nil {
		return nil, &retry.PermanentError{Reason: "机器人地址无效"}
	}

	r.Header.Set("Content-Type", "application/json; charset=utf-8")
	r.Header.Set("User-Agent", "gongzhi")
	r.Header.Set(headerKey, parcel.ID)

	if parcel.Choice.Form == notify.Plain {
		stamp := strconv.FormatInt(now.Unix(), 10)
		r.Header.Set(headerTimestamp, stamp)
		r.Header.Set(headerSignature, "sha256="+hex.EncodeToString(hmacSHA256(secret, stamp+"."+string(body))))
	}

	return r, nil
}

// webhookKind returns the kind to write into a Plain webhook's payload: Digest for Daily, and any other kind unchanged.
func webhookKind(k notify.Kind) notify.Kind {
	if k == notify.Daily {
		return notify.Digest
	}
	return k
}

// plainBody is the payload of a webhook in the format notify.Plain.
type plainBody struct {
	ID      string      `json:"id"`
	Kind    notify.Kind `json:"kind"`
	Case    string      `json:"case"`
	Subject string      `json:"subject"`
	Text    string      `json:"text"`
	Link    string      `json:"link,omitempty"`
	User    string      `json:"user"`
	At      string      `json:"at"`
	// TaskLink opens the recipient's task, where Link opens its case.
	TaskLink string `json:"task_link,omitempty"`
}

func hmacSHA256(key, text string) []byte {
	h := hmac.New(sha256.New, []byte(key))
	_, _ = h.Write([]byte(text)) // a hash never fails
	return h.Sum(nil)
}

// explainRequestError replaces err, whose URL may hold a secret, with a Chinese reason. An internal address gives a
// retry.PermanentError.
func explainRequestError(err error) error {
	var timeout interface{ Timeout() bool }
	switch {
	case errors.Is(err, errInternalAddress):
		return &retry.PermanentError{Reason: "机器人" + errInternalAddress.Error()}
	case netfault.Of(err).IsOfProxy():
		return errors.New("机器人连接失败：" + string(netfault.Of(err)))
	case errors.As(err, &timeout) && timeout.Timeout():
		return errors.New("机器人在 5 秒内未响应")
	case errors.As(err, new(*net.DNSError)):
		return errors.New("机器人的主机名无法解析")
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return errors.New("机器人的证书无效")
	}
	return errors.New("机器人连接失败")
}
