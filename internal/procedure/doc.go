// Package procedure defines procedures (事项) as data, and the commands, events and permission checks of a case (办件).
// It is pure: no Temporal, no database, no clock of its own.
//
// Begin with [Procedure] and [Stage], with which every procedure is declared. A user's request to a case is a
// [Command], which [Snapshot.May] allows or refuses. What then happens is recorded as an [Event], and [History] reads
// those events back.
//
// Nearly every package imports this one, so whatever it does not need itself lies in a package below this folder.
// Package hook has what a procedure does outside of its workflow, and package wording the sentences that describe a
// case. Package catalog lists all procedures, and package flow has those that are defined as data.
package procedure
