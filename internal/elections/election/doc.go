// Package election declares the regular election of a residents' committee (居民委员会换届选举), the body that runs an
// urban community. It has the stages, the form, the public notices and the timetable, which is counted back from the
// election day. Package rules counts the votes.
//
// # Terms
//
// The street is the subdistrict office that oversees the election, and the organisers are the election committee that
// runs it. The roll is the official list of voters. A ballot is a whole round of voting. An article without the name
// of a law is one of the national law on residents' committees, and 四川 cites Sichuan's election rules.
//
// # Files
//
// Begin with election.go, which has [Procedure] and the stages, and form.go, which has [Form]. state*.go fold a
// case's events into the [State] that checks, notices and documents read.
//   - Declaration: versions.go, graph.go, order.go, merged.go and reported.go.
//   - The timetable: plan.go has [MakePlan]. See also planner.go, milestones.go, check.go, window.go, progress.go
//     and move_day.go.
//   - Checking a form: intake.go, shared.go, review.go, check_form.go, stage_rules.go, history.go and hours.go.
//     outdated.go finds the times that have passed.
//   - Organisers and staff: organisers.go, office.go, people.go, names.go, namesakes.go and supervisors.go.
//   - The roll and the stations: electorate.go, roll_*.go, station_groups.go, mobile_*.go, proxies.go and
//     incident*.go.
//   - Candidates: candidates.go, selection.go, particulars.go, vetting.go, late_vetting.go, preselection.go,
//     name_order.go and sitting.go.
//   - Candidates who leave or return: leave.go, stand_down.go, removals.go, disqualify.go, restore.go, reinstate.go
//     and off_ballot.go.
//   - The result: counted.go, winners.go, runners.go, write_ins.go, unlisted.go and result_changes.go.
//   - Corrections and rulings: corrections*.go, held.go, rulings.go and repeat*.go.
//   - Notices and documents: set.go, papers.go, paper_record.go and former.go.
//   - What pages show: brief.go, matter.go, choices.go, locked.go, withheld.go and suppose.go.
//
// # Packages below this folder
//
// Packages byelection, recall, departure, ruling and programme are related procedures. Package committee derives
// who sits on a committee, and package elections has what the elections feature asks of a procedure.
package election
