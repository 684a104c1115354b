// Package wording puts a case into the Chinese sentences that users read. Begin with [EventText], which describes one
// event of the log, or with [Situation.Say], which says whom a case waits for and until when. [FormatTimeLeft] words
// the time that a deadline leaves, and [CorrectionNotice] the notice that corrects an earlier one.
package wording
