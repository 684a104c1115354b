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
	community = w.successor(community)
	street := func() *Actor { return w.Actor(w.StreetOf(community), procedure.StreetOffice) }
	var elections struct{ Items []struct{ Number string } }
	street().Get("/cases?kind=election").Into(&elections)
	for _, e := range elections.Items {
		about := Object{"community": community, "election": e.Number, "points": "唱票没有公开"}
		w.File(street(), "election-void", about)
		about["by"], about["received"], about["against_street"] = complainant, w.Today(), w.Chance(50)
		w.File(street(), "election-complaint", about)
	}
	_, r := w.File(street(), "election-postponement", Object{"communities": []string{community}, "until": w.Today().AddMonths(72), "reason": "整体搬迁"})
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
	answer := func(t *Turn) {
		switch {
		case t.Task.Stage == "repeat", strings.HasPrefix(t.Task.Stage, "annul") && refused:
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
	w.Actor(w.StreetOf(w.successor(f.Community)), procedure.StreetOffice).Get("/elections/" + f.Election).Into(&board)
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
	w.Actor(w.StreetOf(w.successor(f.Communities[0])), procedure.StreetOffice).Get("/terms").Into(&terms)
	for _, t := range terms.Items {
		if slices.Contains(f.Communities, t.Community) && t.Ends != f.Until.String() {
			c.Failf("ruling.term", "the term of %s ends on %s, and %s was approved", t.Community, t.Ends, f.Until)
		}
	}
}
