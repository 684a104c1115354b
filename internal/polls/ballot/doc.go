// Package ballot implements the votes of owners and residents: the roll (清册) of who may vote, their ballots
// (表决票), the ledger (an append-only Merkle tree of the accepted ballots), and the count. A Temporal workflow opens
// a poll, waits, closes it and requests the count, but no ballot passes through the workflow.
//
// The package is pure except for the Store that it declares: it has no database, HTTP or clock of its own.
//
// For example, an estate votes on a new lift. The organiser imports the owners with [ReadRoll]. An activity calls
// [Freeze], which turns the lines of the roll into numbered voters, and another opens the poll. An owner's web ballot
// goes through [Box.Cast] to the store, becomes a leaf of the ledger, and is answered with a [Receipt]. After the
// close, an activity counts the ballots and has package rules judge the totals.
//
// Begin with [Poll], [Line], [Voter] and [Cast]. The steps that the workflow takes are in activities/polls.
package ballot
