package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/test/sim"
)

// People leave the list of nominees, the roll and the election committee. Nobody does so without a named ground.

// openRemoval has the street disqualify somebody, or the election committee correct the roll or record a successor.
func (e *electionRun) openRemoval() {
	isPrepared := e.At("candidates_meeting") || e.At("place")
	isListed := len(e.audit.vetted) > 0 &&
		(e.At("final") || isPrepared || e.At("count") || e.At("arrange") || e.At("review"))
	by, stage := e.W.Actor(e.community.code, procedure.ElectionCommittee), ""
	switch {
	case e.At("disqualify") || e.At("correct_roll") || e.At("change_organisers"):
	case e.understaffed || (!e.audit.partial && e.At("nomination") && e.scenario.Take("change_organisers")):
		stage = "change_organisers"
	case e.roll == nil && e.At("final") && e.scenario.Take("correct_roll"):
		stage = "correct_roll"
	case isListed && e.scenario["disqualify"] && e.W.Chance(25):
		by = e.street()
		stage = "disqualify"
		e.scenario["disqualify"] = false
	case e.isRevocable() && e.scenario.Take("revoke disqualification"):
		by, stage = e.street(), "disqualify"
	case len(e.struck) > 0 && e.audit.ballots == 0 && isPrepared && e.scenario.Take("restore voter"):
		e.restoreVoter()
	}

	if stage != "" {
		e.Act(by, sim.Object{"action": "amend", "stage": stage})
	}
}

// submitsOnce prepares the answer to an amendment, and reports whether it is made. A task whose form was
// refused is abandoned.
func (e *electionRun) submitsOnce(t *sim.Turn) bool {
	t.Skip, t.Answer = false, procedure.Submit
	if e.leaveTried[t.Task.ID] {
		t.Answer = procedure.Abandon
	}
	e.leaveTried[t.Task.ID] = true
	return t.Answer == procedure.Submit
}

// isRevocable reports whether somebody is disqualified while the poll is being prepared.
func (e *electionRun) isRevocable() bool {
	isPrepared := e.At("final") || e.At("place") || e.At("candidates_meeting") || e.Waiting("polling") != nil
	return isPrepared && e.audit.ballots == 0 && !e.audit.polling && len(e.form().Disqualified) > 0
}

// revokeDisqualification finds the disqualified person fit after all. He must then stand again.
func (e *electionRun) revokeDisqualification(t *sim.Turn) {
	name := e.form().Disqualified[0]
	t.Form["checks"] = []sim.Object{{"name": name, "result": "fit", "reason": "复核以后，原认定有误"}}
	t.Done = func(r *sim.Response) {
		e.W.Observe()
		if r.OK() && !hasPerson(nomineeNames(e.form().standing()), name) {
			e.Failf("election.requalified", "the disqualification of %s is revoked, and he does not stand", name)
		}
	}
}

// disqualify finds a candidate or a winner unfit, or revokes that.
func (e *electionRun) disqualify(t *sim.Turn) {
	standing := e.form().standing()
	if !e.submitsOnce(t) || len(standing) == 0 || (len(e.form().Disqualified) > 0 && !e.isRevocable()) {
		t.Answer = procedure.Abandon
		return
	}
	if e.isRevocable() {
		e.revokeDisqualification(t)
		return
	}
	e.scenario.Draw(e.W, 60, "revoke disqualification")
	e.furtherNominationFollows(t.Task.Stage)
	t.Form["checks"] = []sim.Object{
		{"name": sim.Pick(e.W, standing).Name, "result": "unfit", "ground": "convicted", "reason": UnfitReason},
	}
}

// correctPaperRoll strikes one voter off a roll that is kept on paper, and adds two. An imported roll is left as it is.
func (e *electionRun) correctPaperRoll(t *sim.Turn) {
	if f := e.form(); !e.submitsOnce(t) || e.roll != nil || len(f.StruckVoters) > 0 {
		t.Answer = procedure.Abandon
		return
	}
	t.Form["struck_voters"] = []sim.Object{{"name": "迁出居民", "ground": "moved"}}
	t.Form["added_voters"] = []string{"迁入居民甲", "迁入居民乙"}
}

// changeOrganisers replaces the election committee's last member, and fills the places of those who were nominated.
func (e *electionRun) changeOrganisers(t *sim.Turn) {
	members := e.form().Organisers
	if !e.submitsOnce(t) || len(members) == 0 {
		t.Answer = procedure.Abandon
		return
	}
	for i, name := range members {
		if e.nominees[name] != nil || i == len(members)-1 {
			members[i] = fmt.Sprintf("补推%d之%d", len(e.Events), i)
		}
	}
	t.Form["organisers"], t.Form["reserves"] = members, []string{}
	t.Done = func(r *sim.Response) { e.understaffed = e.understaffed && !r.OK() }
}

// dropNominee tries to leave a vetted nominee out of the final list. The audit reports it if that is accepted.
func (e *electionRun) dropNominee(t *sim.Turn) {
	people, _ := t.Form["people"].([]electionNominee)
	if len(people) > 0 && e.scenario.Take("dropped nominee") {
		t.Form["people"], t.Doubtful = people[:len(people)-1], true
	}
}

