// Package elections is the root of the family of elections (换届选举). It declares the [Hooks] through which the
// family's routes and documents ask a procedure about its cases, and the types that they exchange. It imports no
// procedure, so that code depends on the law of none. Names of people stay in the database, and reach neither Temporal
// nor its histories.
//
// The family is laid out as follows:
//   - The procedures are election, party, programme, ruling, recall, departure and byelection. Begin with election.
//   - Package electorate maintains the voters' roll, count tallies the ballots, and committee derives who is in office.
//     Package store keeps rolls and counts, and papers and complaints define the printed documents.
//   - The workflows are in workflows/elections, their activities in activities/elections, and the routes in
//     server/elections.
//   - Package internal/app/elections joins these into a module, and electionstest sets it up for tests.
package elections
