package auth

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var demoPublic = policy.Policy{Who: policy.Public, Object: policy.DemoOnly}

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Post("/session", "login", access.Public, "登录", rest.Bind(s.login)).WithoutKey(),
		rest.Delete("/session", "logout", access.OwnsBeforeSetup, "退出", rest.Bind(s.logout)).WithoutKey(),
		rest.Get("/sso", "offerSSO", access.Public, "统一身份认证接入状态", rest.Bind(s.offerSSO)),
		rest.Post("/sso/attempts", "beginSSO", access.Public, "前往统一身份认证", rest.Bind(s.beginSSO)).WithoutKey(),
		rest.Post("/sso/session", "finishSSO", access.Public, "使用统一身份认证登录", rest.Bind(s.finishSSO)).
			WithoutKey(),
		rest.Delete("/sso/session", "leaveSSO", access.OwnsBeforeSetup, "同时退出本系统和统一身份认证",
			rest.Bind(s.leaveSSO)).WithoutKey(),
		rest.Post("/workplace/attempts", "beginWorkplace", access.Public, "发起企业微信或钉钉登录",
			rest.Bind(s.beginWorkplace)).WithoutKey(),
		rest.Post("/workplace/session", "finishWorkplace", access.Public, "使用企业微信或钉钉登录",
			rest.Bind(s.finishWorkplace)).WithoutKey(),
		rest.Get("/session/notice", "signInNotice", access.Public, "登录前的个人信息告知", rest.Bind(s.signInNotice)),
		rest.Get("/session", "me", access.OwnsBeforeSetup, "当前用户", rest.Bind(s.getMe)),
		rest.Put("/session/post", "switchPost", access.Owns, "切换岗位", rest.Once(s.switchPost)),
		rest.Put("/session/password", "changePassword", access.OwnsBeforeSetup, "修改密码",
			rest.Once(s.changePassword)).WithSecretBody(),
		rest.Post("/session/proof", "prove", access.OwnsBeforeSetup, "再次确认身份", rest.Bind(s.reauthenticate)).
			WithoutKey(),
		rest.Get("/session/rules", "signInRules", access.Administers, "登录规则", rest.Bind(s.getSignInRules)),
		rest.Put("/session/rules", "saveSignInRules", access.Administers, "修改登录规则", rest.Once(s.saveSignInRules)).
			Replacing(),
		rest.Get("/demo/accounts", "demoAccounts", demoPublic, "演示账号", rest.Bind(s.listDemoAccounts)),
		rest.Post("/demo/session", "enterDemo", demoPublic, "免密进入演示", rest.Bind(s.enterDemo)).WithoutKey(),

		rest.Get("/me/sessions", "sessions", access.Owns, "我登录的设备", rest.Bind(s.listSessions)),
		rest.Delete("/me/sessions", "endOtherSessions", access.Owns, "退出我登录的其他设备",
			rest.Once(s.endOtherSessions)),
		rest.Delete("/me/sessions/{id}", "endSession", access.Owns, "退出我登录的一台设备", rest.Once(s.endSession)),
		rest.Get("/me/factor", "factor", access.OwnsBeforeSetup, "我的动态口令", rest.Bind(s.getOwnFactor)),
		rest.Post("/me/factor", "prepareFactor", access.OwnsBeforeSetup, "准备动态口令", rest.Bind(s.prepareFactor)).
			WithoutKey(),
		rest.Put("/me/factor", "startFactor", access.OwnsBeforeSetup, "启用动态口令", rest.Bind(s.startFactor)).
			WithoutKey(),
		rest.Delete("/me/factor", "dropFactor", access.Owns, "停用动态口令", rest.Once(s.dropFactor)),
		rest.Post("/me/factor/recoveries", "renewRecoveries", access.Owns, "重新生成恢复码",
			rest.Bind(s.renewRecoveryCodes)).WithoutKey(),

		rest.Get("/delegations", "delegations", access.Owns, "委托授权", rest.Bind(s.listDelegations)),
		rest.Post("/delegations", "createDelegation", access.Owns, "新建委托授权", rest.Once(s.createDelegation)),
		rest.Delete("/delegations/{id}", "revokeDelegation", access.Owns, "收回委托授权",
			rest.Once(s.revokeDelegation)),
	}
}
