package workflows

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"gongzhi/features/elections/count"
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/flow"
	"gongzhi/procedure/party"
	"gongzhi/procedure/purchase/small"
	"gongzhi/rules"
)

// Scripts with corrections and with earlier days. Their commands carry the assessments that the server would have made.

func (f *fakePoll) CorrectPoll(context.Context, ballot.Terms) error { return nil }

func (f *fakeCount) ReopenBallot(context.Context, string, int) error { return nil }

func (f *fakeCount) CorrectBallots(context.Context, string, map[string]int64) error { return nil }

func (f *fakeCount) RestoreLaterBallots(context.Context, string, int) (bool, error) {
	return !f.outcomeDiffers, nil
}

// slip is a correction of some facts of a case.
type slip struct {
	by        procedure.Actor
	before    json.RawMessage // all facts
	right     map[string]any
	ballot    int               // whose count sheets are entered again
	rework    *procedure.Rework // nil: the path stands
	confirmer procedure.Actor   // zero: it takes effect at once
	review    string            // the stage that the confirmer may want to decide again
}

// asConfirmer returns the post of somebody who must confirm.
func asConfirmer(a procedure.Actor) procedure.Confirmer {
	return procedure.Confirmer{Holder: holder(a.Role, a.Unit), Why: "审核过这些内容"}
}

// assess adds the corrected form and its assessment to a command.
func (s slip) assess(c *harness, cmd procedure.Command) procedure.Command {
	fields := procedure.CorrectedFields{Fields: slices.Sorted(maps.Keys(s.right)), Titles: []string{"填错的内容"}, Since: 1, Ballot: s.ballot}
	cmd.Correction = &procedure.Correction{CorrectedFields: fields, Base: c.head(), FactsBefore: s.before, Rework: s.rework}
	cmd.Amended = &procedure.Amended{Title: "更正以后", Facts: setFacts(s.before, s.right)}
	if s.confirmer.User != "" {
		confirmer := asConfirmer(s.confirmer)
		confirmer.Review = s.review
		cmd.Correction.Confirmers = []procedure.Confirmer{confirmer}
	}
	return cmd
}

// corrected is the scene in which the correction is made, or proposed if it has a confirmer.
func (s slip) corrected(moment string) scene {
	return scene{at: moment, acts: func(c *harness) []procedure.Command {
		return []procedure.Command{s.assess(c, procedure.Command{Action: procedure.ActCorrect, Actor: s.by})}
	}}
}

// confirmed is the scene in which the confirmer accepts the correction with an answer.
func (s slip) confirmed(moment string, a procedure.Answer) scene {
	return scene{at: moment, acts: func(c *harness) []procedure.Command {
		answer := says(moment, procedure.ConfirmationStage, a, s.confirmer).acts(c)[0]
		return []procedure.Command{s.assess(c, answer)}
	}}
}

// askingAgain returns the rework that asks some stages again.
func askingAgain(stages ...string) *procedure.Rework { return &procedure.Rework{Stages: stages} }

// correctionScripts returns a script for each way of going back, for corrections that wait, and for earlier days.
func correctionScripts(set scriptSet) []script {
	return slices.Concat(sectionScripts(set), askedAgainScripts(set), followedScripts(set),
		pendingScripts(set), timeScripts(set), rewindScripts(set), earlierDayScripts(set),
		reopenedScripts(set, "election"), reopenedScripts(set, "election-v2"),
		repairScripts(set, "election"), repairScripts(set, "election-v2"))
}

