package caseapi

import (
	"net/http"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func (s *Service) routes() []rest.Route {
	all := record.Scopes()
	return []rest.Route{
		rest.Get("/procedures", "procedures", access.SignedIn, "事项目录", rest.Bind(s.listProcedures)).
			ForSystems(all...),
		rest.Get("/procedures/{kind}", "procedure", access.SignedIn, "事项", rest.Bind(s.getProcedure)).
			ForSystems(all...),
		rest.Post("/procedures/{kind}/check", "check", access.Starts, "申请前校验", rest.Bind(s.checkFilingForm)).
			ForSystems(record.ScopeStart).WithoutKey().
			Described("不保存任何内容。校验结果分三级：block 须修改后提交，warn 为提示，ok 为符合；stops 表示该事项不得申请。" +
				"proposed 为未填写字段的建议值。时间表按各环节的最长期限推算。"),
		rest.Post("/procedures/{kind}/forecast", "formForecast", access.Starts, "申请前日程推算",
			rest.Bind(s.forecastForm)).WithoutKey(),
		rest.Get("/procedures/{kind}/standing", "standing", access.Sees, "在办件阶段分布",
			rest.Bind(s.countCasesBySegment)),
		rest.Get("/procedures/{kind}/graph", "procedureGraph", access.Sees, "事项的流程图",
			rest.Bind(s.getProcedureGraph)).
			Described("count 为该环节中当前用户有权查看的在办件数，可在办件列表中按 kind 和 step 查询。"),

		rest.Get("/drafts", "drafts", access.Owns, "草稿箱", rest.Bind(s.listDrafts)),
		rest.Post("/drafts", "createDraft", access.Owns, "保存新草稿", rest.Once(s.createDraft)),
		rest.Get("/drafts/{id}", "draft", access.Owns, "草稿", rest.Bind(s.getDraft)).
			Described("files 各附件的名称、大小、类型和摘要见 attachments。"),
		rest.Put("/drafts/{id}", "saveDraft", access.Owns, "保存草稿", rest.Once(s.saveDraft)),
		rest.Delete("/drafts/{id}", "deleteDraft", access.Owns, "删除草稿", rest.Once(s.deleteDraft)),
		rest.Get("/preparations", "preparations", access.Owns, "代拟稿和可以代拟的待办", rest.Bind(s.listPreparations)),
		rest.Post("/preparations", "prepareFiling", access.Owns, "代拟申请，交负责人签发", rest.Once(s.prepareFiling)).
			Described("岗位须有「代拟」职责。签发人调用 POST /cases 并附带 preparation，办理记录同时记载两人姓名。"),
		rest.Get("/preparations/{id}", "preparation", access.Owns, "代拟稿", rest.Bind(s.getPreparation)),
		rest.Post("/preparations/{id}/return", "returnPreparation", access.Owns, "退回代拟稿",
			rest.Once(s.returnPreparation)),
		rest.Delete("/preparations/{id}", "withdrawPreparation", access.Owns, "撤回代拟稿",
			rest.Once(s.withdrawPreparation)),
		rest.Get("/tasks/{id}/preparation", "preparingDetail", access.Acts, "代拟意见时可查看的办件内容",
			rest.Bind(s.getCaseForPreparer)),
		rest.Put("/tasks/{id}/preparation", "prepareAnswer", access.Acts, "代拟意见，交办理人签发",
			rest.Once(s.prepareAnswer)).
			Described("办理人调用 POST /tasks/{id}/actions 并附带 preparation，办理记录同时记载两人姓名。"),
		rest.Post("/attachments", "upload", access.SignedIn, "上传附件", rest.Once(s.upload)).
			ForSystems(record.ScopeStart, record.ScopeAnswer),
		rest.Get("/attachments/{id}/about", "aboutAttachment", access.Sees, "附件的名称和大小",
			rest.Bind(s.getAttachmentInfo)).ForSystems(all...),
		rest.Get("/attachments/{id}", "download", access.Sees, "下载附件", rest.Bind(s.download)).ForSystems(all...),

		rest.Post("/cases", "startCase", access.Starts, "发起办件", rest.BindCommand(http.StatusCreated, s.startCase)).
			ForSystems(record.ScopeStart).Creating().MayBePending(),
		rest.Get("/cases", "cases", access.Sees, "办件列表", rest.Bind(s.listCases)).ForSystems(all...),
		rest.Get("/cases.xlsx", "casesXLSX", access.Sees, "下载办件列表", rest.Bind(s.casesXLSX)).
			Described("筛选条件与办件列表相同，不分页。最多 20000 行，超出时返回 422 export.many。"),
		rest.Get("/cases/{number}", "case", access.Sees, "办件", rest.Bind(s.getCase)).ForSystems(all...),
		rest.Get("/cases/{number}/events", "caseEvents", access.Sees, "办理记录", rest.Bind(s.listCaseEvents)).
			ForSystems(all...),
		rest.Get("/cases/{number}/deadlines/{clock}", "caseDeadline", access.Sees, "期限逐日台账",
			rest.Bind(s.caseDeadline)),
		rest.Get("/cases/{number}/graph", "caseGraph", access.Sees, "办件的流程图", rest.Bind(s.getCaseGraph)).
			Described("列出已流转和可能流转的环节，不含已跳过或不适用的环节。"),
		rest.Get("/cases/{number}/days", "caseDays", access.Sees, "按日期排定的计划", rest.Bind(s.caseDays)),
		rest.Post("/cases/{number}/forecast", "caseForecast", access.Sees, "推算办结日期", rest.Bind(s.forecastCase)).
			WithoutKey(),
		rest.Get("/cases/{number}/archive", "caseArchive", access.Sees, "办件的全部材料",
			rest.Bind(s.listArchiveParts)),
		rest.Post("/cases/{number}/archive.zip", "exportCase", access.Sees, "导出档案", rest.Bind(s.exportCase)).
			WithoutKey(),
		rest.Get("/cases/{number}/public-files", "publicFiles", access.Sees, "办件的公开文件",
			rest.Bind(s.listPublicFiles)),
		rest.Post("/cases/{number}/public-files/withdrawal", "withdrawFile", access.Acts, "撤下公开文件",
			rest.Once(s.withdrawFile)).
			Described("立即生效，办件结束后也可撤下，文件仍保留在办件中。依法应当公开的文件，由公开该文件的岗位补发，并告知其上级。"),
		rest.Post("/cases/{number}/public-files/replacement", "replaceFile", access.Acts, "补发公开文件",
			rest.Once(s.replaceFile)),
		rest.Get("/public/archive-keys/{number}", "archiveKey", access.Public, "核验档案用的公钥",
			rest.Bind(s.getArchiveKey)),
		rest.Get("/cases/{number}/verify", "verifyCase", access.Sees, "校验记录链", rest.Bind(s.verifyCase)),
		rest.Get("/cases/{number}/retention", "retention", access.Sees, "名单的保存期限", rest.Bind(s.getRetention)),
		rest.Put("/cases/{number}/retention", "holdRoll", access.Audits, "暂缓删除名单", rest.Once(s.setLegalHold)).
			Replacing(),
		rest.Get("/cases/{number}/list", "caseList", access.Sees, "预览办件对清单的变更", rest.Bind(s.previewCaseList)).
			Described("预览公布后的清单和公告。"),
		rest.Get("/cases/{number}/alike", "alikeCases", access.Sees, "相同的在办申请", rest.Bind(s.listAlikeCases)).
			Described("相同工作的其他在办申请，仅含编号、申请单位和状态。"),
		rest.Get("/cases/{number}/clerks", "caseClerks", access.Sees, "办件的经办人", rest.Bind(s.listClerks)),
		rest.Post("/cases/{number}/clerks", "nameClerks", access.Acts, "指定经办人", rest.Once(s.nameClerks)).
			Replacing().
			Described("整体替换经办人名单，users 为空时全部取消。经办人办理本件的具体事务，并可为组织者代拟意见。"),
		rest.Post("/cases/{number}/actions", "actOnCase", access.Acts, "对办件的操作",
			rest.BindCommand(http.StatusOK, s.actOnCase)).
			ForSystems(record.ScopeStart).
			MayBePending(),

		rest.Get("/tasks", "tasks", access.Sees, "工作台", rest.Bind(s.listTasks)).ForSystems(record.ScopeAnswer),
		rest.Get("/tasks/counts", "counts", access.Sees, "工作台计数", rest.Bind(s.getDeskCounts)),
		rest.Get("/duties", "deskDuties", access.Sees, "待办以外的应办事项", rest.Bind(s.listDuties)),
		rest.Post("/cases/{number}/settlement", "settleDebt", access.Acts, "登记撤销、终止后结清的款项",
			rest.Once(s.settleDebt)),
		rest.Post("/cases/{number}/settlement/dispute", "disputeSettlement", access.Acts, "收款单位提出款项未结清",
			rest.Once(s.disputeSettlement)),
		rest.Get("/tasks/{id}", "task", access.Sees, "待办", rest.Bind(s.getTask)).ForSystems(record.ScopeAnswer),
		rest.Post("/tasks/{id}/actions", "actOnTask", access.Acts, "对待办的操作",
			rest.BindCommand(http.StatusOK, s.actOnTask)).
			ForSystems(record.ScopeAnswer, record.ScopeStart).
			MayBePending(),
		rest.Get("/tasks/{id}/duplicates", "duplicates", access.Sees, "可以并入的办件", rest.Bind(s.listDuplicates)),
		rest.Get("/tasks/{id}/receivers", "taskReceivers", access.Acts, "转办后能够办理的人员",
			rest.Bind(s.listReceivers)),
		rest.Post("/tasks/{id}/check", "checkCorrection", access.Acts, "补正申请表前校验", rest.Bind(s.checkTaskForm)).
			ForSystems(record.ScopeAnswer).WithoutKey(),
		rest.Post("/tasks/{id}/notices", "previewNotices", access.Acts, "预览办理后公布的公告",
			rest.Bind(s.previewNotices)).WithoutKey().
			Described("不保存任何内容。form 为正在填写的申请表，省略时使用当前申请表；内容不足以生成公告时，返回空列表。"),
		rest.Get("/copies", "copies", access.Sees, "抄送", rest.Bind(s.listCopies)),
		rest.Post("/copies/{id}/read", "readCopy", access.Owns, "已阅",
			rest.BindCommand(http.StatusOK, s.markCopyRead)).MayBePending(),
		rest.Get("/commands/{id}", "command", access.Owns, "操作结果", rest.Bind(s.getCommand)).ForSystems(all...),

		rest.Get("/lists", "lists", access.SignedIn, "清单版本", rest.Bind(s.listVersionsOfList)),
		rest.Get("/lists/{district}/versions/{version}", "list", access.SignedIn, "清单", rest.Bind(s.getList)),
		rest.Get("/lists/{district}/diff", "listDiff", access.SignedIn, "清单对比", rest.Bind(s.diffLists)).
			Described("op 为 add、change 或 remove；新增项不含 old，移出项不含 new。" +
				"办件新增的事项由系统编号：2026.3-1 是 2026.3 版新增的第一项。"),
		rest.Get("/lists/{district}/search", "searchList", access.SignedIn, "清单检索", rest.Bind(s.searchList)).
			Described("尚无清单的区返回 404 list.not_found。"),
		rest.Get("/lists/{district}/question", "askList", access.SignedIn, "查询事项可否交由社区办理",
			rest.Bind(s.askList)),
		rest.Get("/lists/starter", "starterList", access.SignedIn, "参考清单", rest.Bind(s.getStarterList)).
			Described("按城市居民委员会组织法整理的事项，供尚无清单的区修改后采用。"),
		rest.Post("/lists/{district}/edits", "editList", access.KeepsLists, "修改清单", rest.Once(s.editList)).
			Described("items 为修改后的全部事项，经准入列入的无需提交，自动保留。base 为修改所依据的版本，尚无清单时为空；其间清单已变更的，返回 409 list.moved。"),
		rest.Get("/lists/{district}/table", "listTable", access.SignedIn, "清单表格（导入模板）",
			rest.Bind(s.downloadListWorkbook)),
		rest.Post("/lists/{district}/check", "checkList", access.KeepsLists, "清单导入前核对", rest.Bind(s.checkList)).
			WithoutKey().
			Described("返回与现行清单的差异，不保存任何内容。bad 非空时无法导入。"),
		rest.Post("/lists/{district}/versions", "importList", access.KeepsLists, "导入清单", rest.Once(s.importList)).
			Described("整体替换清单，经准入列入的事项予以保留。base 为核对时的版本，尚无清单时为空；其间清单已变更的，返回 409 list.moved。"),

		rest.Get("/notices", "notices", access.SignedIn, "公告", rest.Bind(s.listNotices)).
			Described("登录用户均可查看全部公告，最近公布的在前；case_visible 表示是否有权查看所属办件。" +
				"until、objections 是公示、异议的最后一天（含当天）。open 指仍在公示（公布清单的，还须是现行版本）或仍可提异议。"),
		rest.Get("/notices/{id}", "notice", access.SignedIn, "公告详情", rest.Bind(s.getNotice)),
		rest.Get("/notices/{id}/docx", "noticeFile", access.SignedIn, "下载公告的 Word 文件",
			rest.Bind(s.downloadNotice)).
			Described("按《党政机关公文格式》（GB/T 9704-2012）排版，可继续编辑。"),
		rest.Get("/notices/{id}/html", "noticePage", access.SignedIn, "预览、打印公告", rest.Bind(s.previewNotice)),

		rest.Get("/roles", "roles", access.SignedIn, "岗位种类", rest.Bind(s.listRoles)),
	}
}
