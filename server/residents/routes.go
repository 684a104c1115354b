package residents

import (
	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func (s *Service) routes() []rest.Route {
	return []rest.Route{
		rest.Get("/public/forms", "publicForms", access.Public, "居民可以提交的事项", rest.Bind(s.listPublicForms)),
		rest.Post("/public/cases", "filePublicly", access.Public, "居民报事", rest.Bind(s.filePublicly)).
			Described("查询码由 Idempotency-Key 生成，该值须随机且保密。同一地址连续提交 60 件后暂停 5 分钟，返回 429 resident.paced。"),
		rest.Post("/public/cases/follow", "followCase", access.HasCode, "凭查询码查看进展", rest.Bind(s.followCase)).
			WithoutKey(),
		rest.Post("/public/cases/letter", "residentLetter", access.HasCode, "凭查询码查看文书",
			rest.Bind(s.getResidentLetter)).WithoutKey(),
		rest.Post("/public/cases/enclosure", "residentEnclosure", access.HasCode, "凭查询码下载文书的附件",
			rest.Bind(s.getResidentEnclosure)).WithoutKey(),
		rest.Post("/public/cases/answer", "answerAsResident", access.HasCode, "凭查询码答复回访",
			rest.Bind(s.answerAsResident)),
		rest.Post("/public/cases/correction", "correctAsResident", access.HasCode, "凭查询码补正",
			rest.Bind(s.supplementAsResident)),
		rest.Post("/public/forms/computed", "computeForm", access.Public, "计算居民申请表的自动计算字段",
			rest.Bind(s.computeForm)).WithoutKey(),
		rest.Post("/cases/{number}/slip", "issueSlip", access.Acts, "打印居民查询单", rest.Bind(s.issueSlip)).
			ForSystems(record.ScopeStart).
			Described("查询码由 Idempotency-Key 生成，该值须随机。本办件的原查询码同时作废。"),
	}
}
