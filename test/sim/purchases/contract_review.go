package purchases

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// confirm has a contract without a case reviewed. Until then nothing is paid, and its registrar cannot review it.
func (l *ledger) confirm(registrar *sim.Actor) {
	w, path := l.w, "/contracts/"+l.view.ID+"/entries"
	review := sim.Object{"review": sim.Object{"seq": 1, "approved": true}}
	if w.Upset(50) {
		r := registrar.Post(path, sim.Object{
			"payment": sim.Object{"milestone": 1, "fen": 1, "day": w.Today().String(), "voucher": "P-0"},
		})
		if r.OK() || registrar.Post(path, review).OK() {
			w.Fatalf("contract.paid-alone", "", "the registrar alone pays or reviews a contract without a case")
		}
	}
	l.review(1)
}

// reviewDepartures approves the entries that hold a payment up because they depart from the approved terms.
func (l *ledger) reviewDepartures() {
	for _, line := range l.view.Lines {
		if line.Pending && line.Agreement {
			l.review(line.Seq)
		}
	}
}

// review approves an entry that needs the head.
func (l *ledger) review(seq int) {
	w, path := l.w, "/contracts/"+l.view.ID+"/entries"
	review := sim.Object{"review": sim.Object{"seq": seq, "approved": true}}
	if !w.Actor(l.unit, procedure.StreetHead).Post(path, review).OK() { // the head may be the clerk
		w.Actor(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice).Post(path, review).Must()
	}
	l.refresh()
}

// heldToLimit reports whether the purchase limit may stand against a supplement.
func (l *ledger) heldToLimit() bool { return l.number == "" && l.channel == "below_limit" }

// whyEarly is the reason that an acceptance before the milestone's day needs.
func whyEarly(day, due calendar.Date) string {
	if day.Before(due) {
		return "约定的次数已经做完"
	}
	return ""
}
