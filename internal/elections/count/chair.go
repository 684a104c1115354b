package count

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// The elected chair of a residents' committee should hold the post (the account role) of community director. This
// file finds out whom the result names.

// FindDirectorOffice returns the director's post as the last valid ballot has settled it. isSettled is false while
// there is no chair and a further ballot is due.
func FindDirectorOffice(ballots []Ballot) (office elections.Office, isSettled bool) {
	for _, b := range slices.Backward(ballots) {
		if b.Result == nil || b.Result.Result.State != rules.ElectionValid {
			continue
		}
		office = elections.DirectorOffice(b.Result.Result.Seated)
		return office, office.Head != "" || b.Result.Result.Next == rules.NextMayRest
	}
	return office, false
}
