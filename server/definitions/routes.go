package definitions

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var review = policy.Policy{Who: policy.InRole, Roles: access.Reviewers, Object: policy.Visible}

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/definitions", "definitions", access.Designs, "本区自定义事项和模板", rest.Bind(s.listDefinitions)),
		rest.Post("/definitions", "createDefinition", access.Administers, "从模板或文件新建事项",
			rest.Once(s.createDefinition)),
		rest.Get("/definitions/{kind}", "definition", access.Designs, "事项的定义和版本",
			rest.Bind(s.getDefinition)),
		rest.Put("/definitions/{kind}", "draftDefinition", access.Administers, "保存事项的草稿",
			rest.Once(s.saveDraft)),
		rest.Get("/definitions/{kind}/file", "definitionFile", access.Designs, "导出事项",
			rest.Bind(s.exportDefinition)),
		rest.Post("/definitions/{kind}/proof", "proveDefinition", access.Designs, "检查并预演事项",
			rest.Bind(s.checkAndSimulateDraft)).WithoutKey().
			Described("不保存任何数据。依次检查事项定义、本区岗位、模板中的法定数值、名称和前缀；diary 按实际流程和工作日历生成。"),
		rest.Post("/definitions/{kind}/rehearsal", "rehearseDefinition", review, "预演草稿的全部路径",
			rest.Bind(s.rehearseDefinition)).WithoutKey().
			Described("不保存任何数据。在后台启动预演，最多等待 1 秒后返回进度；请轮询至 finished。检查未通过时返回 422 definition.flawed。发布和复核沿用本次结果。"),
		rest.Post("/definitions/{kind}/discard", "discardDefinition", access.Administers, "放弃事项的草稿",
			rest.Once(s.discardDraft)),
		rest.Post("/definitions/{kind}/versions", "publishDefinition", access.Administers, "发布事项",
			rest.Once(s.publishDefinition)).
			Described("检查未通过时不予发布，返回 422 definition.flawed。本区任命系统管理、运行监控、审计人员后，须由第二人复核：version 不变，proposer 有值。" +
				"在办件仍按原版本办理。预演 30 秒内未完成时返回 409 definition.rehearsing，预演继续进行，请稍后重新提交；复核同理。"),
		rest.Post("/definitions/{kind}/review", "reviewDefinition", review, "复核事项的发布",
			rest.Once(s.reviewDefinition)),
		rest.Get("/definitions/{kind}/migration/preview", "previewMigration", access.Designs,
			"试算在办件能否改按现行版本办理", rest.Bind(s.previewMigration)),
		rest.Get("/definitions/{kind}/migration", "migration", access.Designs, "最近一批改按新版办理的结果",
			rest.Bind(s.getMigration)),
		rest.Post("/definitions/{kind}/migration", "orderMigration", access.Administers, "在办件改按现行版本办理",
			rest.Once(s.orderMigration)).
			Described("仅保存本批次。与发布相同，可能需要复核；state 为 running 后，调用 progress 直至 finished。" +
				"带 from 的新标准须经审批岗位确认并到达执行日期，其间 state 为 waiting，此后由服务器继续调整。"),
		rest.Post("/definitions/{kind}/migration/review", "reviewMigration", review, "复核改按新版办理",
			rest.Once(s.reviewMigration)),
		rest.Post("/definitions/{kind}/migration/progress", "continueMigration", review, "继续改按新版办理",
			rest.Bind(s.continueMigration)).WithoutKey().
			Described("每次最多调整 20 件，并返回各办件的结果。可重复调用，每件仅调整一次。"),
		rest.Get("/standards/{kind}", "standard", access.Owns, "待本人确认的新标准和补发清单",
			rest.Bind(s.getStandard)),
		rest.Post("/standards/{kind}/confirmation", "confirmStandard", access.Acts, "确认新标准",
			rest.Once(s.confirmStandard)),
		rest.Post("/standards/{kind}/settlement", "settleArrears", access.Acts, "登记新标准的差额已结清",
			rest.Once(s.settleArrears)),
		rest.Put("/definitions/{kind}/retirement", "retireDefinition", access.Administers, "停用或恢复事项",
			rest.Once(s.retireDefinition)),
	}
}