// sectionScripts go back in the Repeatable sections of purchases, projects and elections, in both versions of the
// steps.
func sectionScripts(set scriptSet) (all []script) {
	office := street("XW-01")
	for _, version := range []string{"", "-v2"} {
		partyOffice := map[string]procedure.Actor{"": office, "-v2": streetParty}[version]

		// The finance department has decided on a wrong value. The later reviews stand.
		s := set.get("purchase" + version)
		start := slip{by: office, before: s.filing.Facts, right: map[string]any{"from": "2026-12-02"},
			rework: askingAgain("funding"), confirmer: streetHead}
		all = append(all, s.branch(s.name+"-back-to-funding", "2026-09-01", procedure.Terminated,
			start.corrected("2026-09-01 10:00"),
			start.confirmed("2026-09-02 10:00", procedure.Agree),
			says("2026-09-03 10:00", "funding", procedure.Accept, purchaseOffice),
			passes("2026-09-24 01:00"),
			says("2026-09-24 10:00", "start", procedure.Publish, office),
			terminates("2026-09-25 10:00")))

		// A price was mistyped, and another supplier is first once the result is published.
		ranking := slip{by: office, before: s.filing.Facts, right: map[string]any{"order": []string{"乙", "丙", "甲"}, "first": "乙"},
			rework: askingAgain("decide", "result"), confirmer: streetHead}
		all = append(all, s.branch(s.name+"-back-to-award", "2026-10-26", procedure.Terminated,
			ranking.corrected("2026-10-26 10:00"),
			ranking.confirmed("2026-10-26 11:00", procedure.Agree),
			says("2026-10-27 10:00", "decide", procedure.Agree, streetHead),
			says("2026-10-28 10:00", "result", procedure.Publish, office),
			terminates("2026-10-29 10:00")))

		s = set.get("small-purchase" + version)
		day := slip{by: office, before: s.filing.Facts, right: map[string]any{"last_day": "2026-09-09"}, rework: askingAgain("approval")}
		all = append(all, s.branch(s.name+"-back", "2026-09-08", procedure.Completed,
			day.corrected("2026-09-08 09:00"),
			says("2026-09-08 10:00", "approval", procedure.Agree, streetHead),
			s.scenes[1], s.scenes[2]))

		s = set.get("grant-project" + version + "-cut")
		instalment := slip{by: office, before: s.filing.Facts, right: map[string]any{"second": 16_000_00}, rework: askingAgain("second")}
		all = append(all, s.branch("grant-project"+version+"-back", "2027-04-15", procedure.Terminated,
			instalment.corrected("2027-04-15 10:00"),
			says("2027-04-16 10:00", "second", procedure.Paid, office),
			terminates("2027-04-19 10:00")))

		s = set.get("party" + version + "-runoff")
		seats := slip{by: partySecretary, before: s.filing.Facts, right: map[string]any{"seats": 4},
			rework: &procedure.Rework{Stages: []string{"approve"}, Notices: []string{party.NoticeCandidates}}, confirmer: partyOffice}
		all = append(all, s.branch("party"+version+"-back", "2026-09-24", procedure.Terminated,
			seats.corrected("2026-09-24 10:00"),
			seats.confirmed("2026-09-24 11:00", procedure.Agree),
			says("2026-09-28 10:00", "approve", procedure.Agree, partyOffice),
			passes("2026-10-15 01:00"),
			terminates("2026-10-15 10:00")))

		// The assembly chooses the election committee, so its notice is needed after all.
		s = set.get("election" + version + "-plain")
		chooser := slip{by: street("XW-02"), before: s.filing.Facts, right: map[string]any{"chooser": election.Assembly}, rework: askingAgain()}
		all = append(all, s.branch("election"+version+"-back", "2026-09-28", procedure.Terminated,
			chooser.corrected("2026-09-28 10:00"),
			says("2026-09-29 10:00", "meeting_notice", procedure.Publish, director("0201")),
			says("2026-10-13 10:00", "committee", procedure.Submit, director("0201")),
			terminates("2026-10-14 10:00")))
	}
	return all
}

// askedAgainScripts go back in the sections of the other procedures. A correction of the title, with a notice and a
// copy, has the stage asked again that was answered last.
func askedAgainScripts(set scriptSet) (all []script) {
	for _, back := range []struct {
		name, from string
		scene      int // the index of the answer in the script from
	}{
		{"admission-back", "admission-exit", 3},
		{"revision-back", "revision", 1},
		{"consent-back", "consent", 0},
		{"convention-back", "convention", 0},
		{"departure-back", "departure", 0},
		{"recall-back", "recall", 0},
		{"grant-back", "grant-declined", 4},
		{"grant-v2-back", "grant-v2-declined", 4},
	} {
		s := set.get(back.from)
		answer := s.scenes[back.scene]
		title := slip{by: s.filing.Initiator, before: s.filing.Facts, right: map[string]any{"title": "更正以后"}, rework: askingAgain(answer.stage)}
		corrected := title.corrected(answer.shifted(10 * time.Minute)).withCommands(func(cmd *procedure.Command) {
			cmd.Correction.Notices = []procedure.Posted{{What: procedure.NoticeOfCorrection, Title: "更正公告", Text: "名称有误，现予更正。", Signed: "示例单位"}}
			cmd.Correction.Copies = []procedure.Copied{{To: holder(procedure.Supervision, "XW-DC"), Why: "内容已更正"}}
		})
		again := answer
		again.at = answer.shifted(20 * time.Minute)
		all = append(all, s.branch(back.name, corrected.at, procedure.Terminated, corrected, again, terminates(answer.shifted(30*time.Minute))))
	}
	return all
}

