package channel

import (
	"context"
	"crypto/md5"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"strings"

	"gongzhi/internal/notify"
)

// mas sends free-text messages through the HTTP interface of China Mobile's SMS gateway (移动云MAS).
type mas struct{ CloudSMSConfig }

var masRefusals = map[string]refusal{
	"IllegalMac":      {everything, wrongAccount + "、GONGZHI_SMS_COMPANY"},
	"InvalidUsrOrPwd": {everything, wrongAccount + "、GONGZHI_SMS_COMPANY"},
	"IllegalSignId":   {everything, wrongSign},
	"NoSignId":        {everything, wrongSign},
	"InvalidMessage":  {thisText, "对方无法解析请求，请核对 GONGZHI_SMS_URL 是否为普通短信的接口"},
}

// masMAC returns the mac field of a 移动云MAS request with an empty addSerial: the MD5, as prescribed, of account
// data and message.
func masMAC(c CloudSMSConfig, mobile, content string) string {
	d := md5.Sum([]byte(c.Company + c.Account + c.Secret + mobile + content + c.Sign))
	return hex.EncodeToString(d[:])
}

// newRequest returns the signed request that sends a parcel's fixed text to a mobile number.
func (m mas) newRequest(ctx context.Context, mobile string, p notify.Parcel) (*http.Request, error) {
	content := p.Brief().Text()
	body, err := json.Marshal(map[string]string{
		"ecName":    m.Company,
		"apId":      m.Account,
		"mobiles":   mobile,
		"content":   content,
		"sign":      m.Sign,
		"addSerial": "",
		"mac":       masMAC(m.CloudSMSConfig, mobile, content),
	})
	if err != nil {
		return nil, err
	}

	r, err := http.NewRequestWithContext(ctx, http.MethodPost, m.URL,
		strings.NewReader(base64.StdEncoding.EncodeToString(body)))
	if err == nil {
		r.Header.Set("Content-Type", "application/json; charset=utf-8")
	}

	return r, err
}

// parseResponse returns the code in a response, and whether it says that the message was accepted.
func (mas) parseResponse(body []byte) (code string, accepted bool) {
	var said struct {
		Code string `json:"rspcod"`
	}
	_ = json.Unmarshal(body, &said) // without a code the caller goes by the status
	return said.Code, said.Code == "success"
}
