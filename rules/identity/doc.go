// Package identity decides whether two people, homes or organisations that were written down differently are the
// same. It is independent of votes: any list of people or homes is compared here.
//
// A complete identity number reveals the date of birth, so it is compared first and then masked. Only Number.Shown
// may be stored, and a Digest under a secret Key, by which a later list finds the same person.
//
// It lies below rules because rules and procedure import it. It is not part of the promised API of rules, and may
// change between releases.
package identity
