// Package admissions is the root of the family of admissions (社区工作准入). It declares what the procedure tells the
// code that prints its documents, and holds no law.
//
// The family is laid out as follows:
//   - The procedures are admission, refusal and revision. Begin with admission.
//   - Package burden computes the burden ledger, and papers defines the printed documents.
//   - The workflows are in workflows/admissions, and the routes in server/admissions. The family has no tables or
//     activities of its own.
//   - Package internal/app/admissions joins these into a module, and admissionstest sets it up for tests.
package admissions
