// Package contracts serves the contract register, the to-do items that follow from it, the yearly table of everything
// bought, and the open data.
//
// For example, a street records a payment under a contract. The handler writeContract checks that the user may pay,
// and that the entry does not contradict the purchase's case. It appends the entry to the contract's book, whose own
// rules are in internal/purchases/contracts. If that completes a task of the user in the case, it also answers the
// task, so that the payment is entered only once.
//
// Begin with [Service.Routes]. [Service.FollowCase] keeps a book in step with its case.
package contracts
