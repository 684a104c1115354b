package purchasestest

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/server/servertest"
)

// Discloses gives the sample purchase (the case Bought) a public notice that announces the planned purchase.
func Discloses(w *servertest.World) {
	notice := purchases.Notice{
		ID:      Bought + "-2",
		At:      w.Now,
		Step:    purchases.Planned,
		Buyer:   "梧桐里街道",
		Process: Bought,
		Title:   "助餐",
		Need:    "每日送餐",
	}
	Hook(w, w.Kind.Kind, func(h *purchases.Hooks) {
		h.Disclose = func([]byte, []procedure.Event) (purchases.Disclosure, error) {
			return purchases.Disclosure{Notices: []purchases.Notice{notice}}, nil
		}
	})
}
