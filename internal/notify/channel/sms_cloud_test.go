package channel

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
)

// The worked example of https://help.aliyun.com/document_detail/2593177.html. No request is sent.
func TestACS3WorkedExample(t *testing.T) {
	t.Parallel()
	r := &http.Request{
		Method: http.MethodPost,
		URL:    &url.URL{Host: "ecs.cn-shanghai.aliyuncs.com"},
		Header: http.Header{},
	}

	query := url.Values{"RegionId": {"cn-shanghai"}, "ImageId": {"win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd"}}
	at := time.Date(2023, time.October, 26, 18, 22, 32, 0, time.FixedZone("", 8*60*60))
	signACS3(r, query, acsCall{
		"RunInstances",
		"2014-05-26",
		"3156853299f313e23d1673dc12e1703d",
		at,
	}, "YourAccessKeyId", "YourAccessKeySecret")
	require.Equal(t,
		"ACS3-HMAC-SHA256 Credential=YourAccessKeyId,SignedHeaders=host;x-acs-action;x-acs-content-sha256;x-acs-date;x-acs-signature-nonce;x-acs-version,"+
			"Signature=06563a9e1b43f5dfe96b81484da74bceab24a1d853912eee15083a6f0f3283c0",
		r.Header.Get("Authorization"),
	)
}

// The worked example of the HTTP interface of 移动云MAS.
func TestMASWorkedExample(t *testing.T) {
	t.Parallel()
	c := CloudSMSConfig{Company: "政企分公司测试", Account: "demo0", Secret: "123qwe", Sign: "DWItALe3A"}
	require.Equal(t, "7997ddb079db2155b517b21b2a812370", masMAC(c, "13800138000", "移动改变生活。"))
}

const smsSecret = "the-secret"

// smsServer is a provider that checks signatures, and answers each number as it is told to.
type smsServer struct {
	*httptest.Server
	answers map[string]http.HandlerFunc
	mu      sync.Mutex
	took    []string
}

func newSMSServer(t *testing.T, answers map[string]http.HandlerFunc) *smsServer {
	s := &smsServer{answers: answers}
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		read := readAliyun
		accept := `{"Code":"OK"}`
		refuse := `{"Code":"SignatureDoesNotMatch","Message":"` + r.URL.RawQuery + `"}`
		if r.URL.Path == "/sms/submit" {
			read = readMAS
			accept = `{"rspcod":"success","success":true}`
			refuse = `{"rspcod":"IllegalMac","success":false}`
		}

		mobile, text, signed := read(t, r)
		s.mu.Lock()
		s.took = append(s.took, mobile+" "+text)
		s.mu.Unlock()

		switch answer := s.answers[mobile]; {
		case !signed:
			says(http.StatusBadRequest, refuse)(w, r)
		case answer != nil:
			answer(w, r)
		default:
			says(http.StatusOK, accept)(w, r)
		}
	}))

	t.Cleanup(s.Close)
	return s
}

func (s *smsServer) taken() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.took
}

func says(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status); _, _ = io.WriteString(w, body) }
}

func readAliyun(t *testing.T, r *http.Request) (mobile, text string, signed bool) {
	at, err := time.Parse(time.RFC3339, r.Header.Get("x-acs-date"))
	assert.NoError(t, err)
	q := r.URL.Query()
	again := &http.Request{Method: r.Method, URL: &url.URL{Host: r.Host, Path: r.URL.Path}, Header: http.Header{}}
	signACS3(again, q, acsCall{"SendSms", "2017-05-25", r.Header.Get("x-acs-signature-nonce"), at}, "id", smsSecret)
	return q.Get("PhoneNumbers"), q.Get("SignName") + " " + q.Get("TemplateCode") + " " + q.Get("TemplateParam"),
		again.Header.Get("Authorization") == r.Header.Get("Authorization")
}

func readMAS(t *testing.T, r *http.Request) (mobile, text string, signed bool) {
	var m map[string]string
	assert.NoError(t, json.NewDecoder(base64.NewDecoder(base64.StdEncoding, r.Body)).Decode(&m))
	return m["mobiles"], m["content"], m["mac"] == masMAC(CloudSMSConfig{
		Company: m["ecName"],
		Account: m["apId"],
		Secret:  smsSecret,
		Sign:    m["sign"],
	}, m["mobiles"], m["content"])
}

func (s *smsServer) config(provider string) CloudSMSConfig {
	return CloudSMSConfig{
		Provider: provider,
		URL:      s.URL + map[string]string{"mas": "/sms/submit"}[provider],
		Account:  "id",
		Secret:   smsSecret,
		Sign:     "星梧 区",
		Company:  "星梧区",
		Reminder: "SMS_1",
		Received: "SMS_2",
		Result:   "SMS_3",
	}
}

