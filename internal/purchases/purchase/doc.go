// Package purchase declares the government purchase of services (政府购买服务). A street, which is a subdistrict
// office, buys services for its communities by a method that the law allows for the amount, and within all legal
// periods.
//
// # Terms
//
// The need is the buyer's statement of requirements, and the channel is the procurement method. A round is one attempt
// to award the contract. A lot is a part of a purchase with its own contract. The ledger, or book, is the register of
// a signed contract's acceptances and payments. Money is in fen, a hundredth of a yuan.
//
// # Where to begin
//
// Begin with [Procedure] and [Form]. [Fold] folds a case's events into the [State] that checks, notices and documents
// read. The type checker validates a form at each stage, and [Hooks] lists what the server asks of a purchase.
//
// Below this folder, package barrier finds wording that excludes suppliers, evaluation computes the table of scores,
// and noticeformat lays out notices. Beside it, package planning computes the legal days, and small, grant and remedy
// are related procedures.
package purchase
