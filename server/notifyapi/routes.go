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
			Described("through 是看见的最新一条，其后来的仍是未读。"),
		rest.Get("/me/notify", "notifyChoice", access.Owns, "我的通知设置", rest.Bind(s.getPreferences)).
			Described("available 说明哪些渠道没有配置。lost 是机器人的地址和密钥已不能解密，要重新填写。" +
				"refusal 是机器人拒绝最近一条消息的原因，附厂商原话。"),
		rest.Put("/me/notify", "saveNotifyChoice", access.Owns, "修改我的通知设置", rest.Bind(s.savePreferences)).
			WithoutKey().
			Described("整体替换；secret 不写就不变，从不读出。站内总是开着。follow 为真的，channels 以外再加本区为各种消息定的渠道；address、phone 不写就用账号上的。选了没有配置的渠道 422 notify.unconfigured。"),
		rest.Post("/me/notify/trial", "tryRobot", access.Owns, "给我的机器人发一条测试消息", rest.Once(s.tryRobot)).
			Described("给已保存的机器人发一条，当场回答收下没有。"),
		rest.Get("/cases/{number}/deliveries", "deliveries", access.Sees, "通知送达记录", rest.Bind(s.caseDeliveries)).
			Described("告诉了谁、哪个渠道、何时发出、何时读、为什么没送到；没有地址。" +
				"sent 是对方服务器已收下，dropped 是发出以前待办已经办结，held 以前不发。"),
		rest.Post("/cases/{number}/deliveries/{id}/retry", "retryDelivery", operate, "重发没有送达的通知",
			rest.Once(s.retryDelivery)).
			Described("只对 failed 的。"),
		rest.Get("/notify/channels", "notifyChannels", access.Administers, "本区各种消息的渠道",
			rest.Bind(s.getChannelPlan)),
		rest.Put("/notify/channels", "saveNotifyChannels", access.Administers, "修改本区各种消息的渠道",
			rest.Once(s.saveChannelPlan)).
			Described("没写的不变。用于没有自己选渠道的人；区里没有改过的，照市里的。"),
		rest.Get("/notify/templates", "notifyTemplates", access.Administers, "通知模板", rest.Bind(s.listTemplates)),
		rest.Get("/notify/templates/{kind}", "notifyTemplate", access.Administers, "一种通知的模板",
			rest.Bind(s.getTemplate)),
		rest.Put("/notify/templates/{kind}", "saveNotifyTemplate", access.Administers, "修改通知模板",
			rest.Once(s.saveTemplate)).
			Described("用示例试填，填不了的拒绝（422 notify.template，errors 指明是 subject 还是 text）。" +
				"改成与 default 相同就是恢复。"),
		rest.Post("/notify/templates/{kind}/preview", "previewNotifyTemplate", access.Administers, "预览通知模板",
			rest.Bind(s.previewTemplate)).WithoutKey().
			Described("三份示例：内容齐全、内容最少、名称里有标记。"),
		rest.Get("/notify/health", "notifyHealth", policy.Policy{
			Who:   policy.InRole,
			Roles: access.Watchers,
		}, "通知发送情况", rest.Bind(s.getNotifyHealth)).
			Described("ran 超过一分钟没动，或者 outbox 一直增长：worker 没在运行，或引擎不通。nobody 是发给没有人担任的岗位的。"),
	}
}
