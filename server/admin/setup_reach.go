package admin

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
)

// Unreached is a person whom no reminder reaches outside the console.
type Unreached struct {
	User string `json:"user"`
	Name string `json:"name"`
	Unit string `json:"unit" doc:"the name of the unit of his first post"`
	Why  string `json:"why"`
}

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

	units := map[string]string{}
	var logins []string
	for _, u := range users {
		if len(u.Posts) > 0 {
			logins, units[u.ID] = append(logins, u.ID), u.Posts[0].UnitName
		}
	}

	choices, err := s.Reader.Recipients(ctx, logins)
	if err != nil {
		return item, err
	}
	plans, err := s.Reader.NotifyPlans(ctx)
	if err != nil {
		return item, err
	}

	var mistyped []Unreached // another channel reaches them
	for _, u := range users {
		c, serving := choices[u.ID]
		switch why := c.UnreachableReason(plans.At(district.Path), s.Channels); {
		case !serving:
		case why != "":
			item.Unreached = append(item.Unreached, Unreached{User: u.ID, Name: u.Name, Unit: units[u.ID], Why: why})
		case c.Unknown && slices.Contains(s.Channels, notify.Workplace):
			mistyped = append(mistyped, Unreached{
				User: u.ID,
				Name: u.Name,
				Unit: units[u.ID],
				Why:  c.UnknownAccount() + "；提醒改由其他渠道发送",
			})
		}
	}

	item.Text = "除站内消息外，可用渠道还有" + notify.Titles(s.Channels) + "。"
	item.Link = SetupLink{"通知渠道", "/admin/channels"}
	item.Steps = nil
	if n := len(item.Unreached); n > 0 {
		item.Text += fmt.Sprintf("在任的 %d 人中，有 %d 人须登录后才能获知新待办。", len(logins), n)
	} else {
		item.State, item.Text = setupDone, item.Text+fmt.Sprintf("在任的 %d 人均已设置提醒接收方式。", len(logins))
	}
	if len(mistyped) > 0 {
		item.State, item.Unreached = setupAdvised, append(item.Unreached, mistyped...)
		item.Text += fmt.Sprintf("另有 %d 人的企业微信或钉钉账号需核对。", len(mistyped))
	}

	return item, nil
}
