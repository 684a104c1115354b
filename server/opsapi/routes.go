package opsapi

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var (
	watch   = policy.Policy{Who: policy.InRole, Roles: access.Watchers, Object: policy.Visible}
	operate = policy.Policy{Who: policy.InRole, Roles: access.Operators, Object: policy.Visible}
	decide  = policy.Policy{Who: policy.InRole, Roles: access.Deciders, Object: policy.Visible}
	confirm = policy.Policy{Who: policy.InRole, Roles: access.Confirmers, Object: policy.Visible}
	ownView = policy.Policy{Who: policy.InRole, Roles: access.Watchers, Object: policy.Own}
)

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/incidents", "incidents", watch, "运行监控", rest.Bind(s.listIncidents)).
			Described("每个原因列为一行，按种类的严重程度排序，同种类按时间先后排序。state 为空时返回未解决的卡点，resolved 按解决时间倒序，all 返回全部。" +
				"cases 仅列出本人可查看的办件，count 为总数。"),
		rest.Get("/incidents/counts", "incidentCounts", watch, "运行监控计数", rest.Bind(s.getIncidentCounts)).
			Described("各种类、各状态、各单位的件数（代码为空表示系统），近 14 日每天新增和解决的件数。"),
		rest.Get("/incidents/runs", "incidentRuns", watch, "最近一次检测记录", rest.Bind(s.getDetectorRuns)).
			Described("返回各项检测的最近一次运行情况。lag 为清单可能滞后的秒数，-1 表示有检测从未成功；超过 120 表示清单已过时，通常因数据库或引擎无法连接所致。"),
		rest.Get("/ops/rows", "monitorRows", watch, "运行监控表", rest.Bind(s.getMonitor)).
			Described("卡点涉及的每项待办或每件办件列为一行，超期的待办均有一行，最多 1000 行。late_cases、piles 和 reasons 不受筛选影响。"),
		rest.Get("/ops/health", "opsHealth", policy.Policy{
			Who:   policy.InRole,
			Roles: access.Watchers,
		}, "程序、队列、数据库和引擎状态", rest.Bind(s.getHealth)).
			Described("各组件分别查询，2 秒内未响应的在各自的 error 中说明；结果缓存 3 秒。lag、outbox_lag 为按服务器时间计算的秒数。" +
				"state：taken 表示有流程处理服务接收任务，slow 表示未及时接收，deserted 表示无服务接收。"),
		rest.Post("/incidents/sweep", "sweepIncidents", policy.Policy{
			Who:   policy.InRole,
			Roles: access.Operators,
		}, "立即检测", rest.Bind(s.sweepNow)).
			Described("最多等待 10 秒；done 为 false 表示仍在进行。"),
		rest.Get("/incidents/{id}", "incident", watch, "卡点详情", rest.Bind(s.getIncident)),
		rest.Post("/incidents/{id}/acknowledge", "acknowledgeIncident", operate, "登记知悉",
			rest.Once(s.acknowledgeIncident)),
		rest.Post("/incidents/{id}/assign", "assignIncident", operate, "指定跟进人", rest.Once(s.assignIncident)).
			Described("跟进人须担任本区的运行监控、系统管理、审计或督查岗位。"),
		rest.Post("/incidents/{id}/comment", "commentIncident", operate, "备注", rest.Once(s.commentIncident)),
		rest.Post("/incidents/{id}/resolve", "resolveIncident", operate, "人工关闭", rest.Once(s.resolveIncident)).
			Described("关闭后，仅在原因消除后再次出现或涉及的办件增加时重新打开。"),
		rest.Post("/incidents/{id}/remedies", "remedyIncident", operate, "处置", rest.Once(s.repairIncident)).
			Described("处置后立即检测。outcome：mended 原因已消除；gone 原因已消除，但与本次处置无关；" +
				"waiting 至 until 后仍未检出，才视为消除；stands 仍存在；closed 已人工关闭；unknown 检测未完成。" +
				"标记为 second 的处置返回 pending，待他人复核。"),
		rest.Post("/cases/{number}/remedies", "proposeCaseRemedy", operate, "提出终止办件或退回到环节",
			rest.Once(s.proposeCaseRepair)).
			Described("返回 pending，经另一名运行监控或督查人员复核后执行。"),
		rest.Get("/remedies", "remedies", watch, "待复核的处置和任职", rest.Bind(s.listProposals)),
		rest.Post("/remedies/{id}/confirm", "confirmRemedy", decide, "复核同意并执行", rest.Once(s.confirmProposal)).
			Described("复核人不得为提出人。同意即以提出人的名义执行。"),
		rest.Post("/remedies/{id}/decline", "declineRemedy", decide, "复核不同意", rest.Once(s.declineProposal)),
		rest.Get("/batches", "batches", watch, "批量处置", rest.Bind(s.listBatches)),
		rest.Post("/batches", "createBatch", operate, "选定一批办件并预览", rest.Once(s.createBatch)).
			Described("rows、cases、incidents 三选一。选定后范围不再变化，最多 1000 件；预览不执行实际操作。"),
		rest.Get("/batches/remedies", "batchRemedies", watch, "批量处置方式", rest.Bind(s.listBatchRepairs)),
		rest.Get("/batches/{id}", "batch", watch, "批量处置详情", rest.Bind(s.getBatch)),
		rest.Get("/batches/{id}/items", "batchItems", watch, "批量处置结果明细", rest.Bind(s.listBatchItems)).
			Described("plan 为预览说明，text 为结果。skipped 表示选定或执行时不满足条件，failed 表示系统出错。"),
		rest.Post("/batches/{id}/confirm", "confirmBatch", confirm, "复核批量处置", rest.Once(s.confirmBatch)).
			Described("标记为 second 的处置须先由他人整批复核；复核人不得执行。"),
		rest.Post("/batches/{id}/run", "runBatch", operate, "开始执行", rest.Once(s.startDraftBatch)).
			Described("各办件均以执行人的名义办理，编号由批号、办件和待办生成，中断后重新运行不会重复执行。执行人离岗后，本批次自动停止。"),
		rest.Post("/batches/{id}/stop", "stopBatch", operate, "停止执行", rest.Once(s.stopBatch)),
		rest.Post("/batches/{id}/resume", "resumeBatch", operate, "继续执行", rest.Once(s.resumeBatch)),
		rest.Get("/cases/{number}/inside", "caseInside", watch, "办件的引擎状态", rest.Bind(s.getWorkflowState)).
			Described("返回历史长度、未完成的动作、尝试次数和最近一次错误。url 为 Temporal 控制台中的地址。"),
		rest.Get("/views", "views", ownView, "保存的视图", rest.Bind(s.listViews)),
		rest.Get("/views/{id}", "view", watch, "凭链接打开视图", rest.Bind(s.getView)),
		rest.Put("/views/{id}", "saveView", ownView, "保存视图", rest.Once(s.saveView)).
			Described("编号由保存人指定，每人最多 100 个。持有链接的工作人员均可打开。"),
		rest.Delete("/views/{id}", "deleteView", ownView, "删除视图", rest.Once(s.deleteView)),
	}
}
