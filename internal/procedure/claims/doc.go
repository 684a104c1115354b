// Package claims implements optimistic locking for rules that span several cases, such as "one election at a time".
// Such a
// rule reads other cases before its request is stored, so it first declares a claim on a subject. The transaction that
// stores the request locks the claim, and fails if another request has been stored under it since the declaration. The
// request is then checked again, with the same result as if the two had run one after the other.
//
// A claim only orders requests. Whether a case stands in the way is read from the case, so a claim never has to be
// released. Only the claim of a draft is also read for its command, to find the case that the draft has become.
//
// Begin with [WithClaims] and [DeclareClaim].
package claims
