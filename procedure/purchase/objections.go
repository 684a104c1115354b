package purchase

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// Unopposed is the answer that nobody has objected to a single source. It needs no opinion.
const Unopposed procedure.Answer = "unopposed"

// refuseAnswers is RefusedAnswers, and also refuses Unopposed once a supplier has objected to the single source.
func (i intake) refuseAnswers(
	ctx context.Context, number, stage string, now time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if stage != Objections.Name {
		return i.RefusedAnswers(ctx, number, stage, now)
	}

	r, err := Read(ctx, i, number)
	if err != nil || r == nil || r.Form.Has(OpinionWithoutObjection) {
		return nil, err
	}
	letters, err := i.UnregisteredLetters(ctx, number)
	if err != nil || !r.State.isObjectedTo(letters) {
		return nil, err
	}

	no := procedure.Errorf(procedure.Conflict, "purchase.objected", "公示后收到了供应商的异议，请组织论证并写明结论。")
	return map[procedure.Answer]*procedure.Error{Unopposed: no}, nil
}

// isObjectedTo reports whether a challenge has come since the current round's notice, as a case or as one of letters.
func (s State) isObjectedTo(letters []purchasing.Letter) bool {
	shown := s.currentRound().Invitation
	if shown == nil {
		return false
	}

	isChallenge := func(c procedure.ChildNews) bool { return c.Kind == Challenge && c.Index > shown.Index }
	isObjection := func(l purchasing.Letter) bool {
		return l.About != purchasing.AboutQuestion && !l.Received.Before(calendar.DateOf(shown.At))
	}
	return slices.ContainsFunc(s.Children, isChallenge) || slices.ContainsFunc(letters, isObjection)
}
