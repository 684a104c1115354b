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
// # Files
//
// Begin with terms.go and entry.go, which have what is stored. Then read book.go, in which [Fold] computes a book from
// its entries and [Book.Add] appends one, and judge.go, which checks a new entry.
//   - Further checks of an entry: dates.go, duplicates.go, vouchers.go, members.go, provider.go and payee.go. limits.go
//     loads the legal limits. irregular.go finds the rules that an accepted entry has broken, and warned_payment.go
//     reports such an entry or a doubtful payment.
//   - Money: ledger.go has the double-entry accounts, advance.go sets off an advance, budget.go adds budget, and
//     closing.go fixes the final sum. years.go adds up the payments of each year, and payments.go lists them.
//   - Entries with rules of their own: reversal.go, reduction.go, termination.go, write_off.go, already_paid.go,
//     bank_return.go, and grant.go for the settlement of a grant.
//   - Review by a second person: confirmation.go says when it is needed. departure.go and signed_times.go find where an
//     entry gives more money or time than was approved.
//   - Deadlines: obligations.go derives what the buyer still has to do, and lateness.go finds what was late. See also
//     acceptance_period.go and days_off.go.
//   - The purchase's case: purchase.go takes the terms from it, register.go compares registered terms with it, and
//     from_case.go builds the entries that its answers make.
//   - Open data in the Open Contracting Data Standard: release*.go.
//   - Input and output: schedule.go imports milestones from a spreadsheet, text.go describes entries in Chinese, and
//     store.go declares the [Store].
//
// # Packages below this folder
//
// Package ocdstest checks the open data against that standard in tests.
package contracts
