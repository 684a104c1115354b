package purchases

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/test/sim"
)

// member is a firm in a consortium (联合体).
type member struct {
	*sim.Supplier
	share int64 // percent
}

// firms are the organisations behind a bid.
func (b *bid) firms() []*sim.Supplier {
	if len(b.members) == 0 {
		return []*sim.Supplier{b.Supplier}
	}
	var all []*sim.Supplier
	for _, m := range b.members {
		all = append(all, m.Supplier)
	}
	return all
}

func (b *bid) names() (all []string) {
	for _, s := range b.firms() {
		all = append(all, s.Name)
	}
	return all
}

// label is what the committee calls a bidder.
func (b *bid) label() string {
	if len(b.members) == 0 {
		return b.Name
	}
	return "联合体（" + strings.Join(b.names(), "、") + "）"
}

// ceilingOf draws a ceiling (最高限价) within a budget.
func ceilingOf(w *sim.World, budget int64) int64 { return budget / 100 * int64(w.Between(85, 100)) }

// setCeilings gives some applications, or some of their lots, a ceiling.
func setCeilings(w *sim.World, form sim.Object) {
	parts, divided := form["lots"].([]sim.Object)
	if !divided {
		parts = []sim.Object{form}
	}
	for _, part := range parts {
		if w.Chance(25) {
			part["ceiling"] = ceilingOf(w, part["budget"].(int64))
		}
	}
}

// chooseTerms has a notice or a correction change the ceiling, and a notice say on which terms consortia may bid.
func (p *purchaseRun) chooseTerms(t *sim.Turn) {
	w, stage := p.W, t.Task.Stage
	if stage != "start" && stage != "change" {
		return
	}

	switch {
	case p.divided():
	case w.Upset(4):
		t.Form["ceiling"], t.Doubtful = p.form.Budget+1, true
	case w.Chance(20):
		t.Form["ceiling"] = ceilingOf(w, p.form.Budget)
	}

	if stage == "change" || p.reviewedAgain() {
		return
	}
	t.Form["no_consortia"] = w.Chance(15)
	former := p.form.ConsortiumDeduction // a round that did not use the rate has accepted any
	unlawful := former != 0 && (former < 4 || former > 6)
	if w.Chance(50) || unlawful {
		t.Form["consortium_deduction"] = w.Between(4, 6)
	}
	if w.Upset(4) {
		t.Form["consortium_deduction"], t.Doubtful = sim.Pick(w, []int{3, 7}), true
	}
}

// interested are the suppliers in the order in which they would bid. Social organisations mostly respect a
// reservation for small firms.
func (p *purchaseRun) interested() []*sim.Supplier {
	all := sim.Shuffled(p.W, p.W.Suppliers())
	if p.form.smallOnly() && !p.W.Upset(60) {
		return slices.DeleteFunc(all, (*sim.Supplier).Social)
	}
	return all
}

// formConsortia gives some bidders partners. Sometimes a partner also bids elsewhere, or the notice
// admits no consortia.
func (p *purchaseRun) formConsortia() {
	w, all := p.W, slices.Concat(p.expected, p.bids)
	hasNamesake := func(s *sim.Supplier) bool {
		return slices.ContainsFunc(w.Suppliers(), func(o *sim.Supplier) bool { return o != s && o.Name == s.Name })
	}
	for _, b := range all {
		if hasNamesake(b.Supplier) || !w.Chance(30) || (p.form.NoConsortia && !w.Upset(50)) {
			continue
		}
		careless := w.Upset(25)
		free := slices.DeleteFunc(p.interested(), func(s *sim.Supplier) bool {
			return s == b.Supplier || hasNamesake(s) ||
				(!careless && slices.ContainsFunc(all, func(o *bid) bool { return slices.Contains(o.firms(), s) }))
		})
		if len(free) == 0 {
			continue
		}
		b.members = []member{{b.Supplier, 100}}
		for _, s := range free[:min(len(free), w.Between(1, 2))] {
			share := sim.Pick(w, []int64{10, 29, 30, 40})
			b.members[0].share -= share
			b.members = append(b.members, member{s, share})
		}
	}
}

// sendOffer posts a bid on /gys, with the members and the agreement of a consortium.
func (p *purchaseRun) sendOffer(b *bid) *sim.Response {
	fields := map[string]string{"price": yuan(b.submitted), "statement": "按采购文件提供服务。"}
	var files []sim.File
	for i, m := range b.members {
		field := fmt.Sprintf("member%d_", i+1)
		fields[field+"share"] = fmt.Sprint(m.share)
		if i > 0 {
			fields[field+"name"], fields[field+"code"] = m.Name, m.Code
		}
		if m.Small {
			fields[field+"small"] = "1"
		}
		files = []sim.File{{Field: "agreement", Name: "联合协议.txt", Content: []byte("联合协议 " + b.Code)}}
	}
	return signIn(p.W, b.Supplier).Upload("//gys/cg/"+p.Number+"/offer", fields, files...)
}

// registerMembers completes the row of a bidder at the opening. The clerk sometimes passes one that the law excludes.
func (p *purchaseRun) registerMembers(t *sim.Turn, b *bid, row sim.Object) {
	if len(b.members) > 0 {
		p.W.Coverage.Reach(sim.ConsortiumBid)
	}

	if p.excluded(b) {
		b.qualified, row["passed"] = false, false
		if p.W.Upset(30) {
			row["passed"], t.Doubtful = true, true
		}
	}

	if len(b.members) == 0 || b.online { // sealed members are filled in
		return
	}
	var members []sim.Object
	for _, m := range b.members {
		members = append(members, sim.Object{"name": m.Name, "code": m.Code, "share": m.share, "small": m.Small})
	}

	row["members"] = members
}

// declareSize writes what a bidder has declared. The clerk sometimes takes a social organisation for a small firm.
func (p *purchaseRun) declareSize(t *sim.Turn, b *bid, row sim.Object) {
	mistaken := b.Social() && p.form.competes() && p.W.Upset(15)
	switch {
	case len(b.members) > 0:
		row["declared"] = "各方的声明函见响应文件"
	case b.Small || p.form.smallOnly() || mistaken:
		row["small"], row["declared"] = true, "从业人员 12 人，小型企业"
		t.Doubtful = t.Doubtful || mistaken
	}
}