// followedScripts have corrections that move deadlines or change a result while the path stands, and the reopened
// ballot of a recall.
func followedScripts(set scriptSet) []script {
	office, witness := street("XW-02"), person("骆监", "0201", procedure.Witness)
	bought, elected, recalled := set.get("purchase-v2"), set.get("election-v2-plain"), set.get("recall-chair")
	signedOn := slip{by: street("XW-01"), before: bought.filing.Facts, right: map[string]any{"signed_on": "2026-11-19"}}
	barred := slip{by: office, before: listedFacts(elected), right: map[string]any{"barred": nil}}
	sheets := slip{by: organiser, before: recalled.filing.Facts, ballot: 1, rework: askingAgain(), confirmer: office}
	admitted := set.get("admission-exit")
	workload := slip{by: clerk, before: admitted.filing.Facts, right: map[string]any{"person_days": 1}}
	report := procedure.Correction{Confirmers: []procedure.Confirmer{asConfirmer(office)}}
	report.Titles, report.Opinions = []string{"执行进展的意见"}, []procedure.CorrectedOpinion{{Stage: "progress"}}
	return []script{
		set.get("admission-final-report").branch("admission-report-corrected", "2026-12-19", procedure.Completed,
			scene{at: "2026-12-19 10:00", acts: func(c *harness) []procedure.Command {
				proposed := report
				proposed.Base = c.head()
				return []procedure.Command{{Action: procedure.ActCorrect, Actor: director("0101"), Correction: &proposed}}
			}},
			passes("2026-12-21 01:00"),
			says("2026-12-22 10:00", procedure.ConfirmationStage, procedure.Object, office)),
		admitted.branch("admission-workload-corrected", "2026-09-17", procedure.Terminated,
			workload.corrected("2026-09-17 10:00"),
			terminates("2026-09-17 11:00")),
		bought.branch("purchase-v2-redated", "2026-11-23", procedure.Terminated,
			signedOn.corrected("2026-11-23 10:00"),
			terminates("2026-11-23 11:00")),
		elected.branch("election-v2-repaired-result", "2026-11-23", procedure.Terminated,
			barred.corrected("2026-11-23 10:00"),
			says("2026-11-24 10:00", "review", procedure.Agree, office),
			terminates("2026-11-24 11:00")),
		recalled.branch("recall-reopened", "2027-04-12", procedure.Completed,
			sheets.corrected("2027-04-12 09:00"),
			sheets.confirmed("2027-04-12 10:00", procedure.Agree),
			says("2027-04-12 11:00", "count", procedure.Submit, organiser),
			says("2027-04-12 12:00", "witness", procedure.Agree, witness),
			says("2027-04-13 10:00", "change", procedure.Publish, office)),
	}
}

// pendingScripts have corrections that are refused, withdrawn and reconsidered, and one that still waits when the case
// ends.
func pendingScripts(set scriptSet) []script {
	office, s := street("XW-01"), set.get("purchase-v2")
	light := slip{by: office, before: s.filing.Facts, right: map[string]any{"from": "2026-12-02"}, confirmer: streetCounsel, review: "counsel"}
	holding := light
	holding.rework = askingAgain("funding")
	review := says("2026-08-17 11:00", "review", procedure.Agree, purchaseReview)
	return []script{
		s.branch("purchase-v2-correction-pending", "2026-08-14 11:00", procedure.Terminated,
			holding.corrected("2026-08-17 10:00"),
			refused("correction.holds", review),
			refused("correction.pending", light.corrected("2026-08-17 12:00")),
			passes("2026-09-01 01:00"),
			terminates("2026-09-01 10:00")),
		s.branch("purchase-v2-correction-dropped", "2026-08-14 11:00", procedure.Terminated,
			holding.corrected("2026-08-14 14:00"),
			says("2026-08-14 15:00", procedure.ConfirmationStage, procedure.Object, streetCounsel),
			light.corrected("2026-08-14 16:00"),
			does("2026-08-14 17:00", "", procedure.Command{Action: procedure.ActDropCorrection, Actor: office}),
			review,
			terminates("2026-08-18 10:00")),
		s.branch("purchase-v2-correction-reconsidered", "2026-08-14 11:00", procedure.Terminated,
			light.corrected("2026-08-14 14:00"),
			light.confirmed("2026-08-14 15:00", procedure.Reconsider),
			says("2026-08-17 10:00", "counsel", procedure.Agree, streetCounsel),
			review,
			terminates("2026-08-18 10:00")),
	}
}

