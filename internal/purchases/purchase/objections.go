package purchase

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// Unopposed is the answer that nobody has objected to a single source. It needs no opinion.
const Unopposed procedure.Answer = "unopposed"

// refuseUnopposed refuses Unopposed once a supplier has objected to the single source.
func (i intake) refuseUnopposed(
	ctx context.Context, number string, r *Record,
) (map[procedure.Answer]*procedure.Error, error) {
	if r.Form.Has(OpinionWithoutObjection) {
		return nil, nil
	}

	letters, err := i.UnregisteredLetters(ctx, number)
	if err != nil || !r.State.isObjectedTo(letters) {
		return nil, err
	}

	no := procedure.Errorf(procedure.Conflict, "purchase.objected", "公示后收到了供应商的异议，请组织论证并写明结论。")
	return map[procedure.Answer]*procedure.Error{Unopposed: no}, nil
}

// isObjectedTo reports whether a challenge has come since the current round's notice, as a case or as one of letters.
func (s State) isObjectedTo(letters []purchases.Letter) bool {
	shown := s.currentRound().Invitation
	if shown == nil {
		return false
	}

	isChallenge := func(c procedure.ChildNews) bool { return c.Kind == Challenge && c.Index > shown.Index }
	isObjection := func(l purchases.Letter) bool {
		return l.About != purchases.AboutQuestion && !l.Received.Before(calendar.DateOf(shown.At))
	}
	return slices.ContainsFunc(s.Children, isChallenge) || slices.ContainsFunc(letters, isObjection)
}
