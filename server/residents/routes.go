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
			Described("查询码由 Idempotency-Key 得出，所以它须是随机的，并且保密。同一地址连续提交 60 件以后停 5 分钟，429 resident.paced。"),
		rest.Post("/public/cases/follow", "followCase", access.HasCode, "凭查询码看进展", rest.Bind(s.followCase)).
			WithoutKey(),
		rest.Post("/public/cases/letter", "residentLetter", access.HasCode, "凭查询码看文书",
			rest.Bind(s.getResidentLetter)).WithoutKey(),
		rest.Post("/public/cases/answer", "answerAsResident", access.HasCode, "凭查询码答复回访",
			rest.Bind(s.answerAsResident)),
		rest.Post("/public/cases/correction", "correctAsResident", access.HasCode, "凭查询码补正",
			rest.Bind(s.supplementAsResident)),
		rest.Post("/public/forms/computed", "computeForm", access.Public, "居民的申请表里算出的栏目",
			rest.Bind(s.computeForm)).WithoutKey(),
		rest.Post("/cases/{number}/slip", "issueSlip", access.Acts, "给居民打印查询单", rest.Bind(s.issueSlip)).
			ForSystems(record.ScopeStart).
			Described("查询码由 Idempotency-Key 得出，所以它须是随机的。这一件原来的查询码作废。"),
	}
}
