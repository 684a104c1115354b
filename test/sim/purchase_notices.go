package sim

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	purchaseapi "gongzhi/internal/features/purchases/api"
	"gongzhi/procedure"
)

// placeNotice records, corrects or retracts where some notice appeared, now and then with a day to come or one before the notice.
func (p *purchaseRun) placeNotice() {
	w, path := p.W, "/cases/"+p.Number+"/placements"
	if !w.Upset(4) {
		return
	}
	var before, after purchaseapi.CasePlacements
	if r := p.clerk().Get(path); r.OK() {
		r.Into(&before)
	}
	if !before.May || len(before.Notices) == 0 {
		return
	}
	at, wrong, retract := w.Between(0, len(before.Notices)-1), w.Chance(20), w.Chance(20)
	n, day := before.Notices[at], w.Today()
	if wrong {
		day = day.AddDays(1)
		if i := slices.IndexFunc(p.Notices, func(v cases.NoticeView) bool { return v.ID == n.ID }); i >= 0 && w.Chance(50) {
			day = calendar.DateOf(p.Notices[i].From).AddDays(-1)
		}
	}
	where := fmt.Sprintf("https://ccgp.example/%d", len(n.History))
	r := p.clerk().Post(path, Object{"notice": n.ID, "medium": "政府采购网", "where": where, "day": day.String(), "why": "网址写错", "retract": retract})
	if r.OK() == (wrong && !retract) {
		w.Fatalf("purchase.placement", p.Number, "placed on %s, retracted %t: %s", day, retract, r)
	}
	if !r.OK() {
		return
	}
	r.Into(&after)
	now := after.Notices[at]
	if retract != (now.Current == nil) || !retract && now.Current.Link != where || len(now.History) < len(n.History) {
		p.Failf("purchase.placement", "%s was recorded, retracted %t, and the case shows %+v", where, retract, now.Current)
	}
}

// announceChange publishes a supplement, once.
func (p *purchaseRun) announceChange(t *Turn) {
	t.Skip, t.Answer = false, procedure.Abandon
	if slices.ContainsFunc(p.Notices, func(n cases.NoticeView) bool { return n.What == "contract_change" }) || p.book == nil || p.book.added == 0 {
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
