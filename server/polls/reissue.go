package polls

import (
	"context"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// ReissueInput names the voter who gets a new code.
type ReissueInput struct {
	Voter string `json:"voter" minLength:"1" maxLength:"20"`
}

// ReissueLetter ends a voter's code and gives the voter a new one. The response is stored for retries, so it must not
// hold the code: the organiser prints the letter like any other.
func (h *Handlers) ReissueLetter(ctx context.Context, in *rest.CaseBody[ReissueInput]) (*rest.Done, error) {
	m, err := h.loadForPrinting(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	secret, err := ballot.FindCodeSecret(ctx, h.Secret, h.Store, in.Number)
	if err != nil {
		return nil, err
	}

	return &rest.Done{}, h.Store.ReissueCode(record.ActingAs(ctx, m.actor), in.Number, secret, ballot.Reissue{
		Voter: in.Body.Voter,
		By:    m.actor.User,
		Name:  m.actor.Title(),
		At:    h.Clock.Now(),
	})
}

// loadNonces returns the nonce of the current code of each voter whose code was reissued.
func (h *Handlers) loadNonces(ctx context.Context, number string) (map[string]string, error) {
	reissues, err := h.Store.Reissues(ctx, number)
	nonces := map[string]string{}
	for _, r := range reissues {
		nonces[r.Voter] = r.Nonce
	}
	return nonces, err
}
