// Package purchases has the routes of purchases: offers and letters of suppliers, the contract register, and the
// suppliers'
// own pages. Officials use the JSON routes. Suppliers and the experts who score offers use HTML pages, which are
// rendered from the folder templates.
//
// For example, a street records a payment under a contract. The handler writeContract in contracts_write.go checks that
// the user may pay, and that the entry does not contradict the purchase's case. It appends the entry to the contract's
// book, whose own rules are in package contracts. If that completes a task of the user in the case, it also answers the
// task, so that the payment is entered only once.
//
// # Files
//
// Begin with routes.go, which lists each JSON route with its access policy and its handler. Then read deps.go, in which
// [Service.Module] lists all that the package adds to the program. Most files are named after their group.
//   - Suppliers: suppliers.go lists their pages, and the other suppliers_*.go serve them. Among those,
//     suppliers_offers.go takes an offer, suppliers_letters*.go take questions and challenges, and
//     suppliers_messages.go notifies suppliers. suppliers_known.go, suppliers_dealings.go and suppliers_recovery*.go
//     are the officials' side of a supplier's account.
//   - The buyer's side of a tender: buyer.go says who may run it, offers.go shows the offers, and lots.go shows the
//     lots.
//   - Scoring: evaluation*.go serve the buyer, and experts*.go serve the members of the committee.
//   - Notices: notices*.go show them, and record where else they were published.
//   - Contracts: contracts.go lists and shows them, and contracts_write.go registers them and adds entries.
//     contracts_case.go refuses an entry that contradicts the case, and contracts_follow.go and contracts_answers.go
//     keep case and book in step. The other contracts_*.go have further checks, deadlines, reviews and the export.
//   - The yearly table of everything bought, with or without a contract: bought*.go.
//   - To-do items that no workflow creates: duties*.go.
//   - Additions to the general pages of a case: extension.go, brief.go and documents.go. archive*.go add a purchase's
//     records to the archive of its case.
//   - Open data: open_data.go.
package purchases