// sendThree sends one message of each text, and describes the outcomes.
func sendThree(t *testing.T, c CloudSMSConfig, hosts string) (outcomes []string, first error) {
	t.Helper()
	allowed, err := ParseAllowed(hosts)
	require.NoError(t, err)
	s, err := NewCloudSMS(c, allowed, time.Now)
	require.NoError(t, err)

	var parcels []notify.Parcel
	for i, kind := range []notify.Kind{notify.Red, notify.Received, notify.Progress} {
		parcels = append(parcels, notify.Parcel{
			ID:     "d",
			Kind:   kind,
			Case:   "XW-1",
			Result: "已办结",
			Link:   "https://gongzhi.example/",
			Letter: notify.Letter{Subject: "标题", Text: "标题"},
			Choice: notify.Choice{Phone: fmt.Sprint("+861380000000", i)},
		})
	}

	for _, err := range s.Send(t.Context(), parcels) {
		require.NotRegexp(t, smsSecret+"|1380000000", fmt.Sprint(err))
		outcome, permanent := "retry", (*retry.PermanentError)(nil)
		switch {
		case err == nil:
			outcome = "sent"
		case errors.As(err, new(*retry.Postponed)):
			outcome = "later"
		case errors.As(err, &permanent):
			outcome = map[bool]string{true: "channel", false: "person"}[permanent.Channel]
		}
		outcomes, first = append(outcomes, outcome), cmp.Or(first, err)
	}

	return outcomes, first
}

const loopback = "127.0.0.0/8"

func TestCloudSMSHasNoTitleOrLink(t *testing.T) {
	t.Parallel()
	for provider, want := range map[string][]string{
		"aliyun": {
			`13800000000 星梧 区 SMS_1 {"kind":"红牌提醒","number":"XW-1"}`,
			`13800000001 星梧 区 SMS_2 {"number":"XW-1"}`,
			`13800000002 星梧 区 SMS_3 {"number":"XW-1","result":"已办结"}`,
		},
		"mas": {
			"13800000000 您有一条工作提醒：红牌提醒，办件编号XW-1，请登录查看。",
			"13800000001 您的事项已登记，编号XW-1。有了结果会再发短信。",
			"13800000002 您的事项（编号XW-1）已办结。详情请凭查询码查看，或凭编号向办理单位询问。",
		},
	} {
		server := newSMSServer(t, nil)
		c := server.config(provider)
		_, err := sendThree(t, c, loopback)
		require.NoError(t, err)
		require.Equal(t, want, server.taken())

		c.Secret = "wrong"
		outcomes, err := sendThree(t, c, loopback)
		require.Equal(t, []string{"channel", "channel", "channel"}, outcomes)
		require.ErrorContains(t, err, "GONGZHI_SMS_SECRET")
		require.Len(t, server.taken(), 4, "a wrong key is tried once")
	}
}

func TestCloudSMSRepeatsOnlyWhatWasNotAccepted(t *testing.T) {
	t.Parallel()
	code := func(status int, code string) http.HandlerFunc { return says(status, `{"Code":"`+code+`"}`) }
	for why, c := range map[string]struct {
		answer   http.HandlerFunc
		outcomes string
		requests int
	}{
		"手机号无效": {
			answer:   code(200, "isv.MOBILE_NUMBER_ILLEGAL"),
			outcomes: "[person sent sent]",
			requests: 3,
		},
		"频率超过限制": {
			answer:   code(200, "isv.BUSINESS_LIMIT_CONTROL"),
			outcomes: "[person sent sent]",
			requests: 3,
		},
		"模板有误": {
			answer:   code(200, "isv.SMS_TEMPLATE_ILLEGAL"),
			outcomes: "[channel sent sent]",
			requests: 3,
		},
		"isv.NEW": {answer: code(200, "isv.NEW"), outcomes: "[channel sent sent]", requests: 3},
		"额度已用完": {
			answer:   code(200, "isv.DAY_LIMIT_CONTROL"),
			outcomes: "[channel channel channel]",
			requests: 1,
		},
		"请求过于频繁": {answer: code(400, "Throttling.User"), outcomes: "[retry later later]", requests: 1},
		"GONGZHI_SMS_URL": {
			answer:   http.RedirectHandler("/elsewhere", http.StatusFound).ServeHTTP,
			outcomes: "[channel channel channel]",
			requests: 1,
		},
		"无法解析，无法确认": {answer: says(504, "<html>"), outcomes: "[channel later later]", requests: 1},
		"无响应，无法确认": {
			answer:   func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
			outcomes: "[channel later later]",
			requests: 1,
		},
	} {
		server := newSMSServer(t, map[string]http.HandlerFunc{"13800000000": c.answer})
		config := server.config("aliyun")
		if why == "无响应，无法确认" {
			config.Timeout = time.Second
		}
		outcomes, err := sendThree(t, config, loopback)
		require.Equal(t, c.outcomes, fmt.Sprint(outcomes), why)
		require.ErrorContains(t, err, why)
		require.Len(t, server.taken(), c.requests, why)
	}

	server := newSMSServer(t, nil)
	_, err := sendThree(t, server.config("mas"), "")
	require.ErrorContains(t, err, "GONGZHI_WEBHOOK_HOSTS")
	require.Empty(t, server.taken())
	server.Close()
	outcomes, _ := sendThree(t, server.config("mas"), loopback)
	require.Equal(t, []string{"retry", "later", "later"}, outcomes, "without a connection nothing was sent")
}

