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
			Described("一个原因一行。危害大的种类在前，同种类早的在前；state 空是没有解决的，resolved 按解决时间倒排，all 全部。" +
				"cases 只列本人看得到的办件，count 是全部。"),
		rest.Get("/incidents/counts", "incidentCounts", watch, "运行监控计数", rest.Bind(s.getIncidentCounts)).
			Described("各种类、各状态、各单位的件数（空代码是机器），近 14 日每天新增和解决的件数。"),
		rest.Get("/incidents/runs", "incidentRuns", watch, "检测的最近一次运行", rest.Bind(s.getDetectorRuns)).
			Described("每个检测的上一次运行。lag 是清单可能落后的秒数，-1 是有一个从没成功过；超过 120 时清单是旧的，多半是数据库或引擎不通。"),
		rest.Get("/ops/health", "opsHealth", policy.Policy{
			Who:   policy.InRole,
			Roles: access.Watchers,
		}, "程序、队列、数据库和引擎的情况", rest.Bind(s.getHealth)).
			Described("各部分各问各的，2 秒内没有答案的在自己的 error 里说明；答案保留 3 秒。lag、outbox_lag 是机器时间的秒数。" +
				"state：taken 有程序在取，slow 没有及时取走，deserted 没有程序在取。"),
		rest.Post("/incidents/sweep", "sweepIncidents", policy.Policy{
			Who:   policy.InRole,
			Roles: access.Operators,
		}, "立即检测", rest.Bind(s.sweepNow)).
			Described("至多等 10 秒；done 为 false 是还在进行。"),
		rest.Get("/incidents/{id}", "incident", watch, "一件卡住的事", rest.Bind(s.getIncident)),
		rest.Post("/incidents/{id}/acknowledge", "acknowledgeIncident", operate, "登记知悉",
			rest.Once(s.acknowledgeIncident)),
		rest.Post("/incidents/{id}/assign", "assignIncident", operate, "指派", rest.Once(s.assignIncident)).
			Described("指派的人须有本区的运行监控、系统管理、审计或督查岗位。"),
		rest.Post("/incidents/{id}/comment", "commentIncident", operate, "备注", rest.Once(s.commentIncident)),
		rest.Post("/incidents/{id}/resolve", "resolveIncident", operate, "人工关闭", rest.Once(s.resolveIncident)).
			Described("原因还在的不再打开，直到原因消失过，或停住的办件更多了。"),
		rest.Post("/incidents/{id}/remedies", "remedyIncident", operate, "处置", rest.Once(s.repairIncident)).
			Described("做完立即检测一遍。outcome：mended 原因已消除；gone 原因不在了，但不是这次处置的结果；" +
				"waiting 到 until 以后仍看不到才算消除；stands 还在；closed 有人人工关闭；unknown 检测没有完成。" +
				"second 的回 pending，等另一位同事复核。"),
		rest.Post("/cases/{number}/remedies", "proposeCaseRemedy", operate, "提出终止办件或者退回到环节",
			rest.Once(s.proposeCaseRepair)).
			Described("回 pending，另一位运行监控或者督查复核以后才执行。"),
		rest.Get("/remedies", "remedies", watch, "待复核的处置和任职", rest.Bind(s.listProposals)),
		rest.Post("/remedies/{id}/confirm", "confirmRemedy", decide, "复核同意并执行", rest.Once(s.confirmProposal)).
			Described("不能是提出人。同意即以提出人的名义执行。"),
		rest.Post("/remedies/{id}/decline", "declineRemedy", decide, "复核不同意", rest.Once(s.declineProposal)),
		rest.Get("/batches", "batches", watch, "批量处置", rest.Bind(s.listBatches)),
		rest.Post("/batches", "createBatch", operate, "选定一批办件并预演", rest.Once(s.createBatch)).
			Described("cases 与 incidents 取一。选定以后不增不减，至多 1000 件；预演不做任何事。"),
		rest.Get("/batches/remedies", "batchRemedies", watch, "可以成批的处置", rest.Bind(s.listBatchRepairs)),
		rest.Get("/batches/{id}", "batch", watch, "一批处置", rest.Bind(s.getBatch)),
		rest.Get("/batches/{id}/items", "batchItems", watch, "一批处置的逐件结果", rest.Bind(s.listBatchItems)).
			Described("plan 是预演，text 是结果。skipped 是选定时或轮到时不能办，failed 是系统出错。"),
		rest.Post("/batches/{id}/confirm", "confirmBatch", confirm, "复核一批处置", rest.Once(s.confirmBatch)).
			Described("second 的要先由另一位同事复核整批；复核人不能执行。"),
		rest.Post("/batches/{id}/run", "runBatch", operate, "开始执行", rest.Once(s.startDraftBatch)).
			Described("每一件都以执行人的名义办理，编号由批号、办件和待办算出，中途被杀再来一遍也只做一次。执行人离开岗位，这一批自动停止。"),
		rest.Post("/batches/{id}/stop", "stopBatch", operate, "停止执行", rest.Once(s.stopBatch)),
		rest.Post("/batches/{id}/resume", "resumeBatch", operate, "继续执行", rest.Once(s.resumeBatch)),
		rest.Get("/cases/{number}/inside", "caseInside", watch, "办件在引擎里的情况", rest.Bind(s.getWorkflowState)).
			Described("历史长度、没做完的动作、第几次、上一次的错误。url 是在 Temporal 控制台里的地址。"),
		rest.Get("/views", "views", ownView, "保存的视图", rest.Bind(s.listViews)),
		rest.Get("/views/{id}", "view", watch, "凭链接打开视图", rest.Bind(s.getView)),
		rest.Put("/views/{id}", "saveView", ownView, "保存视图", rest.Once(s.saveView)).
			Described("编号由保存的人给，一人至多 100 个。有链接的同事都能打开。"),
		rest.Delete("/views/{id}", "deleteView", ownView, "删除视图", rest.Once(s.deleteView)),
	}
}
