// Package procedure defines procedures (事项) as data, and the commands, events, permission checks and display texts of
// a case (办件). It is pure: no Temporal, no database, no clock of its own.
//
// # Files
//
// Begin with procedure.go and stage.go. They have [Procedure] and [Stage], with which every procedure is declared.
//   - Declaring a procedure: answer.go, amendment.go, addressee.go, quorum.go, lanes.go, writes.go, call.go,
//     cleanup.go, versions.go, graph.go, rules.go and quotes.go.
//   - What a procedure does outside of its workflow: intake.go has [Intake], reads.go what it may read, and
//     check.go its findings. See also adapters.go, claims.go, step_rules.go, brief.go and matter.go.
//   - Forms: decode.go, schema.go, layout.go, bounds.go, limits.go, normalize.go, text.go, papers.go, patch.go,
//     same_form.go, asof.go and money*.go. private.go, withheld.go and persons.go protect personal data.
//   - People and posts: roles.go, own_role.go, office.go, staff.go, service.go, seating.go, leader.go, applicant.go
//     and party.go.
//   - Commands and permission: command.go has [Command], and snapshot.go the [Snapshot] on which may*.go decide.
//     fits.go checks the arguments. refusals.go and errors.go have the refusals.
//   - A case and its log: case.go, event.go, event_added.go, history.go, happened.go, overdue.go, debt.go, gone.go,
//     migration.go, standard.go, search.go, and former.go for the events of earlier releases.
//   - Corrections: correction*.go, restate.go and respell.go.
//   - Linked and joined cases: family.go, linked_step.go and joining.go.
//   - Days: dayplan.go, timetable.go, forecast.go and left.go.
//   - What a case publishes: notice.go, fill.go, objection.go, letter.go and register*.go.
//   - Display texts: eventtext*.go, field_text.go and sentence.go.
//   - What the core knows of some kinds: admitted.go, work.go, voting.go and electing.go.
//
// # Packages below this folder
//
// Package catalog lists all procedures. Package flow has those that are defined as data. Packages blocks and graph
// build notices and flowcharts, and slicex has general functions on lists. Each other folder is a built-in procedure.
package procedure
