package elections

import (
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

const Complainant = "申诉人某"

// rulingModel drives complaints, annulments and postponements after an election. Only a thorough run opens
// repeated elections.
func rulingModel() sim.Model {
	return sim.Model{
		Name:   "ruling",
		Kinds:  []procedure.Kind{"election-complaint", "election-void", "election-postponement"},
		Weight: 1,
		Rounds: 1,
		File:   fileRulings,
		Drive:  driveRuling,
	}
}

func fileRulings(w *sim.World) {
	community := sim.Pick(w, w.Communities).Code
	fileElection(w, community)
	w.PlayOut()
	var elections struct{ Items []struct{ Number string } }
	streetOfficeOf(w, community).Get("/cases?kind=election").Into(&elections)

	for _, e := range elections.Items {
		fileComplaints(w, community, e.Number)
		// otherwise an annulment mostly comes first, and leaves the complaints nothing to annul
		if w.Chance(50) || w.Tape != nil {
			w.PlayOut()
		}
		if isThorough(w) {
			fileAppeal(w, community, e.Number)
		}
		if isThorough(w) || w.Chance(50) {
			fileOwnCorrection(w, community, e.Number)
		}
		fileAnnulments(w, community, e.Number)
	}

	filePostponement(w, community)
}

// streetOfficeOf is a clerk of a community's street.
func streetOfficeOf(w *sim.World, community string) *sim.Actor {
	return w.Actor(w.StreetOf(community), procedure.StreetOffice)
}

// fileComplaints files a complaint that the street decides, and one against the street, which the district decides.
func fileComplaints(w *sim.World, community, election string) {
	for _, againstStreet := range []bool{false, true} {
		form := sim.Object{
			"community":      w.Successor(community),
			"election":       election,
			"points":         "唱票没有公开",
			"by":             Complainant,
			"received":       w.Today(),
			"against_street": againstStreet,
		}
		if isThorough(w) {
			form["phone"], form["accused"] = "13800000000", []string{"某甲"}
			form["ballot"] = lastBallot(w, rulingForm{Election: election}).N
		}
		w.File(streetOfficeOf(w, community), "election-complaint", form)
	}
}

// fileAppeal has the district review the first complaint, if that has been decided.
func fileAppeal(w *sim.World, community, election string) {
	if i := slices.IndexFunc(w.Cases, func(c *sim.Case) bool { return c.Case.Kind == "election-complaint" }); i >= 0 {
		w.File(w.Actor(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice), "election-complaint", sim.Object{
			"community": w.Successor(community),
			"election":  election,
			"points":    "对处理决定不服",
			"received":  w.Today(),
			"round":     "appeal",
			"appeals":   w.Cases[i].Number,
		})
	}
}

// fileOwnCorrection has the street correct a filed result although nobody has complained.
func fileOwnCorrection(w *sim.World, community, election string) {
	form := sim.Object{
		"community": w.Successor(community),
		"election":  election,
		"points":    "名单漏数一人",
		"received":  w.Today(),
		"round":     "own",
	}
	if c, _ := w.File(streetOfficeOf(w, community), "election-complaint", form); c != nil && w.Tape != nil {
		w.PlayOut()
	}
}

// fileAnnulments has the street and the district each take up the election of their own accord.
func fileAnnulments(w *sim.World, community, election string) {
	for _, by := range []*sim.Actor{
		streetOfficeOf(w, community),
		w.Actor(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice),
	} {
		c, _ := w.File(by, "election-void", sim.Object{
			"community": w.Successor(community),
			"election":  election,
			"points":    "唱票没有公开",
		})
		if c != nil && w.Tape != nil {
			w.PlayOut()
			refileRepeat(w, c)
		}
	}
}

// filePostponement asks for a later 换届. A running Party election must follow it, and cannot while it is suspended.
func filePostponement(w *sim.World, community string) {
	party := filePartyIn(w, community)
	if w.Chance(70) {
		party.Act(w.Operator, sim.Object{"action": procedure.ActSuspend, "opinion": "等候延期的批复。"}).Must()
	}

	form := sim.Object{
		"communities": []string{w.Successor(community)},
		"until":       w.Today().AddMonths(72),
		"party_day":   w.Today().AddDays(90),
		"reason":      "整体搬迁",
	}

	if isThorough(w) {
		form["day"] = w.Today().AddDays(120)
	}
	_, r := w.File(streetOfficeOf(w, community), "election-postponement", form)
	r.Must()
}

type rulingForm struct {
	Community, Election, Scope, By string
	Communities, Winners           []string
	Until                          calendar.Date
}

func driveRuling(c *sim.Case) sim.Driver {
	w, seen := c.W, 0
	form := func() (f rulingForm) { c.Decode(c.Filing.Form, &f); return f }
	refused, reseated := false, false
	rare := sim.DrawScenario(w, 60, "decide/recount", "decide_district/recount", "recount/annul",
		"recount_district/annul")
	rare.Draw(w, 50, "decide/annul", "decide_district/annul")

	if isThorough(w) {
		rare = sim.Scenario{
			"decide/recount":        true,
			"recount/reseat":        true,
			"decide_district/annul": c.Form()["round"] != "appeal",
		}
	}

	answer := func(t *sim.Turn) {
		rare.Steer(t)
		switch {
		case t.Task.Stage == "repeat" && isThorough(w):
			repeatElection(c, t)
		case c.Form()["round"] == "own" && !reseated:
			correctRollSize(c, t, form())
			reseated = true
		case strings.HasPrefix(t.Task.Stage, "reseat") && isThorough(w) && !reseated:
			reseatRunnerUp(c, t, form())
			reseated = true
		case t.Task.Stage == "repeat", strings.HasPrefix(t.Task.Stage, "reseat"),
			strings.HasPrefix(t.Task.Stage, "annul") && refused:
			t.Answer = procedure.Abandon
		case strings.HasPrefix(t.Task.Stage, "annul"):
			t.Form["scope"] = sim.Pick(w, []string{"whole", "offices"})
			t.Form["offices"] = []string{"chair"}
			t.Form["reason"] = "经查属实"
			t.Form["ground"], t.Doubtful = sim.Pick(w, []string{"committee", "candidates", "count"}), true
			t.Done = func(r *sim.Response) { refused = !r.OK() }
			if isThorough(w) {
				annulInTurn(c, t, form())
			}
		}
	}

	check := func() {
		for ; seen < len(c.Events); seen++ {
			e := c.Events[seen].Event
			if e.Type != procedure.NoticePosted {
				continue
			}
			var notice procedure.Posted
			c.Decode(e.Data, &notice)
			if strings.Contains(notice.Title+notice.Text+e.Note, Complainant) {
				c.Failf("ruling.private", "the notice %s names the complainant", notice.Title)
			}
			switch notice.What {
			case "annulled":
				checkUnseated(c, form())
			case "postponed":
				checkPostponed(c, form())
			}
		}
	}

	return sim.Driver{Answer: answer, Check: check}
}

// lastBallot returns the last ballot of the election that a ruling is about.
func lastBallot(w *sim.World, f rulingForm) elections.ElectionBallot {
	var board elections.ElectionBoard
	w.Auditor.Get("/elections/" + f.Election).Into(&board)
	return board.Ballots[len(board.Ballots)-1]
}

// annulInTurn voids one winner's election, so that further rulings are possible. Only the district's own
// annulment voids all of it.
func annulInTurn(c *sim.Case, t *sim.Turn, f rulingForm) {
	t.Form["scope"] = "whole"
	t.Form["ground"] = "other"
	t.Form["from"] = "vote"
	isLast := c.Case.Kind == "election-void" && t.Task.Stage == "annul_district"
	if b := lastBallot(c.W, f); !isLast && b.Result != nil && len(b.Result.Seated) > 0 {
		t.Form["scope"], t.Form["winners"] = "winners", []string{sim.Pick(c.W, b.Result.Seated).Name}
	}
}

// repeatElection opens the repeated election for a day that the check accepts or proposes. It gives up
// if that is refused.
func repeatElection(c *sim.Case, t *sim.Turn) {
	// another election may be open
	t.Answer = procedure.Submit
	t.Form["day"] = c.W.Today().AddDays(28)
	t.Doubtful = true
	for _, f := range t.Precheck().Findings {
		if days := sim.DatesInNotice(f.Message); f.Code == "election.late" && len(days) > 0 {
			t.Form["day"] = days[len(days)-1]
		}
	}
	t.Done = func(r *sim.Response) {
		if !r.OK() {
			t.By.Post("/tasks/"+t.Task.ID+"/actions", sim.Object{
				"action":  procedure.ActAnswer,
				"answer":  procedure.Abandon,
				"opinion": "另行发起。",
			})
		}
	}
}

// refileRepeat has the street itself file the election that repeats an annulled one, after the first
// attempt has been ended.
func refileRepeat(w *sim.World, annulment *sim.Case) {
	f := annulment.Form()
	kind := procedure.Kind("election")
	form := sim.Object{
		"community": f["community"],
		"repeats":   annulment.Number,
		"day":       f["day"],
		"term":      7,
		"chooser":   "representatives",
	}

	if f["scope"] != "whole" {
		kind = "by-election"
		form = sim.Object{"community": f["community"], "repeats": annulment.Number, "day": f["day"], "since": w.Today()}
	}
	if f["day"] != nil {
		w.File(streetOfficeOf(w, f["community"].(string)), kind, form)
		w.PlayOut()
	}
}

// reseatRunnerUp gives a winner's seat to somebody who has lost against him. If that is accepted, the
// election must show it.
func reseatRunnerUp(c *sim.Case, t *sim.Turn, f rulingForm) {
	t.Answer = procedure.Abandon
	b := lastBallot(c.W, f)
	if b.Result == nil {
		return
	}

	isSeated := func(b elections.ElectionBallot, name string) bool {
		return b.Result != nil &&
			slices.ContainsFunc(b.Result.Seated, func(s elections.SeatView) bool { return s.Name == name })
	}

	for _, contest := range b.Contests {
		won := slices.IndexFunc(contest.Candidates, func(name string) bool { return isSeated(b, name) })
		lost := slices.IndexFunc(contest.Candidates, func(name string) bool { return !isSeated(b, name) })
		if won < 0 || lost < 0 {
			continue
		}
		announced, winner := contest.Candidates[won], contest.Candidates[lost]
		t.Form["reseated"] = []sim.Object{{"announced": announced, "winner": winner, "votes": b.Result.Returned - 1}}
		t.Answer, t.Doubtful = procedure.Submit, true // he may be barred, or a winner's relative
		t.Done = func(r *sim.Response) {
			if now := lastBallot(c.W, f); r.OK() && (isSeated(now, announced) || !isSeated(now, winner)) {
				c.Failf("ruling.reseated", "%s has not taken the seat of %s", winner, announced)
			}
		}
		return
	}
}

// correctRollSize adds a voter to a filed result. If that is accepted, the election must show it, and
// seat the same people.
func correctRollSize(c *sim.Case, t *sim.Turn, f rulingForm) {
	before := lastBallot(c.W, f)
	voters := before.Quorum.Voters + 1
	t.Form["voters"], t.Form["erratum"] = voters, "第 1 投票站的弃权票原为 2 张，现为 3 张"
	t.Answer, t.Doubtful = procedure.Submit, true // the turnout may no longer suffice
	t.Done = func(r *sim.Response) {
		if !r.OK() || before.Result == nil {
			return
		}
		now := lastBallot(c.W, f)
		if now.Quorum.Voters != voters || !slices.Equal(now.Result.Seated, before.Result.Seated) {
			c.Failf("ruling.voters", "the roll is corrected to %d, and the election has %d and seats %v",
				voters, now.Quorum.Voters, now.Result.Seated)
		}
	}
}

// checkUnseated: no result of the election seats anybody whom a ruling has unseated.
func checkUnseated(c *sim.Case, f rulingForm) {
	w := c.W
	var board elections.ElectionBoard
	streetOfficeOf(w, f.Community).Get("/elections/" + f.Election).Into(&board)
	for _, b := range board.Ballots {
		if b.Result != nil && slices.ContainsFunc(b.Result.Seated, func(s elections.SeatView) bool {
			return f.Scope == "whole" || slices.Contains(f.Winners, s.Name)
		}) {
			c.Failf("ruling.seated", "%s still seats %v", f.Election, b.Result.Seated)
		}
	}
}

// checkPostponed: the term ends on the approved day.
func checkPostponed(c *sim.Case, f rulingForm) {
	w := c.W
	var terms elections.TermList
	streetOfficeOf(w, f.Communities[0]).Get("/terms").Into(&terms)
	for _, t := range terms.Items {
		if slices.Contains(f.Communities, t.Community) && t.Ends != f.Until.String() {
			c.Failf("ruling.term", "the term of %s ends on %s, and %s was approved", t.Community, t.Ends, f.Until)
		}
	}
}