// struckVoter is an entry of the list of those who were struck off an imported roll.
type struckVoter struct{ Key, Name, Why string }

// checkStruck reads who was struck off the published roll. The list must name each such person, with the reason.
func (e *electionRun) checkStruck(name, why string) {
	var roll struct{ Struck []struckVoter }
	e.street().Get(e.rollPath()).Into(&roll)
	e.struck = roll.Struck
	if !slices.ContainsFunc(e.struck, func(s struckVoter) bool { return s.Name == name && s.Why == why }) {
		e.Failf("election.roll.unnamed", "%s is struck off the published roll, and is not listed: %v", name, e.struck)
	}
}

// restoreVoter lets a person who was struck off object after the roll is settled, and puts him back.
func (e *electionRun) restoreVoter() {
	by, before := e.street(), len(e.roll)
	var objection struct{ ID string }
	by.Post(e.rollPath()+"/objections", sim.Object{"who": e.struck[0].Name, "text": "我没有迁出。"}).Must().Into(&objection)
	by.Post(e.rollPath()+"/objections/"+objection.ID+"/answer", sim.Object{"answer": "属实。", "upheld": true}).Must()
	var left struct{ Struck []struckVoter }
	by.Get(e.rollPath()).Into(&left)
	namesakes := slices.DeleteFunc(slices.Clone(e.struck), func(s struckVoter) bool {
		return s.Name != e.struck[0].Name
	})

	if slices.Contains(left.Struck, e.struck[0]) {
		if len(namesakes) == 1 {
			e.Failf("election.roll.upheld", "the objection of %s is upheld, and he stays struck off", e.struck[0].Name)
		}
		by.Post(e.rollPath()+"/corrections", sim.Object{"restore": []string{e.struck[0].Key}, "why": "申诉成立"}).Must()
	}

	e.readRoll()
	if len(e.roll) != before+1 {
		e.Failf("election.roll.restored", "%s is restored, and the roll has %d voters instead of %d",
			e.struck[0].Name, len(e.roll), before+1)
	}

	e.community.rolls[e.form().Mode], e.struck = e.audit.electorate(), nil
}

// findGroundless returns the vetted people whom an answer to stage takes off the list, although they have not
// withdrawn, died or been disqualified, and no vetting, pre-selection or return of the person whom they
// replaced removes them.
func findGroundless(stage string, before, after electionForm, vetted []electionNominee) (names []string) {
	if slices.Contains([]string{"vetting", "revetting", "preselection"}, stage) ||
		slices.ContainsFunc(before.left(), func(name string) bool { return !hasPerson(after.left(), name) }) {
		return nil
	}
	for _, p := range before.standing() {
		if hasPerson(nomineeNames(vetted), p.Name) &&
			!hasPerson(slices.Concat(nomineeNames(after.People), after.left()), p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}

// findUnnamed returns those of names that text lacks, each followed by suffix.
func findUnnamed(text string, names []string, suffix string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return strings.Contains(plainName(text), plainName(name)+suffix)
	})
}

// checkRemovals follows an answer that has replaced the form before: whoever leaves the list or a roll on
// paper has a ground.
func (a *electionAudit) checkRemovals(stage string, before electionForm) {
	if gone := findGroundless(stage, before, a.form, a.vetted); len(gone) > 0 && !a.sentBack {
		a.failf("removal.ground", "%v leave the list at %s without a ground", gone, stage)
	}
	if stage == "disqualify" {
		a.voided, a.ruled = append(a.voided, a.form.Barred...), true
		if a.polling {
			a.late = append(a.late, a.gone...)
		}
	}
	if stage == "correct_roll" && a.run.roll == nil {
		want := before.Voters + len(a.form.AddedVoters) - len(before.AddedVoters) - len(a.form.StruckVoters) +
			len(before.StruckVoters)
		if a.form.Mode == modeDelegates {
			want = len(a.form.Representatives)
		}
		if a.form.Voters != want {
			a.failf("roll.unnamed", "the roll has %d voters, and the named changes leave %d", a.form.Voters, want)
		}
		a.voters, a.run.community.rolls[a.form.Mode] = want, want
	}
}

// checkReviewShowsRemovals holds that the street's task names everybody who was vetted and is no longer on the list.
func (e *electionRun) checkReviewShowsRemovals(t *sim.Turn) {
	var page cases.CaseDetail
	t.By.Get("/cases/" + e.Number).Into(&page)
	at := slices.IndexFunc(page.Tasks, func(task cases.TaskView) bool { return task.ID == t.Task.ID })
	if at < 0 || page.Tasks[at].Brief == nil {
		return
	}

	var shown []string
	for _, table := range page.Tasks[at].Brief.Tables {
		if slices.ContainsFunc(table.Columns, func(c hook.BriefColumn) bool { return c.Title == "原因" }) {
			shown = append(shown, fmt.Sprint(table.Rows))
		}
	}

	standing := nomineeNames(e.form().standing())
	gone := slices.DeleteFunc(nomineeNames(e.audit.vetted), func(name string) bool { return hasPerson(standing, name) })
	if missing := findUnnamed(strings.Join(shown, ""), gone, ""); len(missing) > 0 {
		e.Failf("election.removal.hidden", "%v have left the list, and the review does not show it", missing)
	}
}
