package admin

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

func (s *Service) routes() []rest.Route {
	officers := policy.Policy{Who: policy.InRole, Roles: procedure.SeparatedRoles(), Object: policy.Visible}
	return []rest.Route{
		rest.Get("/units", "units", access.SignedIn, "单位", rest.Bind(s.listUnits)).ForSystems(record.Scopes()...),
		rest.Post("/units", "createUnit", access.Administers, "新建单位", rest.Once(s.createUnit)),
		rest.Put("/units/{code}", "changeUnit", access.Administers, "修改单位", rest.Once(s.changeUnit)).
			Described("没写的不变。改名立即生效，已经写进记录的名称不变。停用的单位办完手上的待办，不再发起，也不再接收办件、待办、任职和下级单位。" +
				"下级还在使用的不能停用，上级已停用的不能恢复。"),
		rest.Post("/units/{code}/reorganisation/preview", "previewReorganisation", access.Administers,
			"划转或合并单位会改变什么", rest.Bind(s.previewReorganisation)).
			WithoutKey().Described("什么也不保存。"),
		rest.Post("/units/{code}/reorganisation", "reorganise", access.Administers, "划转或合并单位",
			rest.Once(s.reorganise)).
			Described("move：to 是新的上级；merge：to 是并入的同级单位。在办的办件照常办理，已办结的保留当时的名称。"),
		rest.Get("/units/{code}/people", "unitPeople", access.SignedIn, "单位人员", rest.Bind(s.listUnitPeople)),
		rest.Get("/people", "people", access.SignedIn, "按姓名、岗位、单位找人", rest.Bind(s.findPeople)),
		rest.Get("/users", "users", access.SignedIn, "人员检索", rest.Bind(s.listUsers)).
			Described(
				"系统管理员只看到本区的账号，市级的看到全市的；没有岗位的账号归最后任职的区，或者新建它的人所在的区。",
			),
		rest.Post("/users", "createUser", access.Administers, "新建账号", rest.Once(s.createUser)).WithSecretBody(),
		rest.Put("/users/{id}", "changeUser", access.Administers, "修改账号", rest.Once(s.changeUser)).WithSecretBody().
			Described("在别的区也有岗位的，409 user.elsewhere：由市级的系统管理员修改。" +
				"三个岗位都任命过以后，重置他们和督查、区城运中心的密码或者恢复其账号，停用他们和督查的账号，要第二个人复核：waits 为真，单独提出。"),
		rest.Delete("/users/{id}/factor", "resetFactor", access.Administers, "清除别人的动态口令",
			rest.Once(s.resetFactor)).
			Described("系统管理、运行监控、审计的，同重置密码一样要第二个人复核。"),
		rest.Get("/users/{id}/identity", "userIdentity", access.Administers, "账号绑定的统一身份认证",
			rest.Bind(s.getUserIdentity)),
		rest.Put("/users/{id}/identity", "bindIdentity", access.Administers, "给账号绑定统一身份认证的登录名",
			rest.Once(s.bindIdentity)).
			Described("取代原来的绑定；login 为空是解除，以后按账号名对上。同重置密码一样，受保护的岗位要第二个人复核：waits 为真。"),
		rest.Get("/users/{id}/contact", "userContact", access.Administers, "账号的联系方式",
			rest.Bind(s.getUserContact)),
		rest.Put("/users/{id}/contact", "changeContact", access.Administers, "修改账号的联系方式",
			rest.Once(s.changeContact)).
			Described("没写的不变，空串是清除。workplace 可以用来登录，改它同重置密码一样：受保护的岗位和自己的要第二个人复核，waits 为真。"),
		rest.Get("/users/{id}/handover", "openWork", access.Administers, "一个人要交接的岗位和待办",
			rest.Bind(s.getOpenWork)),
		rest.Post("/users/{id}/handover", "handOver", access.Administers, "交接工作", rest.Once(s.handOver)),
		rest.Get("/staff/table", "staffTable", access.Administers, "单位、人员和岗位的导入模板",
			rest.Bind(s.getStaffTemplate)),
		rest.Post("/staff/check", "checkStaff", access.Administers, "单位、人员和岗位导入前核对",
			rest.Bind(s.checkStaff)).WithoutKey(),
		rest.Post("/staff", "importStaff", access.Administers, "导入单位、人员和岗位", rest.Bind(s.importStaff)).
			WithoutKey(),
		rest.Post("/posts", "createPost", access.Administers, "任职", rest.Once(s.createPost)).
			Described("系统管理、运行监控、审计在本区都任命过以后，再任命其中一个，任命督查、区城运中心，给自己任职，要第二个人复核：waits 为真，出现在待复核的事项里。" +
				"一个人不能同时担任两个，409 post.apart。"),
		rest.Delete("/posts/{id}", "endPost", access.Administers, "免去岗位", rest.Once(s.endPost)).
			Described("最后一位系统管理员的岗位免不去，409 post.last_admin。自设岗位的各项职责一起免去。" +
				"三个岗位都任命过以后，免去他们和督查要第二个人复核：202。"),
		rest.Put("/posts/{id}/placement", "placePost", access.Administers, "修改任职的科室和上级",
			rest.Once(s.placePost)).
			Described("整个取代原来的。上级绕成圈的，409 post.cycle。三个岗位都任命过以后，改自己的，或者使自己成为别人的科室负责人、上级，要第二个人复核：waits 为真。"),
		rest.Post("/post-types/levels", "confirmLevels", access.Administers, "确认自设岗位的层级",
			rest.Once(s.confirmLevels)).
			Described("层级是 /post-types 的 proposed_levels。在几级都有人担任的，分成几个岗位。"),
		rest.Get("/post-types", "postTypes", access.Administers, "内置岗位和自设岗位", rest.Bind(s.listPostTypes)),
		rest.Post("/post-types", "createCustomPost", access.Administers, "新设岗位", rest.Once(s.createCustomPost)).
			Described("系统管理、运行监控、审计不能作为职责，422 custom_post.separated。"),
		rest.Put("/post-types/{id}", "changeCustomPost", access.Administers, "修改自设岗位",
			rest.Once(s.changeCustomPost)).
			Described("对在任的人马上生效。要去掉的职责还有待办的，409 custom_post.open_tasks。"),
		rest.Delete("/post-types/{id}", "deleteCustomPost", access.Administers, "删除自设岗位",
			rest.Once(s.deleteCustomPost)).
			Described("在任的人随之免去。还有待办的，409 custom_post.open_tasks。"),
		rest.Get("/setup", "setup", access.Administers, "开始使用", rest.Bind(s.getSetup)).
			Described("一个区哪些已经设好、还缺什么，每个事项需要哪些岗位、哪里空缺。没有开通的事项不在其中。"),
		rest.Put("/setup", "changeSetup", access.Administers, "开通事项，确认本地规定", rest.Once(s.changeSetup)).
			Described("没写的不变。没有开通的事项，页面不提供，也不查它的岗位；在办的照常办理，经接口发起的照常受理。"),
		rest.Post("/setup/passwords", "reissuePasswords", access.Administers, "重发初始密码",
			rest.Bind(s.reissuePasswords)).WithoutKey().
			Described("只限本人新建或者导入、还没有改过密码的账号，不算重置。原来的初始密码作废，新的只在这次答复里。"),
		rest.Get("/founding", "founding", access.Public, "本系统是否还没有启用", rest.Bind(s.getFounding)),
		rest.Post("/founding", "found", access.Public, "建立本区和第一个管理员", rest.Bind(s.found)).WithoutKey().
			Described("secret 是程序启动时印出的启用码。任命过任何人以后，409 founding.done。"),

		rest.Get("/officers", "officers", officers, "三员分立的情况", rest.Bind(s.getOfficers)).
			Described("notes 是要补正的：三个岗位没有分开或者空缺，有账号等着核实本人，一个人兼任两个，最后一位系统管理员快到期。"),
		rest.Get("/account-checks", "accountChecks", officers, "待核实本人的账号", rest.Bind(s.listAccountChecks)).
			Described("一个人新建或者重置的账号，核实以前同他本人、同他新建或者重置的其他账号不算两个人，409 account.same_person。审批不受限制；会签只拦重置过的账号。"),
		rest.Post("/account-checks", "verifyAccounts", officers, "核实本人", rest.Once(s.verifyAccounts)).
			Described("changes 是所选账号的全部变动的 id。有一个不能核实的，全部不保存。"),
		rest.Get("/deeds", "deeds", access.Audits, "管理记录", rest.Bind(s.listAuditEntries)).
			Described(
				"本区的，和各区共用的（工作日历、通知模板），最近的在前。只增不改；每条的 hash 盖住它和以前的全部。" +
					"密码、密钥不在其中。超过保存期限的按月整体删除。",
			),
		rest.Get("/deeds.xlsx", "deedsXLSX", access.Audits, "下载管理记录", rest.Bind(s.exportAuditLog)),
		rest.Get("/deeds/verify", "verifyDeeds", access.Audits, "校验管理记录的链", rest.Bind(s.verifyAuditLog)).
			Described("从保存的第一条核到最后一条，broken 为空就是没有改动过。"),
		rest.Get("/me/sign-ins", "signIns", access.Owns, "我的登录记录", rest.Bind(s.ownSignIns)).
			Described("最近 50 次，含失败的。"),

		rest.Get("/calendars", "calendars", access.SignedIn, "工作日历", rest.Bind(s.listCalendars)),
		rest.Post("/calendars/read", "readCalendar", access.Administers, "读取一年的放假安排",
			rest.Bind(s.readCalendar)).WithoutKey().
			Described("text 是通知全文、通行的 days／isOffDay 格式或本系统的 JSON。什么也不保存。"),
		rest.Get("/calendars/changes", "calendarChanges", access.Administers, "与现行工作日历不一致的期限",
			rest.Bind(s.listMovedDeadlines)),
		rest.Post("/calendars/redate", "redate", access.Administers, "按现行工作日历重算期限", rest.Once(s.redate)).
			Described(
				"cases 或 all，和 reason。一次至多 1000 件，left 是余下的，pending 是稍后完成的。已公告的末日不动。",
			),
		rest.Post("/calendars/{year}/preview", "previewCalendar", access.Administers, "载入年度工作日历会改变什么",
			rest.Bind(s.previewCalendar)).WithoutKey().
			Described("哪些天会变，哪些在办期限由哪天到哪天。什么也不保存。"),
		rest.Put("/calendars/{year}", "saveCalendar", access.Administers, "载入年度工作日历",
			rest.Once(s.saveCalendar)).
			Described("暂定的期限随后自动重算，已经确定的不动。version 写空串则由服务器编号。"),

		rest.Get("/rules", "rules", access.Administers, "本区现行的规则和历次版本", rest.Bind(s.getDistrictRules)),
		rest.Post("/rules/check", "checkRules", access.Administers, "修改本区的规则会改变什么",
			rest.Bind(s.checkRules)).WithoutKey().
			Described("什么也不保存。problems 为空才能提出。"),
		rest.Post("/rules/proposal", "proposeRules", access.Administers, "提出修改本区的规则",
			rest.Once(s.proposeRules)).
			Described("系统管理、运行监控、审计中的另一人在 /remedies 复核以后生效，只用于此后发起的办件。一个区同时只有一项等复核。"),
		rest.Delete("/rules/proposal", "withdrawRules", access.Administers, "撤回等复核的规则修改",
			rest.Once(s.withdrawRuleProposal)),
		rest.Get("/rules/file", "exportRules", access.Administers, "导出本区的规则", rest.Bind(s.exportRules)),
		rest.Post("/rules/import", "importRules", access.Administers, "读取规则文件", rest.Bind(s.importRules)).
			WithoutKey().
			Described("text 是导出的文件，或者本程序的一个规则包。什么也不保存：得到的 choices 仍须提出、复核。"),
		rest.Post("/rules/preview", "previewRules", access.Administers, "新版规则包会改变什么",
			rest.Bind(s.previewRules)).WithoutKey(),
	}
}
