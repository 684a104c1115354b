package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// programmeModel drives 换届工作. The elections that it opens are driven by their own models.
func programmeModel() sim.Model {
	return sim.Model{
		Name:   "programme",
		Kinds:  []procedure.Kind{"election-programme"},
		Weight: 1,
		Rounds: 1,
		File:   fileProgramme,
		Drive:  driveProgramme,
	}
}

func driveProgramme(c *sim.Case) sim.Driver {
	answer := func(t *sim.Turn) {
		// a second try has not helped
		if t.Task.Stage == "again" && len(sim.EventsOf[procedure.Child](c, procedure.ChildRefused)) > 1 {
			t.Answer = procedure.Abandon
		}
	}

	own := c.W.CommunitiesOf(c.Case.Unit) // when it was filed
	checked := false                      // a later ruling does not change the summary
	return sim.Driver{
		Answer: answer,
		Check: func() {
			if c.Case.State == procedure.Completed && !checked {
				checked = true
				checkProgramme(c, own)
			}
		},
	}
}

func fileProgramme(w *sim.World) {
	street := sim.Pick(w, w.Streets).Code
	communities := w.SomeCommunities(street)
	form := sim.Object{
		"term":    7,
		"day":     w.Today().AddDays(w.Between(68, 80)),
		"chooser": sim.Pick(w, []string{"assembly", "representatives"}),
		"parts":   "committee",
	}

	if w.Chance(70) {
		form["parts"] = "both"
		form["party_term"] = 5
		form["party_day"] = w.Today().AddDays(w.Between(1, 40))
		form["party_seats"] = sim.Pick(w, []int{3, 5, 7})
	}
	drawClerks(w, form, communities[0])

	office := w.Actor(street, procedure.StreetOffice)
	if w.Upset(20) { // the wrong row: any community of the district
		form["communities"] = append(slices.Clone(communities), sim.Pick(w, w.Communities).Code)
		if c, _ := w.File(office, "election-programme", form); c != nil {
			return
		}
	}

	form["communities"] = communities
	file := func() {
		office.Post("/cases", sim.Object{"kind": "election-programme", "form": form, "files": []string{}}).Must()
	}
	if !w.Disturbs(30) {
		file()
		return
	}

	colleague := w.Appoint(street, procedure.StreetOffice) // opens one of the elections by hand at the same moment
	single := sim.Object{"community": communities[0], "term": 7, "day": form["day"], "chooser": form["chooser"]}
	w.Race("OpenCase", func() {
		colleague.Post("/cases", sim.Object{"kind": "election", "form": single, "files": []string{}})
	}, file)
}

// checkProgramme: it elects only in its own street, once in each community; it is summed up after all elections have
// ended, with their number.
func checkProgramme(c *sim.Case, own []record.Unit) {
	var elected []string
	for _, e := range sim.EventsOf[procedure.Child](c, procedure.ChildOpened) {
		child := c.W.Case(e.Value.Case)
		community, _ := child.Form()["community"].(string)
		if child.Open() || !slices.ContainsFunc(own, func(u record.Unit) bool { return u.Code == community }) {
			c.Failf("programme.child", "%s in %s is open, or in another street", child.Number, community)
		}
		if child.Case.Kind == "election" && hasElected(child) {
			elected = append(elected, community)
		}
	}

	slices.Sort(elected)
	if want := fmt.Sprintf("%d 个社区已选出新一届居民委员会", len(slices.Compact(elected))); !strings.Contains(c.Case.Result, want) {
		c.Failf("programme.result", "%s: %s", want, c.Case.Result)
	}
}

// hasElected reports whether an election is completed and stands, or the one that repeats it does.
func hasElected(election *sim.Case) bool {
	for _, ruling := range election.W.Cases {
		annulled := slices.ContainsFunc(sim.EventsOf[procedure.Posted](ruling, procedure.NoticePosted),
			func(n sim.Payload[procedure.Posted]) bool { return n.Value.What == "annulled" })
		if annulled && ruling.Form()["election"] == election.Number && ruling.Form()["scope"] == "whole" {
			return slices.ContainsFunc(election.W.Cases, func(again *sim.Case) bool {
				return again.Form()["repeats"] == ruling.Number && hasElected(again)
			})
		}
	}
	return election.Case.State == procedure.Completed
}
