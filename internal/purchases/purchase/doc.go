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
// # Files
//
// Begin with purchase.go, which has [Procedure], and form.go, which has [Form]. state.go folds a case's events into
// the [State] that checks, notices and documents read.
//   - Declaration: stages.go, service_stages.go, law.go, versions.go and graph.go.
//   - Days: package planning computes them. days.go, timetable.go, closing.go and challenges.go apply its plan to a
//     case. outdated.go proposes new days for a delayed one.
//   - Checking a form: intake.go and check*.go. lapse.go and recheck.go say when a review no longer holds.
//   - The need and the documents: ceiling.go, reserve.go, barriers.go, consortium.go, scoring.go, standards.go,
//     announced_payment.go, agency.go, contact.go, clarification.go, corrected_need.go, lots.go and origin.go.
//   - Offers: tender.go, bidders.go, count.go, final*.go, dropped.go and deposits.go.
//   - Evaluation and award: staff.go, meeting.go, sheets.go, ranking.go, ties.go, standings.go, signs.go,
//     collusion.go, referral.go, award.go and outcome.go.
//   - The contract: contract.go, payment_terms.go, service.go, restatement.go and renewal.go.
//   - Corrections: correction_*.go.
//   - What is published and filed: notice*.go, former_notices.go, disclosure.go and dossier*.go.
//   - What pages and the purchases feature ask: brief.go, matter.go, next.go, suppose.go and hooks.go.
//
// # Packages below this folder
//
// Packages small, grant and remedy are related procedures. Package planning computes the legal days. Package
// purchasing has what the purchases feature and the procedures ask of each other.
package purchase
