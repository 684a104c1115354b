package admin

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func (s *Service) routes() []rest.Route {
	officers := policy.Policy{Who: policy.InRole, Roles: procedure.SeparatedRoles(), Object: policy.Visible}
	return []rest.Route{
		rest.Get("/units", "units", access.SignedIn, "单位", rest.Bind(s.listUnits)).ForSystems(record.Scopes()...),
		rest.Post("/units", "createUnit", access.Administers, "新建单位", rest.Once(s.createUnit)),
		rest.Put("/units/{code}", "changeUnit", access.Administers, "修改单位", rest.Once(s.changeUnit)).
			Described("未提供的字段不变。更名立即生效，已记录的名称不变。停用的单位可办完现有待办，不再发起办件，也不再接收办件、待办、任职和下级单位。" +
				"下级仍在使用时不可停用，上级已停用时不可恢复。"),
		rest.Post("/units/{code}/reorganisation/preview", "previewReorganisation", access.Administers,
			"预览单位划转或合并的影响", rest.Bind(s.previewReorganisation)).
			WithoutKey().Described("不保存数据。"),
		rest.Post("/units/{code}/reorganisation", "reorganise", access.Administers, "划转或合并单位",
			rest.Once(s.reorganise)).
			Described("move：to 是新的上级；merge：to 是并入的同级单位。在办的办件照常办理，已办结的保留当时的名称。"),
		rest.Get("/units/{code}/people", "unitPeople", access.SignedIn, "单位人员", rest.Bind(s.listUnitPeople)),
		rest.Get("/people", "people", access.SignedIn, "按姓名、岗位、单位查找人员", rest.Bind(s.findPeople)),
		rest.Get("/users", "users", access.SignedIn, "人员检索", rest.Bind(s.listUsers)).
			Described(
				"系统管理员仅可查看本区账号，市级管理员可查看全市账号；无岗位的账号归属最后任职的区或创建人所在的区。",
			),
		rest.Post("/users", "createUser", access.Administers, "新建账号", rest.Once(s.createUser)).WithSecretBody(),
		rest.Put("/users/{id}", "changeUser", access.Administers, "修改账号", rest.Once(s.changeUser)).WithSecretBody().
			Described("在其他区也有岗位时返回 409 user.elsewhere，须由市级系统管理员修改。" +
				"三员均任命后，重置三员及督查、区城运中心的密码或恢复其账号，停用三员及督查的账号，均须单独提交并经他人复核，waits 为真。"),
		rest.Delete("/users/{id}/factor", "resetFactor", access.Administers, "清除他人的动态口令",
			rest.Once(s.resetFactor)).
			Described("涉及系统管理、运行监控、审计岗位时，视同重置密码，须经他人复核。"),
		rest.Get("/users/{id}/identity", "userIdentity", access.Administers, "账号绑定的统一身份认证",
			rest.Bind(s.getUserIdentity)),
		rest.Put("/users/{id}/identity", "bindIdentity", access.Administers, "为账号绑定统一身份认证的登录名",
			rest.Once(s.bindIdentity)).
			Described("替换原有绑定；login 为空表示解除，此后按账号名匹配。视同重置密码，受保护的岗位须经他人复核，waits 为真。"),
		rest.Get("/users/{id}/contact", "userContact", access.Administers, "账号的联系方式",
			rest.Bind(s.getUserContact)),
		rest.Put("/users/{id}/contact", "changeContact", access.Administers, "修改账号的联系方式",
			rest.Once(s.changeContact)).
			Described("未提供的字段不变，空字符串表示清除。workplace 可用于登录，修改视同重置密码：涉及受保护的岗位或本人时须经他人复核，waits 为真。"),
		rest.Get("/users/{id}/handover", "openWork", access.Administers, "待交接的岗位和待办",
			rest.Bind(s.getOpenWork)),
		rest.Post("/users/{id}/handover", "handOver", access.Administers, "交接工作", rest.Once(s.handOver)),
		rest.Get("/staff/table", "staffTable", access.Administers, "单位、人员和岗位的导入模板",
			rest.Bind(s.getStaffTemplate)),
		rest.Post("/staff/check", "checkStaff", access.Administers, "单位、人员和岗位导入前核对",
			rest.Bind(s.checkStaff)).WithoutKey(),
		rest.Post("/staff", "importStaff", access.Administers, "导入单位、人员和岗位", rest.Bind(s.importStaff)).
			WithoutKey(),
		rest.Post("/posts", "createPost", access.Administers, "任职", rest.Once(s.createPost)).
			Described("本区系统管理、运行监控、审计均任命后，再任命上述岗位、督查、区城运中心或为本人任职，须经他人复核：waits 为真，并列入待复核的事项。" +
				"同一人不得兼任三员中的两个岗位，否则返回 409 post.apart。" +
				"与本人在同一岗位的任期重叠时，合并为一个任期，返回原任职。"),
		rest.Delete("/posts/{id}", "endPost", access.Administers, "免去岗位", rest.Once(s.endPost)).
			Described("最后一位系统管理员的岗位不可免去，返回 409 post.last_admin。自设岗位的各项职责一并免去。" +
				"三员均任命后，免去三员或督查须经他人复核，返回 202。"),
		rest.Put("/posts/{id}/placement", "placePost", access.Administers, "修改任职的科室和上级",
			rest.Once(s.placePost)).
			Replacing().
			Described("整体替换原设置。上级关系形成循环时返回 409 post.cycle。三员均任命后，修改本人的设置，或将本人设为他人的科室负责人、上级，须经他人复核，waits 为真。"),
		rest.Post("/post-types/levels", "confirmLevels", access.Administers, "确认自设岗位的层级",
			rest.Once(s.confirmLevels)).
			Described("层级取自 /post-types 的 proposed_levels。多个层级均有人任职时，按层级拆分岗位。"),
		rest.Get("/post-types", "postTypes", access.Administers, "内置岗位和自设岗位", rest.Bind(s.listPostTypes)),
		rest.Post("/post-types", "createCustomPost", access.Administers, "新设岗位", rest.Once(s.createCustomPost)).
			Described("系统管理、运行监控、审计不得作为职责，否则返回 422 custom_post.separated。"),
		rest.Put("/post-types/{id}", "changeCustomPost", access.Administers, "修改自设岗位",
			rest.Once(s.changeCustomPost)).
			Described("对在任人员立即生效。拟取消的职责仍有待办时，返回 409 custom_post.open_tasks。"),
		rest.Delete("/post-types/{id}", "deleteCustomPost", access.Administers, "删除自设岗位",
			rest.Once(s.deleteCustomPost)).
			Described("在任人员同时免去。仍有待办时，返回 409 custom_post.open_tasks。"),
		rest.Get("/setup", "setup", access.Administers, "开始使用", rest.Bind(s.getSetup)).
			Described("返回本区已完成和待完成的设置、各事项所需岗位及空缺情况，不含未开通的事项。"),
		rest.Put("/setup", "changeSetup", access.Administers, "开通事项，确认本地规定", rest.Once(s.changeSetup)).
			Replacing().
			Described("未提供的字段不变。未开通的事项不在页面显示，也不检查其岗位；在办件照常办理，经接口发起的办件照常受理。"),
		rest.Post("/setup/passwords", "reissuePasswords", access.Administers, "重发初始密码",
			rest.Bind(s.reissuePasswords)).WithoutKey().
			Described("仅限本人新建或导入且尚未修改密码的账号，不视为重置。原初始密码失效，新密码仅在本次响应中返回。"),
		rest.Get("/site", "siteInfo", access.Administers, "网站信息", rest.Bind(s.getSiteInfo)),
		rest.Put("/site", "saveSiteInfo", access.Administers, "修改网站信息", rest.Once(s.saveSiteInfo)).
			Replacing().
			Described("整体替换原设置，立即生效。各区共用，设有市级系统管理员时须由其修改，否则返回 403 admin.city。"),
		rest.Post("/backup-phrase", "offerPhrase", access.Administers, "生成备份的恢复口令", rest.Bind(s.offerPhrase)).
			WithoutKey().Described("确认后才生效，确认前重复请求返回同一口令。集群、演示和已设置备份口令的系统返回 409 phrase.unused。"),
		rest.Put("/backup-phrase", "confirmPhrase", access.Administers, "确认备份的恢复口令", rest.Bind(s.confirmPhrase)).
			WithoutKey().Described("与生成的口令不一致时返回 422 phrase.wrong；其他系统管理员已确认口令或系统重启后返回 409 phrase.outdated。确认后随即备份一次，此后的备份均用该口令加密。"),
		rest.Get("/founding", "founding", access.Public, "系统启用状态", rest.Bind(s.getFounding)),
		rest.Post("/founding", "found", access.Public, "创建本区和首位管理员", rest.Bind(s.found)).WithoutKey().
			Described("secret 是程序启动时显示的启用码。已有任职记录时，返回 409 founding.done。"),

		rest.Get("/officers", "officers", officers, "三员分立情况", rest.Bind(s.getOfficers)).
			Described("notes 为待补正事项：三个岗位未分设或空缺、账号待核实身份、一人兼任两个岗位、最后一位系统管理员任期将满、重复任职未全部免去。"),
		rest.Get("/account-checks", "accountChecks", officers, "待核实身份的账号", rest.Bind(s.listAccountChecks)).
			Described("新建或重置的账号在核实前，与经手人及其新建或重置的其他账号视为同一人，返回 409 account.same_person。审批不受限制；会签仅限制重置过的账号。"),
		rest.Post("/account-checks", "verifyAccounts", officers, "身份核实", rest.Once(s.verifyAccounts)).
			Described("changes 是所选账号的全部变动的 id。任一账号无法核实时，全部不保存。"),
		rest.Get("/notify/unreached", "unreached", policy.Policy{
			Who:   policy.InRole,
			Roles: access.Watchers,
		}, "提醒无法送达的人员和岗位", rest.Bind(s.listUnreached)).
			Described("people 为站外渠道均无法送达新待办的在任人员，posts 为通知发出时无人接收的岗位。不含联系方式。"),
		rest.Get("/deeds", "deeds", access.Audits, "操作日志", rest.Bind(s.listAuditEntries)).
			Described(
				"返回本区及各区共用内容（工作日历、通知模板）的日志，按时间倒序排列。日志不可修改；每条的 hash 涵盖本条及此前全部记录。" +
					"不含密码、密钥。超过保存期限的日志按月整体删除。" +
					"未按 person、thing、case 或 kind 查询时，不含查阅办件（reading）的记录。",
			),
		rest.Get("/deeds.xlsx", "deedsXLSX", access.Audits, "下载操作日志", rest.Bind(s.exportAuditLog)),
		rest.Get("/deeds/verify", "verifyDeeds", access.Audits, "校验操作日志", rest.Bind(s.verifyAuditLog)).
			Described("逐条校验已保存的日志，broken 为空表示未被改动。"),
		rest.Get("/me/sign-ins", "signIns", access.Owns, "我的登录记录", rest.Bind(s.ownSignIns)).
			Described("最近 50 次，含失败记录。"),

		rest.Get("/calendars", "calendars", access.SignedIn, "工作日历", rest.Bind(s.listCalendars)),
		rest.Post("/calendars/read", "readCalendar", access.Administers, "读取一年的放假安排",
			rest.Bind(s.readCalendar)).WithoutKey().
			Described("text 是通知全文、通行的 days／isOffDay 格式或本系统的 JSON。不保存数据。"),
		rest.Get("/calendars/changes", "calendarChanges", access.Administers, "与现行工作日历不一致的期限",
			rest.Bind(s.listMovedDeadlines)),
		rest.Post("/calendars/redate", "redate", access.Administers, "按现行工作日历重算期限", rest.Once(s.redate)).
			Described(
				"须提供 cases 或 all，以及 reason。每次最多 1000 件，left 为剩余件数，pending 为稍后完成的件数。已公告的截止日不变。",
			),
		rest.Post("/calendars/{year}/preview", "previewCalendar", access.Administers, "预览载入年度工作日历的影响",
			rest.Bind(s.previewCalendar)).WithoutKey().
			Described("返回变更的日期及在办件变更前后的期限，不保存数据。"),
		rest.Put("/calendars/{year}", "saveCalendar", access.Administers, "载入年度工作日历",
			rest.Once(s.saveCalendar)).
			Replacing().
			Described("暂定的期限随后自动重算，已确定的期限不变。version 为空字符串时由服务器编号。"),

		rest.Get("/rules", "rules", access.Administers, "本区现行的规则和历次版本", rest.Bind(s.getDistrictRules)),
		rest.Post("/rules/check", "checkRules", access.Administers, "预览本区规则修改的影响",
			rest.Bind(s.checkRules)).WithoutKey().
			Described("不保存数据。problems 为空时方可提交。"),
		rest.Post("/rules/proposal", "proposeRules", access.Administers, "提交本区规则修改",
			rest.Once(s.proposeRules)).
			Described("系统管理、运行监控、审计中的另一人在 /remedies 复核后生效，仅适用于此后发起的办件。每个区同时仅可有一项修改待复核。"),
		rest.Delete("/rules/proposal", "withdrawRules", access.Administers, "撤回待复核的规则修改",
			rest.Once(s.withdrawRuleProposal)),
		rest.Get("/rules/file", "exportRules", access.Administers, "导出本区的规则", rest.Bind(s.exportRules)),
		rest.Post("/rules/import", "importRules", access.Administers, "读取规则文件", rest.Bind(s.importRules)).
			WithoutKey().
			Described("text 为导出的文件或本程序的规则配置文件。不保存数据，返回的 choices 仍须提交并复核。"),
		rest.Post("/rules/preview", "previewRules", access.Administers, "预览新版规则配置的影响",
			rest.Bind(s.previewRules)).WithoutKey(),
	}
}
