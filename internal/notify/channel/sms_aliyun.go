package channel

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/notify"
)

const aliyunURL = "https://dysmsapi.aliyuncs.com"

// aliyun sends text messages through the SendSms API of Alibaba Cloud (阿里云), version 2017-05-25.
type aliyun struct {
	CloudSMSConfig
	now func() time.Time
}

const (
	wrongAccount  = "账号或密钥有误，请核对 GONGZHI_SMS_ACCOUNT、GONGZHI_SMS_SECRET"
	wrongSign     = "签名有误或未通过审核，请核对 GONGZHI_SMS_SIGN"
	wrongTemplate = "模板有误或未通过审核，请对照手册核对各模板的编号和变量"
	notSubscribed = "账号未开通短信服务，或无发送权限"
)

var aliyunRefusals = map[string]refusal{
	"isv.MOBILE_NUMBER_ILLEGAL":  {thisNumber, "手机号无效"},
	"isv.BUSINESS_LIMIT_CONTROL": {thisNumber, "该号码的短信发送频率超过限制"},

	"isv.SMS_TEMPLATE_ILLEGAL":        {thisText, wrongTemplate},
	"isv.TEMPLATE_MISSING_PARAMETERS": {thisText, wrongTemplate},
	"isv.TEMPLATE_PARAMS_ILLEGAL":     {thisText, wrongTemplate},
	"isv.PARAM_LENGTH_LIMIT":          {thisText, wrongTemplate},

	"isv.AMOUNT_NOT_ENOUGH":       {everything, "余额不足，请充值后重发"},
	"isv.OUT_OF_SERVICE":          {everything, "已停机，请充值后重发"},
	"isv.DAY_LIMIT_CONTROL":       {everything, "今日发送额度已用完，请调高限额或次日重发"},
	"isv.MONTH_LIMIT_CONTROL":     {everything, "本月的发送额度已用完，请调高限额后重发"},
	"isv.SMS_SIGNATURE_ILLEGAL":   {everything, wrongSign},
	"isv.PRODUCT_UN_SUBSCRIPT":    {everything, notSubscribed},
	"isv.PRODUCT_UNSUBSCRIBE":     {everything, notSubscribed},
	"isp.RAM_PERMISSION_DENY":     {everything, notSubscribed},
	"isv.ACCOUNT_NOT_EXISTS":      {everything, wrongAccount},
	"isv.ACCOUNT_ABNORMAL":        {everything, "账户异常，请向阿里云查询"},
	"InvalidAccessKeyId.NotFound": {everything, wrongAccount},
	"InvalidAccessKeyId.Inactive": {everything, wrongAccount},
	"SignatureDoesNotMatch":       {everything, wrongAccount},
	"InvalidTimeStamp.Expired":    {everything, "服务器时钟有偏差，请校时后重发"},

	"isp.SYSTEM_ERROR": {thisMoment, "短信服务商系统异常"},
	"Throttling":       {thisMoment, "请求过于频繁"},
	"Throttling.User":  {thisMoment, "请求过于频繁"},
	"Throttling.Api":   {thisMoment, "请求过于频繁"},
}

// newRequest returns the signed request that sends a parcel to a mobile number with its approved template.
func (a aliyun) newRequest(ctx context.Context, mobile string, p notify.Parcel) (*http.Request, error) {
	brief := p.Brief()
	variables, err := json.Marshal(brief.Variables)
	if err != nil {
		return nil, err
	}

	code := map[notify.BriefTemplate]string{
		notify.ReminderBrief: a.Reminder,
		notify.ReceivedBrief: a.Received,
		notify.ResultBrief:   a.Result,
		notify.VoteBrief:     a.Vote,
	}[brief.Template]

	r, err := http.NewRequestWithContext(ctx, http.MethodPost, a.URL, nil)
	if err != nil {
		return nil, err
	}

	query := url.Values{
		"PhoneNumbers":  {mobile},
		"SignName":      {a.Sign},
		"TemplateCode":  {code},
		"TemplateParam": {string(variables)},
		"OutId":         {p.ID},
	}

	r.Header.Set("Accept", "application/json")
	signACS3(r, query, acsCall{
		action:  "SendSms",
		version: "2017-05-25",
		nonce:   rand.Text(),
		at:      a.now(),
	}, a.Account, a.Secret)
	return r, nil
}

// parseResponse returns the code in a response, and whether it says that the message was accepted.
func (aliyun) parseResponse(body []byte) (code string, accepted bool) {
	var said struct{ Code string }
	_ = json.Unmarshal(body, &said) // without a code the caller goes by the status
	return said.Code, said.Code == "OK"
}

// acsCall is what the headers of a request to 阿里云 say.
type acsCall struct {
	action, version, nonce string
	at                     time.Time
}

// signACS3 sets the query and the headers of a request without a body, and signs it with ACS3-HMAC-SHA256.
func signACS3(r *http.Request, query url.Values, call acsCall, key, secret string) {
	const algorithm = "ACS3-HMAC-SHA256"
	digest := func(text string) string { d := sha256.Sum256([]byte(text)); return hex.EncodeToString(d[:]) }
	r.URL.RawQuery = strings.ReplaceAll(query.Encode(), "+", "%20")

	headers := map[string]string{
		"host":                  r.URL.Host,
		"x-acs-action":          call.action,
		"x-acs-version":         call.version,
		"x-acs-signature-nonce": call.nonce,
		"x-acs-date":            call.at.UTC().Format(time.RFC3339),
		"x-acs-content-sha256":  digest(""),
	}

	names := slices.Sorted(maps.Keys(headers))
	var lines strings.Builder
	for _, name := range names {
		lines.WriteString(name + ":" + headers[name] + "\n")
		if name != "host" {
			r.Header.Set(name, headers[name])
		}
	}

	signed := strings.Join(names, ";")
	canonical := strings.Join([]string{
		r.Method,
		cmp.Or(r.URL.EscapedPath(), "/"),
		r.URL.RawQuery,
		lines.String(),
		signed,
		digest(""),
	}, "\n")

	signature := hex.EncodeToString(hmacSHA256(secret, algorithm+"\n"+digest(canonical)))
	r.Header.Set("Authorization", algorithm+" Credential="+key+",SignedHeaders="+signed+",Signature="+signature)
}
