package server

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var (
	demoUse     = policy.Policy{Who: policy.SignedIn, Object: policy.DemoOnly}
	demoOperate = policy.Policy{Who: policy.InRole, Roles: access.Operators, Object: policy.DemoOnly}
)

// routes returns the server's own routes, which belong to no module: the demo's, clock, live stream, the
// site's footer and OpenAPI document.
func (s *Server) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/demo/faults", "demoFaults", demoOperate, "演示故障", rest.Bind(s.listFaults)),
		rest.Put("/demo/faults/{fault}", "setDemoFault", demoOperate, "制造或排除演示故障", rest.Once(s.setFault)).
			Described("各种故障见 docs/handbook/demo.md。重新启动后全部清除。"),
		rest.Get("/demo/cases/{number}/next", "demoNext", demoUse, "下一位办理人（演示）", rest.Bind(s.getNextTurn)),

		rest.Get("/clock", "clock", access.SignedIn, "平台时间", rest.Bind(s.getClock)),
		rest.Post("/clock/jump", "jump", demoUse, "快进（演示）", rest.Once(s.jumpClock)),
		rest.Get("/clock/reminders", "jumpReminders", demoUse, "快进后发出的提醒（演示）", rest.Bind(s.listReminded)),
		rest.Get("/stream", "stream", access.Sees, "实时更新", rest.Bind(s.stream)),
		rest.Get("/public/site", "siteFooter", access.Public, "页面底部的网站信息", rest.Bind(s.getSiteFooter)),
		rest.Get("/openapi.json", "openapi", access.Public, "接口文档", rest.Bind(s.getOpenAPIDocument)),
	}
}