// timeScripts have corrections that meet deadlines: a confirmation that is due with the task that it holds, a proposal
// that is withdrawn after its proposer's own deadline, a late payment whose day is corrected, a corrected earlier day, and
// a period of work that becomes shorter or ends an unanswered confirmation.
func timeScripts(set scriptSet) []script {
	office, s := street("XW-01"), set.get("small-purchase-v2")
	holding := slip{by: office, before: s.filing.Facts, right: map[string]any{"title": "更正以后"}, rework: askingAgain("approval"),
		confirmer: streetHead}
	accepted := slip{by: office, before: s.filing.Facts, right: map[string]any{"accepted_on": "2026-09-02"}}
	delivered := s.scenes[1]
	delivered.at = "2026-11-20 14:00"
	bought := set.get("purchase-v2")
	redated := slip{by: purchaseOffice, before: bought.filing.Facts}.corrected("2026-08-25 10:00").withCommands(func(cmd *procedure.Command) {
		day := procedure.CorrectedDay{Was: date("2026-08-13"), Is: date("2026-08-24"), SameText: true}
		cmd.Correction.Opinions = []procedure.CorrectedOpinion{{Stage: "funding", Title: "预算和实施计划", Day: &day}}
	})
	report := set.get("flow-report")
	var urgent map[string]any
	if err := json.Unmarshal(reportFiling("井盖缺失等安全隐患", "紧急").Facts, &urgent); err != nil {
		panic(err)
	}
	topic := slip{by: hotline, before: report.filing.Facts, right: urgent}.corrected("2026-11-20 20:00").
		withCommands(func(cmd *procedure.Command) { cmd.Correction.Fields = []string{"topic"} })
	moved := slip{by: hotline, before: report.filing.Facts, rework: askingAgain("grid"), confirmer: gridWorker}
	return []script{
		report.branch("flow-report-unconfirmed", "2026-11-21", procedure.Terminated,
			moved.corrected("2026-11-20 20:00"),
			passes("2026-11-21 20:00"),
			passes("2026-11-22 20:00"),
			terminates("2026-11-22 21:00")),
		report.branch("flow-report-urgent-after-all", "2026-11-21", procedure.Terminated,
			topic,
			passes("2026-11-20 22:00"),
			terminates("2026-11-20 22:30")),
		s.branch("small-purchase-v2-held", "2026-09-08", procedure.Terminated,
			holding.corrected("2026-09-08 09:00"),
			passes("2026-10-20 01:00"),
			does("2026-10-20 10:00", "", procedure.Command{Action: procedure.ActDropCorrection, Actor: office}),
			holding.corrected("2026-10-20 11:00"),
			terminates("2026-10-20 14:00")),
		s.branch("small-purchase-v2-stays-late", s.scenes[2].at, procedure.Terminated,
			passes("2026-11-20 01:00"),
			accepted.corrected("2026-11-20 10:00"),
			says("2026-11-20 11:00", "payment", small.Redo, office),
			delivered,
			terminates("2026-11-20 15:00")),
		bought.branch("purchase-v2-day-corrected", "2026-08-13", procedure.Terminated,
			says("2026-08-25 09:00", "funding", procedure.Accept, purchaseOffice).happenedOn("2026-08-13"),
			redated,
			terminates("2026-08-25 11:00")),
	}
}

