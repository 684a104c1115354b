package polls

import (
	"context"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules/identity"
)

// Residents have no account. The clerk who registers an objection tells the objector a code (查询码), with which the
// answer can be read on the vote's public page.

// objectionLookup is what the public page shows for a code. It never names the objector.
type objectionLookup struct {
	Found   bool
	About   string // 清册 or 结果
	At      string
	Outcome string // empty: there is no answer yet
	Answer  string
	Ruling  string // what follows from an upheld objection to the result
}

// addObjectionCodes gives each objection its code, unless the caller may not read its text.
func (h *Handlers) addObjectionCodes(ctx context.Context, m loadedPoll, list []ballot.Objection) error {
	if !m.canReadRoll() {
		return nil
	}

	secret, err := h.Secret.Of(ctx, m.poll.Number)
	if err != nil {
		return err
	}
	for i := range list {
		if m.readsObjections(list[i].About) {
			list[i].Code = secret.ObjectionCode(m.poll.Number, list[i].ID)
		}
	}
	return nil
}

// lookUpObjection finds the objection that has a code, as a visitor typed it.
func (h *Handlers) lookUpObjection(ctx context.Context, number, typed string) (*objectionLookup, error) {
	secret, err := h.Secret.Of(ctx, number)
	if err != nil {
		return nil, err
	}
	poll, err := h.loadPublishedPoll(ctx, number)
	if err != nil {
		return nil, err
	}
	all, err := h.Store.Objections(ctx, number, "")
	if err != nil {
		return nil, err
	}

	asked := ballot.CodeHash(typed)
	for _, o := range all {
		if ballot.CodeHash(secret.ObjectionCode(number, o.ID)) == asked {
			return h.describeToObjector(poll, o), nil
		}
	}
	return &objectionLookup{}, nil
}

// describeToObjector words the state of an objection as the clerk's screen does.
func (h *Handlers) describeToObjector(poll publishedPoll, o ballot.Objection) *objectionLookup {
	about := "清册"
	upheld := "采纳"
	dismissed := "不采纳"
	if o.About == "result" {
		about = "结果"
		upheld = "异议成立"
		dismissed = "异议不成立"
	}

	found := &objectionLookup{
		Found:  true,
		About:  about,
		At:     h.formatShortTime(o.At),
		Answer: identity.MaskCards(o.Answer),
	}
	switch {
	case o.Upheld:
		found.Outcome = upheld
	case o.Answered != nil:
		found.Outcome = dismissed
	}

	if o.Upheld && o.About == "result" {
		found.Ruling = poll.DescribeRuling(poll.review)
	}
	return found
}
