package reporting

import (
	"gongzhi/internal/access"
	"gongzhi/server/rest"
)

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		// The counts are not limited to certain roles. That would narrow what they count, and the numbers would no
		// longer match the case lists that they link to.
		rest.Get("/briefing", "briefing", access.Sees, "总览", rest.Bind(s.getBriefing)).
			Described("各数值均为办件数，等于 GET /cases 按 held_by=own 和相应的 area、kind、focus、late_on、on_time 及期间列出的行数。"),
		rest.Get("/briefing.docx", "briefingFile", access.Sees, "下载办理情况简报", rest.Bind(s.exportBriefing)).
			Described("内容与总览相同，另列出当前超期的办件。导出记入操作日志。"),
		rest.Get("/overview", "overview", access.Sees, "在办办件统计", rest.Bind(s.getOverview)).
			Described("除 late_tasks 外，各数值均为办件数，等于 GET /cases 按相同的 area、kind、segment、focus 加上 held_by=own 列出的行数。" +
				"超期、卡点和到期只计本岗位监督的单位承办的待办。不含任何个人的统计数据。"),
		rest.Get("/board/deadlines", "dueBoard", access.Sees, "期限看板", rest.Bind(s.getDeadlineBoard)).
			Described("仅列出本岗位监督的单位。每项待办仅归入一列：具体日期，或 overdue、later、paused、undated。已挂起办件的待办归入 paused。off 表示非工作日。"),
		rest.Get("/board/deadlines/tasks", "dueTasks", access.Sees, "期限看板待办明细", rest.Bind(s.listDueTasks)),
		rest.Get("/board/deadlines.xlsx", "dueTasksXLSX", access.Sees, "下载期限看板的待办", rest.Bind(s.dueTasksXLSX)).
			Described("导出整个看板或其中一个单元格的待办。最多 20000 行，超出时返回 422 export.many。"),
		rest.Get("/reports/performance", "performance", access.Sees, "效能报表", rest.Bind(s.getPerformance)).
			Described("期内办结的待办所用的工作日数：收到当日不计，办结当日计入，暂停计时的不计。median、p90 取实际发生的时长。" +
				"转办的计入最后办理的单位，撤回后重新办理的仅计最后一次。late 的分母为 dated。"),
		rest.Get("/reports/performance.xlsx", "performanceXLSX", access.Sees, "下载效能报表",
			rest.Bind(s.performanceXLSX)),

		rest.Get("/registers", "registers", access.Sees, "台账", rest.Bind(s.listRegisters)),
		rest.Get("/registers/rows", "registerRows", access.Sees, "台账记录列表", rest.Bind(s.listRegisterRows)),
		rest.Get("/registers/names", "registerNames", access.SignedIn, "台账名称输入提示",
			rest.Bind(s.suggestRegisterNames)),
		rest.Get("/registers.xlsx", "registerXLSX", access.Sees, "下载台账", rest.Bind(s.registerXLSX)),
		rest.Get("/registers/targets", "registerTargets", access.SignedIn, "可导入的台账",
			rest.Bind(s.listImportTargets)),
		rest.Get("/registers/template", "registerTemplate", access.Starts, "台账模板",
			rest.Bind(s.getRegisterTemplate)),
		rest.Post("/registers/check", "checkRegister", access.Starts, "台账导入前核对", rest.Bind(s.checkRegister)).
			WithoutKey().
			Described("不保存任何数据。文件最大 10 MiB、5000 行。需人工确认的问题列于 questions：请以问题的 id 为键、所选的 value 为值构成 JSON 对象，通过 answers 提交后重新核对。"),
		rest.Post("/registers/imports", "importRegister", access.Starts, "导入台账", rest.Once(s.importRegister)).
			Described("存在未回答的问题，或存在错误行且未设置 skip_bad 时，拒绝导入。"),
		rest.Get("/registers/imports", "registerImports", access.Starts, "台账导入记录",
			rest.Bind(s.listRegisterImports)),
		rest.Delete("/registers/imports/{id}", "withdrawRegisterImport", access.Starts, "撤回台账导入",
			rest.Once(s.withdrawRegisterImport)),
		rest.Get("/indicators", "indicators", access.Sees, "单位指标", rest.Bind(s.computeIndicators)),
		rest.Get("/indicators/items", "indicatorItems", access.Sees, "指标数据来源", rest.Bind(s.listIndicatorItems)),
		rest.Get("/indicators/sheets/{district}", "indicatorSheet", access.Administers, "区级指标设置",
			rest.Bind(s.getScorecard)),
		rest.Put("/indicators/sheets/{district}", "saveIndicatorSheet", access.Administers, "修改指标",
			rest.Once(s.saveScorecard)),
	}
}
