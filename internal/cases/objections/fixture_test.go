package objections

import (
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/cases/workplacetest"
)

// workplace is a casestest.Workplace with its Service.
type workplace struct {
	*casestest.Workplace
	service *cases.Service
}

func newWorkplace() *workplace {
	w := casestest.NewWorkplace()
	return &workplace{Workplace: w, service: workplacetest.NewService(w)}
}
