// Package ballot implements the votes of owners and residents: the roll (清册) of who may vote, their ballots
// (表决票), the ledger (an append-only Merkle tree of the accepted ballots), and the count. A Temporal workflow opens
// a poll, waits, closes it and requests the count, but no ballot passes through the workflow.
//
// The package is pure except for the Store that it declares: it has no database, HTTP or clock of its own.
//
// For example, an estate votes on a new lift. The organiser imports the owners with [ReadRoll]. The workflow calls
// [Activities.FreezeRoll], which turns the lines of the roll into numbered voters, and later [Activities.OpenPoll]. An
// owner's web ballot goes through [Box.Cast] to the store, becomes a leaf of the ledger, and is answered with a
// [Receipt]. After the close, [Activities.CountPoll] counts the ballots and has package rules judge the totals.
//
// # Files
//
// Begin with ballot.go, which has [Poll], [Line], [Voter] and [Cast]. Then read activities.go, which has the steps that
// the workflow takes, and store.go, which has the [Store] that they need.
//   - Importing the roll: rollfile.go is the entry point, rollcolumns.go defines the columns, and rollcheck.go turns
//     rows into lines. Most other roll*.go are steps of that check, and decimal.go parses floor areas. rollwrite.go
//     writes a roll as a file, and rollchange.go decides whether a change needs a new display.
//   - The roll after its import: voters.go numbers the voters, wall.go masks the lines for display, fingerprint.go
//     hashes them, and packed.go keeps a large roll compact in memory.
//   - Casting: box.go writes ballots in batches. sheet*.go have the paper ballots that two people enter, and
//     certified.go has a result from an official platform. secret.go derives the personal codes, and reissue.go has the
//     rules on receipts and new codes.
//   - The ledger: leaf.go defines an entry, and ledger.go has the tree. checkpoint.go and checkpointer.go sign it, and
//     witness.go sends the checkpoints to outsiders. ledger_check.go and gap.go detect changed or lost ballots.
//   - The close: extension.go decides whether so few have taken part that voting goes on.
//   - The result: result*.go word it, ruling.go handles an upheld objection, and spot_check.go has the check on web
//     voters. export.go writes the data from which an outsider can recount.
//   - Secrecy: lists.go and commitment.go prove the totals without linking a ballot to its voter. exposure.go finds
//     what the totals of floor areas can reveal, and masked.go hides identity numbers.
//   - For the workflow and the pages: ready.go checks the preconditions of a step, organise.go has the types of the
//     organiser's pages, and objection_code.go has the code with which an objector reads the answer.
//   - Earlier releases: versions.go, past_results.go and former_tally.go.
package ballot
