// Package projection computes what screens show of a case from its events: the rows of the read tables, such as its
// tasks, deadlines and notices. Package store runs it in the transaction that appends the events, and in a rebuild.
//
// Begin with [Fold], whose Apply has a handler for each type of event. [ReadStored] reads what a fold starts from, and
// [Rows] writes its result. The stores that query these tables take their row types from here, and decode the bodies
// with [DecodeOfCase].
package projection
