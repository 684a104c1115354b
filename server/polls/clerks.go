package polls

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A clerk (经办人) is a colleague whom the organiser has named for the clerical work of one case. In a poll she works
// on the roll, the letters, the visits and the paper ballots, and reads no counted choice.

// describeLimit returns why a clerk may not work on a poll, or "" if she may.
func describeLimit(p ballot.Poll) string {
	const instead = "清册、通知信、走访和录票须由组织者本人办理，经办人仍可代拟意见。"
	switch {
	case p.HasFormerNotice():
		return "本次表决沿用旧版个人信息告知，其中未列明经办人可查看名单。" + instead
	case !p.NeedsReceipt():
		return "本次表决按旧版流程办理，凭投票码即可查看表决意见。" + instead
	}
	return ""
}

// describeClerkLimit is describeLimit for a case, whose workflow may not have created the poll yet.
func (h *Handlers) describeClerkLimit(ctx context.Context, kase record.Case) (string, error) {
	p, err := h.Store.Poll(ctx, kase.Number)
	if procedure.IsNotFound(err) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return describeLimit(p), nil
}

// addClerkRights gives the caller the organiser's clerical rights, if she is a clerk of the case today.
func (h *Handlers) addClerkRights(ctx context.Context, m *loadedPoll) (err error) {
	if m.wasClerk, err = h.wasClerk(ctx, m.kase); err != nil || !m.wasClerk {
		return err
	}

	actor, isClerk, err := h.Cases.ClerkActor(ctx, m.kase)
	if err != nil || !isClerk {
		return err
	}
	if m.barred = describeLimit(m.poll); m.barred != "" {
		return nil
	}

	m.actor = actor
	m.isClerk = true
	m.canEnter = true
	return nil
}

// wasClerk reports whether the caller is or has been a clerk of a case.
func (h *Handlers) wasClerk(ctx context.Context, kase record.Case) (bool, error) {
	clerks, err := h.Cases.Clerks(ctx, kase)
	me := access.From(ctx).User.ID
	return slices.ContainsFunc(clerks, func(c record.Clerk) bool { return c.User == me }), err
}

// loadClerks returns the clerks who may work on a poll today.
func (h *Handlers) loadClerks(ctx context.Context, kase record.Case, p ballot.Poll) ([]ballot.Canvasser, error) {
	if describeLimit(p) != "" {
		return nil, nil
	}

	clerks, err := h.Cases.Clerks(ctx, kase)
	return slicex.FilterMap(clerks, func(c record.Clerk) (ballot.Canvasser, bool) {
		return ballot.Canvasser{User: c.User, Name: c.Name}, c.Active
	}), err
}

// holdersOf returns the people whom the organiser of a poll has named, as holders of duties and messages.
func holdersOf(p ballot.Poll, people []ballot.Canvasser) []procedure.Holder {
	return slicex.Map(people, func(c ballot.Canvasser) procedure.Holder {
		return procedure.Holder{Unit: p.Unit, User: c.User, UserName: c.Name}
	})
}
