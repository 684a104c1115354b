package sim

import (
	"slices"
	"strings"

	"gongzhi/calendar"
	electionapi "gongzhi/internal/features/elections/api"
	"gongzhi/procedure"
)

const complainant = "申诉人某"

// rulingModel drives complaints, annulments and postponements after an election. It opens no repeated election: scripts play those.
func rulingModel() Model {
	return Model{Name: "ruling", Kinds: []procedure.Kind{"election-complaint", "election-void", "election-postponement"}, Weight: 1, Rounds: 1,
		File: fileRulings, Drive: driveRuling}
}

func fileRulings(w *World) {
	community := Pick(w, w.Communities).Code
	fileElection(w, community)
	w.PlayOut()
	var elections struct{ Items []struct{ Number string } }
	w.streetOffice(community).Get("/cases?kind=election").Into(&elections)
	for _, e := range elections.Items {
		fileComplaints(w, community, e.Number)
		if w.Chance(50) { // otherwise an annulment mostly comes first, and leaves the complaints nothing to annul
			w.PlayOut()
		}
		fileAnnulments(w, community, e.Number)
	}
	filePostponement(w, community)
}

// streetOffice is a clerk of a community's street.
func (w *World) streetOffice(community string) *Actor {
	return w.Actor(w.StreetOf(community), procedure.StreetOffice)
}

// fileComplaints files a complaint that the street decides, and one against the street, which the district decides.
func fileComplaints(w *World, community, election string) {
	for _, againstStreet := range []bool{false, true} {
		w.File(w.streetOffice(community), "election-complaint", Object{"community": w.successor(community), "election": election,
			"points": "唱票没有公开", "by": complainant, "received": w.Today(), "against_street": againstStreet})
	}
}

// fileAnnulments has the street and the district each take up the election of their own accord.
func fileAnnulments(w *World, community, election string) {
	for _, by := range []*Actor{w.streetOffice(community), w.Actor(DistrictCode+"-ZFB", procedure.GovernmentOffice)} {
		w.File(by, "election-void", Object{"community": w.successor(community), "election": election, "points": "唱票没有公开"})
	}
}

// filePostponement asks for a later 换届. A running Party election must follow it, and cannot while it is suspended.
func filePostponement(w *World, community string) {
	party := filePartyIn(w, community)
	if w.Chance(70) {
		party.Act(w.Operator, Object{"action": procedure.ActSuspend, "opinion": "等候延期的批复。"}).Must()
	}
	form := Object{"communities": []string{w.successor(community)}, "until": w.Today().AddMonths(72), "party_day": w.Today().AddDays(90),
		"reason": "整体搬迁"}
	_, r := w.File(w.streetOffice(community), "election-postponement", form)
	r.Must()
}

type rulingForm struct {
	Community, Election, Scope, By string
	Communities, Winners           []string
	Until                          calendar.Date
}

func driveRuling(c *Case) Driver {
	w, seen := c.W, 0
	form := func() (f rulingForm) { c.Decode(c.Filing.Form, &f); return f }
	refused := false
	rare := drawScenario(w, 60, "decide/recount", "decide_district/recount", "recount/annul", "recount_district/annul")
	rare.draw(w, 50, "decide/annul", "decide_district/annul")
	answer := func(t *Turn) {
		rare.steer(t)
		switch {
		case t.Task.Stage == "repeat", strings.HasPrefix(t.Task.Stage, "reseat"), strings.HasPrefix(t.Task.Stage, "annul") && refused:
			t.Answer = procedure.Abandon
		case strings.HasPrefix(t.Task.Stage, "annul"):
			t.Form["scope"], t.Form["offices"], t.Form["reason"] = Pick(w, []string{"whole", "offices"}), []string{"chair"}, "经查属实"
			t.Form["ground"], t.Doubtful = Pick(w, []string{"committee", "candidates", "count"}), true
			t.Done = func(r *Response) { refused = !r.OK() }
		}
	}
	check := func() {
		for ; seen < len(c.Events); seen++ {
			e := c.Events[seen].Event
			if e.Type != procedure.NoticePosted {
				continue
			}
			var n procedure.Posted
			c.Decode(e.Data, &n)
			if strings.Contains(n.Title+n.Text+e.Note, complainant) {
				c.Failf("ruling.private", "the notice %s names the complainant", n.Title)
			}
			switch n.What {
			case "annulled":
				checkUnseated(c, form())
			case "postponed":
				checkPostponed(c, form())
			}
		}
	}
	return Driver{Answer: answer, Check: check}
}

// checkUnseated: no result of the election seats anybody whom a ruling has unseated.
func checkUnseated(c *Case, f rulingForm) {
	w := c.W
	var board electionapi.ElectionBoard
	w.streetOffice(f.Community).Get("/elections/" + f.Election).Into(&board)
	for _, b := range board.Ballots {
		if b.Result != nil && slices.ContainsFunc(b.Result.Seated, func(s electionapi.SeatView) bool { return f.Scope == "whole" || slices.Contains(f.Winners, s.Name) }) {
			c.Failf("ruling.seated", "%s still seats %v", f.Election, b.Result.Seated)
		}
	}
}

// checkPostponed: the term ends on the approved day.
func checkPostponed(c *Case, f rulingForm) {
	w := c.W
	var terms electionapi.TermList
	w.streetOffice(f.Communities[0]).Get("/terms").Into(&terms)
	for _, t := range terms.Items {
		if slices.Contains(f.Communities, t.Community) && t.Ends != f.Until.String() {
			c.Failf("ruling.term", "the term of %s ends on %s, and %s was approved", t.Community, t.Ends, f.Until)
		}
	}
}
