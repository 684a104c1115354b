// Package purchases is the root of the family of purchases and grants (政府购买服务). It declares what the procedures
// and the code for offers, contracts and documents ask of each other ([Hooks] and [Reads]), and the types that they
// exchange. It imports no procedure, so that code depends on the law of none.
//
// The family is laid out as follows:
//   - The procedures are purchase, small, remedy, grant and grant/project. Begin with purchase, whose legal days
//     package planning computes.
//   - Package bidding takes the suppliers' offers, committee supports their scoring, placement records outside notices,
//     and contracts tracks performance. Package store keeps their data, and papers and smallpapers define the printed
//     documents.
//   - The workflows are in workflows/purchases, and the routes in server/purchases. The family has no activities of its
//     own.
//   - Package internal/app/purchases joins these into a module, and purchasestest sets it up for tests.
package purchases
