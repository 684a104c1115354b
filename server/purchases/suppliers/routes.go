package suppliers

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var (
	buyerPolicy       = policy.Policy{Who: policy.InRole, Roles: access.Buyers}
	decideResetPolicy = policy.Policy{Who: policy.InRole, Roles: resetDeciderRoles()}
	listResetsPolicy  = policy.Policy{Who: policy.InRole, Roles: append(resetDeciderRoles(), access.Buyers...)}
)

// Routes returns the JSON routes through which officials handle suppliers' accounts.
func (s *Service) Routes() []rest.Route {
	return []rest.Route{
		rest.Get("/suppliers", "suppliers", buyerPolicy, "供应商", rest.Bind(s.listSuppliers)),
		rest.Post("/suppliers/{id}/mandates/{mandate}", "judgeMandate", buyerPolicy, "核实供应商的授权委托书",
			rest.Once(s.reviewMandate)),
		rest.Get("/suppliers/{id}/mandates/{mandate}", "mandateFile", buyerPolicy, "下载供应商的授权委托书",
			rest.Bind(s.downloadMandate)),
		rest.Post("/suppliers/{id}/reset", "giveResetCode", buyerPolicy, "申请重设供应商的密码",
			rest.Bind(s.requestResetByID)).WithoutKey().
			Described("仅限与本单位有业务往来的供应商。重设码经他人复核同意后方可使用。"),
		rest.Post("/supplier-resets", "requestSupplierReset", buyerPolicy, "按信用代码申请重设供应商的密码",
			rest.Bind(s.requestResetByCode)).WithoutKey().
			Described("无论该代码是否已注册，响应均相同。"),
		rest.Get("/supplier-resets", "supplierResets", listResetsPolicy, "重设供应商密码的申请",
			rest.Bind(s.listResets)),
		rest.Post("/supplier-resets/{id}", "decideSupplierReset", decideResetPolicy, "复核重设供应商密码的申请",
			rest.Once(s.decideReset)),
	}
}
