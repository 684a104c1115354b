// Package polls has the routes of votes (表决): the organiser's board, the roll, ballots on paper and at the door,
// personal codes, and the public pages. Ballots are written to the store directly, without the engine.
//
// For example, a resident votes on the web with the personal code from her letter. [Handlers.CastVote] finds her poll
// and her voter number by that code, passes the ballot to [ballot.Box], and returns her receipt. The workflow of the
// case learns nothing of this ballot. The rules of voting are in package ballot, and this package adds access checks,
// views and messages.
//
// # Files
//
// Begin with routes.go, which lists each route with its access policy and its handler. Then read handlers.go, in which
// [Handlers.Module] lists all that the package adds to the program, and vote.go, which has the example above.
//   - Shared by the handlers: deps.go has their dependencies, access.go loads a poll and checks the caller's rights,
//     and inputs.go and views.go have the types of requests and replies.
//   - The organiser's board: board.go builds it, with measures.go, prospects.go and path.go. list*.go have the list of
//     all votes.
//   - Before the vote: roll*.go import and change the roll, days.go chooses the voting days, and papers.go previews the
//     notice. voters.go, printouts.go and reissue.go issue the letters with the codes.
//   - Voting: ratelimit.go limits wrong codes. entry*.go and second_entry.go take paper ballots, door.go and homes.go
//     take ballots at the door, and named.go names the helpers for both.
//     received.go asks on the last day for the paper ballots that have come.
//   - outcome.go reads how a vote stands, and what the public may know of its count.
//   - After the count: tally.go prints the count, spot_check.go serves the check on web voters, ruling.go supports the
//     ruling on an objection, secrecy.go withholds the totals of floor areas, and choices_xlsx.go exports the table
//     of households and their choices.
//   - For the public: public.go has the routes, and page*.go render the page from the folder templates. wall.go
//     displays the roll, and ballots.go the list of ballots. Further parts of what residents read are in bars.go,
//     enclosures.go, follows.go, objector.go, office.go, readers.go and afterwards.go.
//   - Additions to the general pages of a case: blockers.go, brief.go, matter.go and upheld.go.
//   - Reminders and to-do items: reminders.go, turnout.go and duties.go.
//   - Operation: gaps.go resumes a vote whose ledger has lost entries, and health.go reports to the health check.
package polls
