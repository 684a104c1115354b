package channel

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure/plaintext"
)

// This file interprets the responses of the group chat robots of DingTalk (钉钉), WeCom (企业微信) and Feishu (飞书),
// and tells permanent refusals from those that a retry may overcome.

// Reasons for refusals that no retry helps.
const (
	wrongRules   = "关键词、加签或 IP 设置不符"
	wrongAddress = "地址无效，或机器人已停用、已移出群"
	wrongContent = "消息中的链接或内容未通过对方检查"
)

// permanentRefusals maps the vendors' codes of such refusals to their reasons. Other codes, such as rate
// limits, are transient.
var permanentRefusals = map[notify.Form]map[int64]string{
	notify.DingTalk: {
		310000: wrongRules,
		300001: wrongAddress, 300005: wrongAddress, 400101: wrongAddress, // no such token
		// the group is dissolved; the robot is off, or gone
		400013: wrongAddress, 400102: wrongAddress, 400106: wrongAddress,
		430101: wrongContent, 430102: wrongContent, 430103: wrongContent, 430104: wrongContent,
	},
	notify.WeCom: {93000: wrongAddress, 93004: wrongAddress, 93008: wrongAddress},
	notify.Feishu: {
		19021: wrongRules, 19022: wrongRules, 19024: wrongRules, // signature, address, keyword
		19001: wrongAddress,
	},
}

// checkRobotResponse returns the error in the body of a robot's response, or nil. Robots also refuse with status 200.
func checkRobotResponse(form notify.Form, text []byte) error {
	if form == notify.Plain {
		return nil
	}

	var said struct {
		ErrCode *int64 `json:"errcode"` // WeCom, DingTalk
		ErrMsg  string `json:"errmsg"`
		Code    *int64 `json:"code"` // Feishu
		Msg     string `json:"msg"`
		Status  *int64 `json:"StatusCode"`
		Message string `json:"StatusMessage"`
	}
	if err := json.Unmarshal(text, &said); err != nil {
		return errors.New("无法解析机器人的响应")
	}

	for _, a := range []struct {
		code  *int64
		words string
	}{{said.ErrCode, said.ErrMsg}, {said.Code, said.Msg}, {said.Status, said.Message}} {
		if a.code == nil {
			continue
		}
		if *a.code == 0 {
			return nil
		}
		words := fmt.Sprintf("代码 %d", *a.code)
		if w := cleanVendorText(a.words); w != "" {
			words += "，返回信息「" + w + "」"
		}
		if why := permanentRefusals[form][*a.code]; why != "" {
			return &retry.PermanentError{Reason: "机器人拒绝接收：" + why + "（" + words + "）"}
		}
		return errors.New("机器人拒绝接收（" + words + "）")
	}

	return errors.New("无法解析机器人的响应")
}

// maxVendorText is how many characters of a vendor's error text are stored.
const maxVendorText = 120

// cleanVendorText returns a vendor's error text on one short line, without the request id and other varying hints that
// 企业微信 appends.
func cleanVendorText(words string) string {
	words, _, _ = strings.Cut(words, ", hint:")
	words = strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, words))
	return plaintext.Excerpt(words, maxVendorText)
}
