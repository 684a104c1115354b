package admissions

import (
	"slices"

	"gongzhi/internal/admissions/admission"
	"gongzhi/workflows/gate"
)

// notifyStreetsOfOrder tells the streets that their communities have been ordered to begin emergency work, that its
// days have changed, or that it is no emergency after all. told are the communities that had the order before.
func (c admissionCase) notifyStreetsOfOrder(told []string, hasNewDays bool) {
	order := c.run.ordered
	hasNewCommunity := slices.ContainsFunc(order.communities, func(unit string) bool {
		return !slices.Contains(told, unit)
	})

	var news string
	switch {
	case !c.facts.Urgent && len(told) > 0:
		news = "该事项不再按紧急事项办理，本街道有关社区无需先行开展"
	case c.isPastLastDay():
		return
	case hasNewCommunity || hasNewDays:
		news = c.facts.Department + "已按紧急事项通知本街道有关社区，自 " + order.start.Long() + "起先行开展该项工作"
		if !order.end.IsZero() {
			news += "，至 " + order.end.Long() + "结束"
		}
		news += "；准入手续随后补办"
	default:
		return
	}

	if c.UsesNewPath(gate.StreetsAreToldOfEmergency) {
		c.CopyTo(news, admission.StreetHearing.Seat, "")
	}
}
