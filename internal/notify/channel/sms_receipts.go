package channel

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// A carrier can drop a text message that the provider has accepted, for example while the sender's name is not yet
// registered with it. This file asks Alibaba Cloud (阿里云) for the carrier's delivery reports.

const (
	receiptsWithin   = 8 * time.Second
	receiptsInterval = time.Second
	maxReceipts      = 256 << 10 // bytes of a response
)

// The values of aliyunReceipt.SendStatus that are final.
const (
	aliyunFailed    = 2
	aliyunDelivered = 3
)

// aliyunReceipt is one message in the response to QuerySendDetails.
type aliyunReceipt struct {
	SendStatus     int
	ErrCode, OutID string
}

// AwaitFailure waits a few seconds for the carrier's reports on the n messages that were just sent to phone under one
// parcel id, and returns the code of one that has failed. It returns "" if all have arrived or nothing is known: only
// 阿里云 can be asked.
func (s *CloudSMS) AwaitFailure(ctx context.Context, phone, id string, n int) string {
	provider, canAsk := s.provider.(aliyun)
	mobiles := record.Mobiles(phone)
	if !canAsk || len(mobiles) == 0 {
		return ""
	}

	ctx, cancel := context.WithTimeout(ctx, receiptsWithin)
	defer cancel()

	for ctx.Err() == nil {
		receipts, answered := provider.queryReceipts(ctx, s.client, mobiles[0])
		delivered := 0
		for _, r := range receipts {
			switch {
			case r.OutID != id:
			case r.SendStatus == aliyunFailed:
				return cmp.Or(providerCode.FindString(r.ErrCode), "无错误代码")
			case r.SendStatus == aliyunDelivered:
				delivered++
			}
		}
		if !answered || delivered >= n {
			break
		}
		wait(ctx, receiptsInterval)
	}

	return ""
}

// queryReceipts returns today's messages to a mobile number. answered is false after any failure, such as a key
// that may only send.
func (a aliyun) queryReceipts(
	ctx context.Context, client *http.Client, mobile string,
) (_ []aliyunReceipt, answered bool) {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, a.URL, nil)
	if err != nil {
		return nil, false
	}

	today := a.now().In(calendar.Zone).Format("20060102")
	query := url.Values{"PhoneNumber": {mobile}, "SendDate": {today}, "PageSize": {"50"}, "CurrentPage": {"1"}}
	r.Header.Set("Accept", "application/json")

	signACS3(r, query, acsCall{
		action:  "QuerySendDetails",
		version: "2017-05-25",
		nonce:   rand.Text(),
		at:      a.now(),
	}, a.Account, a.Secret)

	answer, err := client.Do(r)
	if err != nil {
		return nil, false
	}
	defer answer.Body.Close()

	var said struct {
		Code              string
		SmsSendDetailDTOs struct{ SmsSendDetailDTO []aliyunReceipt }
	}
	err = json.NewDecoder(io.LimitReader(answer.Body, maxReceipts)).Decode(&said)
	return said.SmsSendDetailDTOs.SmsSendDetailDTO, err == nil && said.Code == "OK"
}
