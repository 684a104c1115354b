// Package elections has the routes of elections: the board, the voters' roll, the polling table, count sheets, terms,
// and the public notice board. They serve the data that an election keeps beside its case. The tasks of the case are
// answered through the general routes of cases.
//
// For example, a clerk types in the count sheet (计票单) of one polling station. The handler enterCount
// checks that she may enter counts, adds how many voters have collected a ballot paper there, and stores her entry. A
// second person enters the same sheet without seeing her figures. Once the two entries agree, the handler has the
// system end those tasks of the case that nothing blocks any more.
//
// Begin with [Service.Module], which lists all that the package adds to the program. Its routes name the access policy
// and the handler of each request.
package elections
