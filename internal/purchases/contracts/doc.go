// Package contracts tracks the performance of a service contract (政府购买服务合同): what was agreed, done, accepted
// and paid. A contract is stored as a book, an append-only list of entries, and all displayed state is computed from
// them. The work is divided into milestones, which are accepted and paid separately. Amounts are integers in fen
// (0.01 yuan).
//
// For example, a street buys a year of care for the elderly, in two milestones of 50,000 yuan and without an advance.
// The first [Entry] of the [Book] holds these [Terms]. An [Acceptance] of the first milestone makes 50,000 yuan
// payable. [Book.Add] then refuses a [Payment] of 60,000 yuan for that milestone, because it exceeds what was accepted.
// A payment that was recorded by mistake is never deleted: a further entry, an [Undo], reverses it.
//
// Begin with [Terms] and [Entry], which are stored. [Fold] computes a book from its entries, and [Book.Add] appends one
// that the type checker has examined. [Book.Obligations] derives what the buyer still has to do, [Book.ForCase] what
// the purchase's case reads, and [Releases] the open data, which package ocdstest checks in tests.
package contracts