// rewindScripts go back in a case of a definition: from a stage, and from the lanes that run after it.
func rewindScripts(set scriptSet) []script {
	office, s := street("XW-01"), set.get("flow-verbs")
	var before struct{ Values flow.Values }
	if err := json.Unmarshal(s.filing.Facts, &before); err != nil {
		panic(err)
	}
	right := before.Values.With(flow.Value{Name: "begins", Is: "2026-10-12", Text: "10月12日"})
	begins := slip{by: office, before: s.filing.Facts, right: map[string]any{"values": right}, rework: askingAgain("view"), confirmer: meeting}
	named := func(c scene) scene {
		return c.withCommands(func(cmd *procedure.Command) { cmd.Correction.Fields = []string{"begins"} })
	}
	late := begins
	late.rework = askingAgain("decide")
	return []script{
		s.branch("flow-verbs-rewound", "2026-09-09", procedure.Rejected,
			named(begins.corrected("2026-09-09 10:00")),
			named(begins.confirmed("2026-09-09 11:00", procedure.Agree)),
			says("2026-09-09 14:00", "view", procedure.Agree, office),
			says("2026-09-10 10:00", "decide", procedure.Object, meeting)),
		s.branch("flow-verbs-rewound-lanes", "2026-09-15", procedure.Terminated,
			named(late.corrected("2026-09-15 10:00")),
			named(late.confirmed("2026-09-15 11:00", procedure.Agree)),
			says("2026-09-16 10:00", "decide", procedure.Agree, meeting),
			passes("2026-09-25 01:00"),
			passes("2026-10-12 01:00"),
			terminates("2026-10-12 10:00")),
	}
}

// happenedOn returns the scene with answers whose step was taken on an earlier day.
func (c scene) happenedOn(day string) scene {
	return c.withCommands(func(cmd *procedure.Command) { cmd.Happened = &procedure.Happened{Day: date(day)} })
}

// earlierDayScripts have answers that are typed late: one after another, on parallel lanes, and with a confirmation of
// the day.
func earlierDayScripts(set scriptSet) []script {
	chairman, office := director("0201"), street("XW-02")
	toConfirm := func(c scene) scene {
		return c.withCommands(func(cmd *procedure.Command) { cmd.Confirmer = new(asConfirmer(streetHead)) })
	}
	return []script{
		set.get("purchase-v2").branch("purchase-v2-earlier-day", "2026-08-13", procedure.Terminated,
			says("2026-08-25 09:00", "funding", procedure.Accept, purchaseOffice).happenedOn("2026-08-13"),
			toConfirm(says("2026-08-25 10:00", "counsel", procedure.Agree, streetCounsel).happenedOn("2026-08-13")),
			says("2026-08-25 11:00", procedure.ConfirmationStage, procedure.Object, streetHead),
			toConfirm(says("2026-08-25 14:00", "counsel", procedure.Agree, streetCounsel).happenedOn("2026-08-14")),
			says("2026-08-25 15:00", procedure.ConfirmationStage, procedure.Agree, streetHead),
			says("2026-08-26 10:00", "review", procedure.Agree, purchaseReview),
			terminates("2026-08-27 10:00")),
		set.get("election-v2-plain").branch("election-v2-earlier-day", "2026-11-23", procedure.Completed,
			says("2026-12-10 09:00", "review", procedure.Agree, office).happenedOn("2026-11-24"),
			says("2026-12-10 10:00", "handover", procedure.Submit, chairman).happenedOn("2026-11-27"),
			says("2026-12-10 11:00", "leaders", procedure.Submit, chairman).happenedOn("2026-12-04")),
		set.get("flow-verbs").branch("flow-verbs-earlier-day", "2026-09-08", procedure.Rejected,
			says("2026-09-15 10:00", "view", procedure.Agree, street("XW-01")).happenedOn("2026-09-08"),
			says("2026-09-15 11:00", "decide", procedure.Object, meeting).happenedOn("2026-09-09")),
	}
}

// listedFacts returns the facts of the election s once its method and roll are settled.
func listedFacts(s script) json.RawMessage {
	return electionForm(func(f *election.Form) {
		listedVoters(f)
		if s.filing.StepsVersion() > 1 {
			f.Version = 2
		}
	})
}

