package purchases

import (
	"slices"

	"gongzhi/internal/access"
	"gongzhi/server/rest"
)

func (s *Service) routes() []rest.Route {
	offers := rest.Get("/cases/{number}/offers", "caseOffers", access.Sees, "供应商递交的响应文件",
		rest.Bind(s.getCaseOffers))

	return slices.Concat([]rest.Route{offers}, s.Tenders.Routes(), s.Suppliers.Routes(), s.Ledger.Routes())
}
