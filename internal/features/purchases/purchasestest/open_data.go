package purchasestest

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/server/servertest"
)

type disclosing struct {
	procedure.Intake
	notice purchasing.Notice
}

func (d disclosing) Disclose([]byte, []procedure.Event) (purchasing.Disclosure, error) {
	return purchasing.Disclosure{Notices: []purchasing.Notice{d.notice}}, nil
}

// Discloses gives the case Bought a public notice of its need.
func Discloses(w *servertest.World) {
	kind := w.Kind.Kind
	w.App.Cases.Intakes[kind] = disclosing{w.App.Cases.Intakes[kind],
		purchasing.Notice{ID: Bought + "-2", At: w.Now, Step: purchasing.Planned, Buyer: "梧桐里街道", Process: Bought, Title: "助餐", Need: "每日送餐"}}
}
