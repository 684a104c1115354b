package purchases

import (
	"maps"
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// ScriptedSmall plays small purchases of one street through the API.
type ScriptedSmall struct{ *ScriptedTender }

func PlaySmall(t *testing.T, script func(s ScriptedSmall)) {
	t.Helper()
	PlayTender(t, func(s *ScriptedTender) {
		s.W.Actor(s.Street, procedure.StreetHead)
		script(ScriptedSmall{s})
	})
}

func (s ScriptedSmall) Form(yuan int64, fields sim.Object) sim.Object {
	form := sim.Object{
		"title":       "重阳节音响",
		"item":        "活动服务",
		"supplier":    "示例-安康养老",
		"amount":      yuan * 100,
		"budget_line": "社区工作经费",
		"from":        s.W.Today().String(),
	}
	maps.Copy(form, fields)
	return form
}

func (s ScriptedSmall) File(yuan int64, fields sim.Object) *sim.Case {
	return sim.MustFile(s.Clerk(), "small-purchase", s.Form(yuan, fields))
}

func (s ScriptedSmall) Refuses(code string, yuan int64, fields sim.Object) {
	s.Helper()
	_, r := s.W.File(s.Clerk(), "small-purchase", s.Form(yuan, fields))
	s.Refused(r, code)
}

func (s ScriptedSmall) Accept(c *sim.Case, yuan int64) *sim.Response {
	return s.Answer(c, "acceptance", "submit", sim.Object{
		"accepted_on": s.W.Today().String(),
		"final":       yuan * 100,
		"why_over":    "临时加了话筒",
		"why_unmet":   "当天来不及重新报批",
	})
}

func (s ScriptedSmall) Pay(c *sim.Case, voucher string) *sim.Response {
	return s.Answer(c, "payment", "paid", sim.Object{
		"paid_on": s.W.Today().String(),
		"voucher": voucher,
		"invoice": "F-" + c.Number,
	})
}

func OtherQuotes(yuan ...int64) (quotes []sim.Object) {
	for i, price := range yuan {
		quotes = append(quotes, sim.Object{"name": []string{"示例-东风商行", "示例-南山文具"}[i], "price": price * 100})
	}
	return quotes
}
