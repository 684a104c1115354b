package elections

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// UnfitReason is the private reason of every failed vetting.
const UnfitReason = "区公安分局联审函第 17 号"

// proposedRows returns the rows that the page proposes for a list.
func (e *electionRun) proposedRows(t *sim.Turn, field string) (rows []sim.Object) {
	delete(t.Form, field)
	if raw, err := json.Marshal(t.Precheck().Proposed[field]); err == nil {
		e.Decode(raw, &rows)
	}
	return rows
}

// decideOnEach vets person by person, and now and then finds one unfit.
func (e *electionRun) decideOnEach(t *sim.Turn) {
	rows := e.proposedRows(t, "checks")
	for i, row := range rows {
		switch {
		case row["result"] != nil: // failed before
		case i == 0 && (e.scenario.Take("unfit") || e.W.Upset(15)):
			row["result"] = "unfit"
			row["ground"] = "convicted"
			row["reason"] = UnfitReason
		default:
			row["result"] = "fit"
		}
	}
	if len(rows) > 0 {
		t.Form["checks"] = rows
	}
}

// lacking reports whether the vetting has left too few nominees for an office.
func (e *electionRun) lacking(f electionForm) bool {
	return !e.incomplete && slices.ContainsFunc(committeeOffices, func(office string) bool {
		return f.seats()[office] > 0 && len(nomineesFor(f.People, office)) <= f.seats()[office]
	})
}

// toppedUp adds nominees to each such office.
func (e *electionRun) toppedUp(f electionForm) (people []electionNominee) {
	for _, office := range committeeOffices {
		for n := len(nomineesFor(f.People, office)); f.seats()[office] > 0 && n <= f.seats()[office]; n++ {
			people = append(people, e.newNominee(office, false))
		}
	}
	return append(f.People, people...)
}

// preselect enters the votes of a pre-selection.
func (e *electionRun) preselect(t *sim.Turn) {
	rows, voters := sim.Shuffled(e.W, e.proposedRows(t, "pre_votes")), e.audit.electorate()
	most := voters * 2 / 5 // five may stand for one seat, and a ballot paper then has two marks
	for i, row := range rows {
		row["votes"] = max(most-i, 0)
	}

	t.Form["pre_votes"] = rows
	t.Form["pre_issued"] = voters
	t.Form["pre_returned"] = voters
	t.Doubtful = most < len(rows) // equal votes
	if e.W.Upset(10) {
		t.Form["pre_returned"], t.Doubtful = voters/2, true
		t.Done = func(r *sim.Response) {
			if r.OK() {
				e.Failf("election.preselection", "a pre-selection in which half took part is accepted")
			}
		}
	}
}

// decline lets somebody who could stand in the second ballot say no.
func (e *electionRun) decline(t *sim.Turn) {
	rows := e.proposedRows(t, "runners")
	if len(rows) == 0 {
		return
	}
	declines := e.scenario.Take("declines") || e.W.Upset(15)
	if declines || isThorough(e.W) {
		rows[0]["declines"], t.Form["runners"] = declines, rows
	}
}

// openLeave has a withdrawal or a death reported on the polling day or later.
func (e *electionRun) openLeave() {
	stage := ""
	switch ballots := e.audit.ballots; {
	case e.At("early_leave") || e.At("late_leave"):
	case e.At("count") && !e.poll.begun[ballots+1] &&
		(e.scenario.Take("early_leave") || e.scenario.Take("early_leave, abandoned")):
		stage = "early_leave"
	case (e.At("review") || e.At("arrange") || e.At("witness")) &&
		(e.scenario.Take("late_leave") || e.scenario.Take("late_leave, abandoned")),
		e.At("count") && e.W.Upset(2):
		stage = "late_leave"
	}
	if stage != "" {
		e.Act(e.W.Actor(e.community.code, procedure.ElectionCommittee), sim.Object{"action": "amend", "stage": stage})
	}
}

// leave names who has left.
func (e *electionRun) leave(t *sim.Turn) {
	f := e.form()
	t.Skip = false
	t.Answer = procedure.Submit
	t.Doubtful = true // the ballot may be one among equal votes
	if len(f.standing()) == 0 || e.leaveTried[t.Task.ID] || e.leaveTried[t.Task.Stage] {
		t.Answer = procedure.Abandon
		return
	}
	e.leaveTried[t.Task.ID], e.leaveTried[t.Task.Stage] = true, true
	e.furtherNominationFollows(t.Task.Stage)
	name := sim.Pick(e.W, f.standing()).Name
	if e.W.Chance(50) && e.W.Tape == nil { // the property gets its withdrawals earlier
		t.Form["withdrawn"] = append(f.Withdrawn, name)
	} else {
		t.Form["deceased"] = append(f.Deceased, name)
	}
}

// furtherNominationFollows notes the stage after which people may be nominated. Once a ballot was valid, that is
// for open seats only.
func (e *electionRun) furtherNominationFollows(stage string) {
	e.nominating, e.added = stage, nil
	if len(e.audit.valid) > 0 {
		e.nominating = "arrange"
	}
}

// left are those who have withdrawn, died or been disqualified.
func (f electionForm) left() []string { return slices.Concat(f.Withdrawn, f.Deceased, f.Disqualified) }

// seatless reports whether somebody can take no seat, whatever his votes.
func (f electionForm) seatless(name string) bool {
	return hasPerson(slices.Concat(f.Retired, f.Deceased, f.Disqualified), name)
}

// checkPublic holds what no notice may say: why somebody failed a vetting, or that a dead person has withdrawn.
func (a *electionAudit) checkPublic(title, text string) {
	if strings.Contains(text, UnfitReason) || strings.Contains(text, "刑事处罚") {
		a.failf("notice.private", "%s says why somebody failed the vetting: %s", title, text)
	}
	for line := range strings.Lines(text) {
		names, ok := strings.CutPrefix(strings.TrimSpace(line), "退出：")
		if ok && slices.ContainsFunc(strings.Split(names, "、"), func(name string) bool {
			return hasPerson(a.form.Deceased, name)
		}) {
			a.failf("notice.death", "%s says that somebody who has died has withdrawn: %s", title, text)
		}
	}
}
