// Package evaluation has what purchases and grants share in judging offers. It reads the committee's score sheets,
// fills in the table of scores and ranks, and checks that each sign of collusion was decided on.
//
// Begin with [ReadSheets] and [AddSheets], and for collusion with [CheckSigns].
package evaluation