func TestCloudSMSNamesWhatIsMissing(t *testing.T) {
	t.Parallel()
	for want, c := range map[string]CloudSMSConfig{
		"aliyun 或 mas": {Provider: "tencent"},
		"GONGZHI_SMS_TEMPLATE_RESULT": {
			Provider: "aliyun",
			Account:  "a",
			Secret:   "s",
			Sign:     "s",
			Reminder: "1",
			Received: "2",
		},
		"GONGZHI_SMS_URL、GONGZHI_SMS_COMPANY": {Provider: "mas", Account: "a", Secret: "s", Sign: "s"},
		"/sms/submit": {
			Provider: "mas",
			Account:  "a",
			Secret:   "s",
			Sign:     "s",
			Company:  "c",
			URL:      "https://mas.example",
		},
	} {
		_, err := NewCloudSMS(c, Allowed{}, time.Now)
		require.ErrorContains(t, err, want)
	}
}

func TestAPinnedCertificateAloneIsTrusted(t *testing.T) {
	t.Parallel()
	provider := newSMSServer(t, nil)
	secure := httptest.NewTLSServer(provider.Config.Handler)
	defer secure.Close()
	c, own := provider.config("mas"), fingerprintOf(secure.Certificate())
	c.URL = secure.URL + "/sms/submit"
	for _, c.Fingerprint = range []string{"", strings.Repeat("0", 64)} {
		_, err := sendThree(t, c, loopback)
		require.ErrorContains(t, err, own, "the operator is told what to verify")
	}
	require.Empty(t, provider.taken())

	c.Fingerprint = strings.ToUpper(own[:2] + ":" + own[2:])
	outcomes, _ := sendThree(t, c, loopback)
	require.Equal(t, []string{"sent", "sent", "sent"}, outcomes)

	c.Fingerprint = own[:40]
	_, err := NewCloudSMS(c, Allowed{}, time.Now)
	require.ErrorContains(t, err, "GONGZHI_SMS_CERT_SHA256")
}

func TestACarriersRefusalIsFound(t *testing.T) {
	t.Parallel()
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, []string{"QuerySendDetails", "13800000000"}, []string{
			r.Header.Get("x-acs-action"),
			r.FormValue("PhoneNumber"),
		})
		_, _ = io.WriteString(
			w,
			`{"Code":"OK","SmsSendDetailDTOs":{"SmsSendDetailDTO":[
			{"OutId":"lost","SendStatus":2,"ErrCode":"PORT_NOT_REGISTERED"},{"OutId":"arrived","SendStatus":3,"ErrCode":"DELIVERED"}]}}`,
		)
	}))
	defer provider.Close()

	allowed, err := ParseAllowed(loopback)
	require.NoError(t, err)
	s, err := NewCloudSMS((&smsServer{Server: provider}).config("aliyun"), allowed, time.Now)
	require.NoError(t, err)
	require.Equal(t, "PORT_NOT_REGISTERED", s.AwaitFailure(t.Context(), "138 0000 0000", "lost", 1))
	require.Empty(t, s.AwaitFailure(t.Context(), "138 0000 0000", "arrived", 1))
}

func TestARobotsRefusalOfTheContentIsFinal(t *testing.T) {
	t.Parallel()
	for code := 430101; code <= 430104; code++ {
		require.ErrorAs(t, checkRobotResponse(notify.DingTalk, fmt.Appendf(nil, `{"errcode":%d}`, code)),
			new(*retry.PermanentError))
	}
}
