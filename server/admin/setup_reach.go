package admin

import (
	"context"
	"fmt"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
)

// channelsItem returns the setup item that lists the external channels, and the post holders whom no such channel
// tells of new tasks.
func (s *Service) channelsItem(ctx context.Context, district record.Unit, users []record.User) (SetupItem, error) {
	item := SetupItem{
		Key:   "channels",
		Title: "通知渠道",
		State: setupAdvised,
		Link:  SetupLink{Label: "设置方法"},
		Text:  "当前仅有站内消息，未登录的人员无法收到提醒。",
		Steps: []string{
			"请运维人员在服务器上设置企业微信、钉钉、邮件或短信，再重启服务。",
			"在人员表中填写手机、邮箱、企业微信或钉钉账号，并在「批量导入」中重新导入。提醒将直接发送给相应人员，无需逐人设置。",
		},
	}

	if len(s.Channels) == 0 {
		return item, nil
	}

	found, err := s.findUnreached(ctx, district.Path, users)
	if err != nil {
		return item, err
	}

	item.Unreached = found.unreached
	item.Text = "除站内消息外，可用渠道还有" + notify.Titles(s.Channels) + "。"
	item.Link = SetupLink{"通知渠道", "/admin/channels"}
	item.Steps = nil
	if n := len(item.Unreached); n > 0 {
		item.Text += fmt.Sprintf("在任的 %d 人中，有 %d 人须登录后才能获知新待办。", found.serving, n)
	} else {
		item.State, item.Text = setupDone, item.Text+fmt.Sprintf("在任的 %d 人均已设置提醒接收方式。", found.serving)
	}
	if len(found.mistyped) > 0 {
		item.State, item.Unreached = setupAdvised, append(item.Unreached, found.mistyped...)
		item.Text += fmt.Sprintf("另有 %d 人的企业微信或钉钉账号需核对。", len(found.mistyped))
	}

	return item, nil
}