// reopenedScripts have the count sheets of a first ballot entered again: when it is the only one, when a second is
// open, and when a second has been counted, which stands or is set aside. name is that of the election with two
// ballots.
func reopenedScripts(set scriptSet, name string) []script {
	office, witness := street("XW-02"), person("骆监", "0201", procedure.Witness)
	plain, twice := set.get(name+"-plain"), set.get(name)
	sheets := slip{by: organiser, before: listedFacts(plain), ballot: 1, rework: askingAgain(), confirmer: office}
	recounted := func(day string) []scene {
		return []scene{
			sheets.corrected(day + " 09:00"),
			sheets.confirmed(day+" 10:00", procedure.Agree),
			says(day+" 11:00", "count", procedure.Submit, organiser),
			says(day+" 12:00", "witness", procedure.Agree, witness),
			says(day+" 14:00", "review", procedure.Agree, office),
			terminates(day + " 15:00"),
		}
	}
	open, full := twice.count.judged[0], plain.count.judged[0]
	unused := twice.branch(name+"-reopened-unused", "2026-11-29 09:00", procedure.Terminated, recounted("2026-11-29")...)
	unused.count.judged = []count.Judged{open, open, full}
	standing := twice.branch(name+"-reopened-standing", "2026-11-30", procedure.Terminated, recounted("2026-11-30")...)
	standing.count.judged = slices.Concat(twice.count.judged, twice.count.judged[1:])
	aside := twice.branch(name+"-reopened-aside", "2026-11-30", procedure.Terminated, recounted("2026-11-30")...)
	aside.count.judged, aside.count.outcomeDiffers = slices.Concat(twice.count.judged, []count.Judged{full}), true
	return []script{plain.branch(name+"-reopened", "2026-11-23", procedure.Terminated, recounted("2026-11-23")...), unused, standing, aside}
}

// repairScripts have the corrections that an election follows by itself, without going back.
func repairScripts(set scriptSet, name string) []script {
	office, s := street("XW-02"), set.get(name+"-plain")
	listed := listedFacts(s)
	wrong := func(facts map[string]any) json.RawMessage { return setFacts(listed, facts) }
	corrects := func(moment string, before json.RawMessage, right map[string]any) scene {
		return slip{by: organiser, before: before, right: right}.corrected(moment)
	}
	submits := func(moment, stage string) scene {
		return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: organiser, Answer: procedure.Submit,
			Amended: &procedure.Amended{Title: "选举", Facts: listed}})
	}
	short, representatives := map[string]any{"short": true}, map[string]any{"mode": rules.ResidentReps}
	return []script{
		// The published candidates are too many, then too few, and at last enough after all.
		s.branch(name+"-repaired-list", "2026-11-17", procedure.Terminated,
			corrects("2026-11-16 11:00", listed, map[string]any{"crowded": true}),
			submits("2026-11-16 12:00", "preselection"),
			submits("2026-11-16 13:00", "final"),
			corrects("2026-11-16 14:00", listed, short),
			submits("2026-11-16 15:00", "renomination"),
			says("2026-11-16 16:00", "revetting", procedure.Agree, office),
			corrects("2026-11-16 17:00", listed, short),
			corrects("2026-11-16 18:00", wrong(short), map[string]any{"short": false}),
			terminates("2026-11-16 19:00")),
		// Representatives vote, and then all voters after all, so the proxies are offered again. A day was mistyped
		// too.
		s.branch(name+"-repaired-mode", "2026-11-18", procedure.Terminated,
			corrects("2026-11-18 09:00", listed, representatives),
			corrects("2026-11-18 10:00", wrong(representatives), map[string]any{"mode": rules.AllVoters}),
			submits("2026-11-18 11:00", "proxies"),
			corrects("2026-11-18 12:00", listed, map[string]any{"day": "2026-11-23"}),
			terminates("2026-11-18 13:00")),
	}
}

// continuedScripts have cases that continue as new: from a checkpoint, from the journal, and from one after the other.
func continuedScripts(set scriptSet) (all []script) {
	for _, long := range []struct{ name, from string }{
		{"flow-verbs", "2026-10-20 03:30"},
		{"admission-exit", "2026-09-15 10:00"},
		{"admission-late-report", "2026-11-20 10:00"}, // the late report is taken in the next run
		{"purchase-v2", "2026-10-23 10:00"},
		{"purchase-v2-back-to-funding", "2026-09-02 10:00"}, // while its correction is pending
		{"election-v2-plain", "2026-11-16 10:00"},
		{"party-second", "2026-10-12 10:00"},
	} {
		s := set.get(long.name)
		s.name += "-continued"
		s.scenes[slices.IndexFunc(s.scenes, func(c scene) bool { return c.at == long.from })].long = true
		all = append(all, s)
	}
	return all
}
