// Package record defines the rows that the store returns and the API serves. Some are computed from the events of cases
// (projections), and the others are stored beside them. It does no I/O. JSON names are part of the API. Times are RFC
// 3339 in case time, which is the real time except in a demo or simulation, and days are dates such as 2026-09-28.
//
// Begin with [Case] and [Task]. The organisation is a [Tree] of [Unit] values, in which a [User] holds a [Post]. A long
// list is read one [Page] at a time.
package record
