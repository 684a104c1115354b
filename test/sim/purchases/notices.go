package purchases

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// placeNotice records, corrects or retracts where some notice appeared, also in a calm world. A mistaken entry is
// refused with its cause and changes nothing; any other is shown, and added to the notice's history.
func (p *purchaseRun) placeNotice() {
	w, path := p.W, "/cases/"+p.Number+"/placements"
	if len(p.Notices) == 0 || (!w.Upset(4) && !w.Chance(2)) {
		return
	}

	var before, after tenders.CasePlacements
	if r := clerkOf(p.Case).Get(path); r.OK() {
		r.Into(&before)
	}
	if !before.May || len(before.Notices) == 0 {
		return
	}

	at := w.Between(0, len(before.Notices)-1)
	n := before.Notices[at]
	where := fmt.Sprintf("https://ccgp.example/%d", len(n.History))
	retract := n.Current != nil && w.Chance(30)
	refusal := ""

	entry := sim.Object{
		"notice":  n.ID,
		"medium":  "政府采购网",
		"where":   where,
		"day":     w.Today().String(),
		"why":     "网址写错",
		"retract": retract,
	}

	switch {
	case n.Current != nil && w.Chance(20):
		entry["why"], refusal = " ", "placement.why"
	case retract:
	case w.Chance(20):
		day := w.Today().AddDays(2)
		if w.Chance(50) {
			day = calendar.DateOf(p.CaseDetail.Case.StartedAt).AddMonths(-12)
		}
		entry["day"], refusal = day.String(), "placement.day"
	case w.Chance(10):
		entry["where"], refusal = " ", "placement.incomplete"
	}

	r := clerkOf(p.Case).Post(path, entry)
	clerkOf(p.Case).Get(path).Into(&after)
	now := after.Notices[at]
	if refusal != "" {
		w.Coverage.Reach(sim.PlacementRefused)
		if !r.Says(refusal) || !slices.Equal(now.History, n.History) {
			p.Failf("purchase.placement-mistaken", "%v → %s, and the case shows %+v", entry, r, now.History)
		}
		return
	}

	w.Coverage.Reach(sim.PlacementRecorded)
	if !r.OK() || retract != (now.Current == nil) || (!retract && now.Current.Link != where) ||
		len(now.History) != len(n.History)+1 {
		p.Failf("purchase.placement", "%v → %s, and the case shows %+v", entry, r, now.History)
	}
}

// announceChange publishes a supplement or a reduction, once.
func (p *purchaseRun) announceChange(t *sim.Turn) {
	t.Skip, t.Answer = false, procedure.Abandon
	if slices.ContainsFunc(p.Notices, func(n cases.NoticeView) bool { return n.What == "contract_change" }) ||
		p.book == nil || p.book.added+p.book.cut == 0 {
		return
	}
	t.Answer = procedure.Publish
}

// checkCancellation: suppliers who were invited learn that the buyer has withdrawn (财政部令第87号 art. 29).
func (p *purchaseRun) checkCancellation() {
	if p.CaseDetail.Case.State != procedure.Withdrawn || p.rounds == 0 || len(p.Notices) == 0 {
		return
	}
	for _, n := range slices.Backward(p.Notices) {
		if n.What == "void" && strings.Contains(n.Text, "项目终止的原因") {
			return
		}
		if n.What == "start" {
			break
		}
	}
	p.Failf("purchase.notice.void", "the purchase was withdrawn after its invitation, and no notice says so")
}
