package elections

import (
	"fmt"
	"net/http"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// isThorough reports whether the people of an election fill in optional fields and use optional actions. They do in the
// runs of the property of slips and in mixed ones, so that no other seed changes its draws.
func isThorough(w *sim.World) bool { return w.Tape != nil || w.Model.Mixed }

// drawThorough draws events of a case again in a thorough run, and far more often. An election that only precedes
// another model's cases stays short.
func drawThorough(s sim.Scenario, c *sim.Case, events ...string) {
	w := c.W
	if isThorough(w) && (c.Case.Kind != "election" || w.Model.Name == "election") {
		s.Draw(w, 90, events...)
	}
}

// paperRollShare returns how many of 100 rolls are kept on paper. Slips need more, because only such a roll is
// corrected in the form.
func (e *electionRun) paperRollShare() int {
	if e.W.Tape != nil && slices.Contains(e.W.Model.Kinds, e.Case.Case.Kind) {
		return 60
	}
	return 10
}

// fillOptional writes the fields that a stage does not require.
func (e *electionRun) fillOptional(t *sim.Turn) {
	w := e.W
	switch t.Task.Stage {
	case "committee", "method":
		meetings, _ := t.Form["meetings"].([]any)
		present := w.Between(35, 45)
		t.Form["meetings"] = append(meetings, sim.Object{
			"about":    t.Task.Stage,
			"body":     "representatives",
			"held":     w.Today(),
			"eligible": 48,
			"present":  present,
			"yes":      present - w.Between(0, 5),
		})
		if t.Task.Stage == "method" && t.Form["mode"] != modeDelegates {
			t.Form["delegates"] = chosenDelegates
		}
	case "roll":
		if !e.audit.partial && e.form().Mode != modeDelegates { // there publishRoll lists them
			t.Form["representatives"], t.Form["women"] =
				electorNames(e.others(e.community.residents, chosenDelegates)), chosenDelegates/2
		}
	}
}

// chosenDelegates is how many residents' representatives an election chooses besides.
const chosenDelegates = 30

// electionParticulars are the optional columns of a nominee.
type electionParticulars struct {
	Party     string `json:"party,omitempty"`
	Hukou     string `json:"hukou,omitempty"`
	Born      string `json:"born,omitempty"`
	Education string `json:"education,omitempty"`
	Reason    string `json:"reason,omitempty"`
}

func drawParticulars(w *sim.World) electionParticulars {
	return electionParticulars{
		Party:     sim.Pick(w, []string{"member", "none"}),
		Hukou:     sim.Pick(w, []string{"here", "elsewhere"}),
		Born:      fmt.Sprintf("19%d-05", w.Between(60, 95)),
		Education: sim.Pick(w, []string{"大专", "本科"}),
		Reason:    "热心社区事务。",
	}
}

// reinstate takes back the last withdrawal, and reports whether it does.
func (e *electionRun) reinstate(t *sim.Turn) bool {
	withdrawn := e.form().Withdrawn
	if len(withdrawn) == 0 || e.audit.ballots > 0 || !e.scenario.Take("reinstatement") {
		return false
	}
	name := withdrawn[len(withdrawn)-1]
	t.Skip, t.Answer = false, procedure.Submit
	t.Form["reinstated"], t.Doubtful = []string{name}, true // he may have become an agent since
	t.Done = func(r *sim.Response) {
		e.W.Observe()
		if r.OK() && hasPerson(e.form().left(), name) {
			e.Failf("election.reinstated", "%s is reinstated, and is still recorded as gone", name)
		}
	}
	return true
}

// closeEarly reports a turnout before the closing time. The polls must close exactly if everybody has voted, and it
// returns whether they have.
func (p *paperPoll) closeEarly(b pollBallot) bool {
	by := p.streetClerk()
	if by == nil || len(p.log.inForce[b.N]) > 0 ||
		slices.ContainsFunc(b.Sheets, func(s pollStation) bool { return s.Mobile > 0 }) {
		return false
	}

	issued := b.Voters - p.W.Between(0, 1)
	if issued < b.Voters && p.Form()["mode"] == modeDelegates { // their meeting may close once it has its quorum
		issued = b.Voters * 2 / 3
	}
	r := by.Do(http.MethodPut, fmt.Sprintf("/elections/%s/ballots/%d/close", p.Number, b.N),
		sim.Object{"issued": issued})
	if r.OK() != (issued == b.Voters) {
		p.Failf("count.early_close", "%d of %d have voted, and closing the polls → %s", issued, b.Voters, r)
	}

	p.allVoted[b.N] = r.OK()
	return r.OK()
}

// reopenSheets has the sheets of the last ballot entered again by a correction. That takes a second person, and
// leaves no sheet agreed.
func (p *paperPoll) reopenSheets() {
	ballots, by := p.ballots(), p.streetClerk()
	b := ballots[len(ballots)-1]
	if by == nil || !by.Post("/cases/"+p.Number+"/corrections", sim.Object{"ballot": b.N, "reason": "核对计票单。"}).OK() {
		return // another correction is pending
	}
	p.W.Observe()
	isReopened := func() bool {
		now := p.ballots()[b.N-1]
		return now.Result == nil &&
			!slices.ContainsFunc(now.Sheets, func(s pollStation) bool { return s.Agreed && !p.isVoid(b.N, s.Station) })
	}
	if p.SettleCorrection(by, isReopened) == sim.CorrectionAtOnce {
		p.Failf("count.reopened_alone", "one person reopens the sheets of ballot %d", b.N)
	}
}
