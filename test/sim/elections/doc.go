// Package elections holds the models and stories of elections, by-elections, recalls, departures, rulings, Party
// elections and programmes of renewal.
//
// The people of elections fill in optional fields, and meet rare events far more often, in runs with slips and in
// the mixed seeds (isThorough).
//
// # Invariants
//
// Elections:
//   - No more elected than seats.
//   - Each one elected reached the threshold, was vetted or written in, and is not voided.
//   - Nobody loses a seat without a ruling, or without being named in the result.
//   - No vetted nominee leaves the list without a ground, he stands again if his disqualification is revoked, and
//     the review shows all who have left.
//   - Whoever is struck off a roll is named, and can be restored.
//   - No legal period was cut short.
//   - The community decides about no ballot box.
//   - Every such decision is published with its reason.
//   - A void box takes no sheet, is in no total and is named in the result.
//   - No result is announced during a suspension.
//   - No sheet is accepted before the close, and no unbalanced one without an explanation.
//   - A recount of one station keeps the others.
//   - A change of the arrangements or the proxies is published.
//   - The polls close early exactly if everybody has voted, and representatives not without their quorum.
//   - The notice of the places gives no address for a mobile box and names none of its voters.
//   - Sheets reopen only when a second person confirms.
//   - A corrected size of the roll shows and changes no winner.
//   - A reseating shows in the result.
package elections
