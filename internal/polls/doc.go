// Package polls is the root of the family of polls (表决). It declares the [Hooks] and types that the procedures share
// with the code for rolls, ballots and counting. It imports no procedure, so that code depends on the law of none.
//
// The family is laid out as follows:
//   - The procedures are consent and convention. Begin with consent.
//   - Package ballot has the roll, the ballots and the count, and store keeps them. Package demorolls has invented
//     rolls.
//   - The workflows are in workflows/polls, their activities in activities/polls, and the routes in server/polls.
//   - Package internal/app/polls joins these into a module, and pollstest and votetest set it up for tests.
package polls
