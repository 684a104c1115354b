// Package polls has the routes of votes (表决): the organiser's board, the roll, ballots on paper and at the door,
// personal codes, and the public pages. Ballots are written to the store directly, without the engine.
//
// For example, a resident votes on the web with the personal code from her letter. [Handlers.CastVote] finds her poll
// and her voter number by that code, passes the ballot to [ballot.Box], and returns her receipt. The workflow of the
// case learns nothing of this ballot. The rules of voting are in package ballot, and this package adds access checks,
// views and messages.
//
// Begin with [Handlers.Module], which lists all that the package adds to the program. Its routes name the access policy
// and the handler of each request.
package polls
