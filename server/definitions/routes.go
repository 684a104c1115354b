package definitions

import (
	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/server/rest"
)

var review = policy.Policy{Who: policy.InRole, Roles: access.Reviewers, Object: policy.Visible}

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/definitions", "definitions", access.Designs, "本区设计的事项和模板", rest.Bind(s.listDefinitions)),
		rest.Post("/definitions", "createDefinition", access.Administers, "从模板或文件新建事项",
			rest.Once(s.createDefinition)),
		rest.Get("/definitions/{kind}", "definition", access.Designs, "一个事项的定义和版本",
			rest.Bind(s.getDefinition)),
		rest.Put("/definitions/{kind}", "draftDefinition", access.Administers, "保存事项的草稿",
			rest.Once(s.saveDraft)),
		rest.Get("/definitions/{kind}/file", "definitionFile", access.Designs, "导出事项",
			rest.Bind(s.exportDefinition)),
		rest.Post("/definitions/{kind}/proof", "proveDefinition", access.Designs, "检查并预演事项",
			rest.Bind(s.checkAndSimulateDraft)).WithoutKey().
			Described("什么也不保存。先查定义本身，再查本区的岗位、模板里法律定死的数字、名称和前缀；diary 是用真正的流程和工作日历走出来的。"),
		rest.Post("/definitions/{kind}/rehearsal", "rehearseDefinition", review, "预演草稿的每条路",
			rest.Bind(s.rehearseDefinition)).WithoutKey().
			Described("什么也不保存。在后台开始预演，最多等 1 秒，回答进度；再问到 finished 为止。有问题的，422 definition.flawed。发布和复核沿用这次的结果。"),
		rest.Post("/definitions/{kind}/discard", "discardDefinition", access.Administers, "放弃事项的草稿",
			rest.Once(s.discardDraft)),
		rest.Post("/definitions/{kind}/versions", "publishDefinition", access.Administers, "发布事项",
			rest.Once(s.publishDefinition)).
			Described("有问题的不发布，422 definition.flawed。本区任命过系统管理、运行监控、审计以后，要第二个人复核：version 不变，proposer 有值。" +
				"在办的办件仍按原来的版本办理。预演 30 秒还没有完的，409 definition.rehearsing：预演继续，稍后再提交；复核也是这样。"),
		rest.Post("/definitions/{kind}/review", "reviewDefinition", review, "复核事项的发布",
			rest.Once(s.reviewDefinition)),
		rest.Get("/definitions/{kind}/migration/preview", "previewMigration", access.Designs,
			"试算在办的能否改按现行版本办理", rest.Bind(s.previewMigration)),
		rest.Get("/definitions/{kind}/migration", "migration", access.Designs, "最近一批改按新版办理的结果",
			rest.Bind(s.getMigration)),
		rest.Post("/definitions/{kind}/migration", "orderMigration", access.Administers, "让在办的改按现行版本办理",
			rest.Once(s.orderMigration)).
			Described("只保存这一批。和发布一样可能要复核；state 为 running 以后，调用 progress 直到 finished。" +
				"带 from 的新标准要等审批的岗位确认、等到那一天，其间 state 为 waiting，以后由服务器接着改。"),
		rest.Post("/definitions/{kind}/migration/review", "reviewMigration", review, "复核改按新版办理",
			rest.Once(s.reviewMigration)),
		rest.Post("/definitions/{kind}/migration/progress", "continueMigration", review, "继续改按新版办理",
			rest.Bind(s.continueMigration)).WithoutKey().
			Described("每次最多改 20 件，回答每件的结果。可以重复调用，一件只改一次。"),
		rest.Get("/standards/{kind}", "standard", access.Owns, "等本人确认的新标准和补发清单",
			rest.Bind(s.getStandard)),
		rest.Post("/standards/{kind}/confirmation", "confirmStandard", access.Acts, "确认新标准",
			rest.Once(s.confirmStandard)),
		rest.Post("/standards/{kind}/settlement", "settleArrears", access.Acts, "登记新标准的差额已经结清",
			rest.Once(s.settleArrears)),
		rest.Put("/definitions/{kind}/retirement", "retireDefinition", access.Administers, "停用或恢复事项",
			rest.Once(s.retireDefinition)),
	}
}
