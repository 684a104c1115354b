// Package elections has the routes of elections: the board, the voters' roll, the polling table, count sheets, terms,
// and the
// public notice board. They serve the data that an election keeps beside its case. The tasks of the case are answered
// through the general routes of cases.
//
// For example, a clerk types in the count sheet (计票单) of one polling station. The handler enterCount in sheets.go
// checks that she may enter counts, adds how many voters have collected a ballot paper there, and stores her entry. A
// second person enters the same sheet without seeing her figures. Once the two entries agree, the handler has the
// system end those tasks of the case that nothing blocks any more.
//
// # Files
//
// Begin with routes.go, which lists each route with its access policy and its handler. Then read deps.go, in which
// [Service.Module] lists all that the package adds to the program, and election.go, which builds the page of one
// election.
//   - Overviews of many elections: board.go shows their schedules, and totals.go their results by street.
//     committees*.go have the statistics of the elected committees, and terms.go the ends of their terms. xlsx.go and
//     reported.go export the board.
//   - The voters' roll: roll.go serves it, roll_import.go imports it, roll_struck.go handles removed voters, and
//     roll_readers.go says who may read it. pick.go searches it for forms, and proxies.go lists who votes for somebody
//     else.
//   - Polling day: handouts.go records who has collected a ballot paper, and boxes.go shows what has been decided about
//     a polling station.
//   - The count: sheets.go takes the count sheets, readings.go lists their entries for an audit, and outcome.go works
//     out the result that pages show. recount.go and correction.go have sheets entered again, and rulings.go applies
//     the decisions on complaints, annulments and postponements.
//   - After the election: offices*.go compare who was elected with who holds the posts.
//   - To-do items that no workflow creates: duties*.go.
//   - Additions to the general pages of a case: brief.go, matter.go and present.go. papers.go supplies the printed
//     documents.
//   - Notices: notices.go lists those of one election, and noticeboard*.go render the public page.
//   - Earlier releases: former*.go read the notices and remarks that those have recorded.
package elections
