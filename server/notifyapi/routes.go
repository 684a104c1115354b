package notifyapi

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var operate = policy.Policy{Who: policy.InRole, Roles: access.Operators, Object: policy.Visible}

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/me/messages", "messages", access.Owns, "我的消息", rest.Bind(s.listMessages)),
		rest.Post("/me/messages/{id}/read", "readMessage", access.Owns, "消息已读", rest.Bind(s.markMessageRead)).
			WithoutKey(),
		rest.Post("/me/messages/read-all", "readMessages", access.Owns, "消息全部已读", rest.Bind(s.markMessagesRead)).
			WithoutKey().
			Described("through 为已显示的最新一条，此后的消息仍为未读。"),
		rest.Get("/me/notify", "notifyChoice", access.Owns, "我的通知设置", rest.Bind(s.getPreferences)).
			Described("available 表示各渠道是否已配置。lost 表示机器人的地址和密钥无法解密，须重新填写。" +
				"refusal 是机器人拒绝最近一条消息的原因，附厂商原始提示。"),
		rest.Put("/me/notify", "saveNotifyChoice", access.Owns, "修改我的通知设置", rest.Bind(s.savePreferences)).
			Replacing().
			WithoutKey().
			Described("整体替换；secret 未提供时不变，且不可读取。站内消息始终开启。follow 为真时，除 channels 外另加本区为各类消息设置的渠道；address、phone 未提供时取账号的联系方式。选择未配置的渠道返回 422 notify.unconfigured。"),
		rest.Post("/me/notify/trial", "tryRobot", access.Owns, "向我的机器人发送测试消息", rest.Once(s.tryRobot)).
			Described("向已保存的机器人发送消息，同步返回送达结果。"),
		rest.Get("/cases/{number}/deliveries", "deliveries", access.Sees, "通知送达记录", rest.Bind(s.caseDeliveries)).
			Described("返回接收人、渠道、发送时间、阅读时间及未送达原因，不含地址。" +
				"sent 表示对方服务器已接收，dropped 表示发送前待办已办结，held 所示时间之前不发送。"),
		rest.Post("/cases/{number}/deliveries/{id}/retry", "retryDelivery", operate, "重发未送达的通知",
			rest.Once(s.retryDelivery)).
			Described("仅限状态为 failed 的通知。"),
		rest.Get("/notify/channels", "notifyChannels", access.Administers, "本区各类消息的渠道",
			rest.Bind(s.getChannelPlan)),
		rest.Put("/notify/channels", "saveNotifyChannels", access.Administers, "修改本区各类消息的渠道",
			rest.Once(s.saveChannelPlan)).
			Replacing().
			Described("未提供的字段不变。适用于未自选渠道的人员；本区未修改时沿用市级设置。"),
		rest.Get("/notify/templates", "notifyTemplates", access.Administers, "通知模板", rest.Bind(s.listTemplates)),
		rest.Get("/notify/templates/{kind}", "notifyTemplate", access.Administers, "通知模板详情",
			rest.Bind(s.getTemplate)),
		rest.Put("/notify/templates/{kind}", "saveNotifyTemplate", access.Administers, "修改通知模板",
			rest.Once(s.saveTemplate)).
			Replacing().
			Described("使用示例校验，未通过时拒绝保存（422 notify.template，errors 指明是 subject 还是 text）。" +
				"内容与 default 相同即恢复默认。"),
		rest.Post("/notify/templates/{kind}/preview", "previewNotifyTemplate", access.Administers, "预览通知模板",
			rest.Bind(s.previewTemplate)).WithoutKey().
			Described("三份示例：内容齐全、内容最少、名称含有标记。"),
		rest.Get("/notify/health", "notifyHealth", policy.Policy{
			Who:   policy.InRole,
			Roles: access.Watchers,
		}, "通知发送情况", rest.Bind(s.getNotifyHealth)).
			Described("ran 超过一分钟未更新或 outbox 持续增长，表示 worker 未运行或引擎无法连接。nobody 为发往空缺岗位的通知。"),
	}
}
