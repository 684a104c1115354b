package polls

import (
	"context"
	"errors"
	"slices"
	"time"

	"gongzhi/internal/personal"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// This file has the routes with which residents vote online. They have no account, and are identified by the personal
// voting code on the letter that they received.

// findVoterByCode returns the poll and voter numbers of a voting code. A wrong code counts against the client's rate
// limit. The code itself never appears in an error or in the log.
func (h *Handlers) findVoterByCode(ctx context.Context, code string) (number, no string, err error) {
	number, no, err = h.Store.VoterByCode(ctx, ballot.CodeHash(code))
	if _, refused := errors.AsType[*procedure.Error](err); !refused {
		return number, no, err
	}

	isEnded, err := h.Store.IsCodeEnded(ctx, ballot.CodeHash(code))
	switch {
	case err != nil:
		return "", "", err
	case isEnded: // the voter must learn of a reissue that he has not asked for
		return "", "", procedure.Conflictf(ballot.CodeEnded,
			"此投票码已作废，请使用补发的通知信。如您未申请补发，请告知监票人，并改交纸质票。")
	}
	return "", "", h.refuseWrongCode(ctx)
}

// OpenVote returns the vote of a voting code and what it shows of the voter's ballots. While the vote is open, it also
// marks the voter as signed, which some rules count as participation (rules.SilentAbstains).
func (h *Handlers) OpenVote(ctx context.Context, in *rest.Body[CodeInput]) (*rest.Reply[OpenedVote], error) {
	number, no, err := h.findVoterByCode(ctx, in.Body.Code)
	if err != nil {
		return nil, err
	}

	v, err := h.Store.Voter(ctx, number, no)
	if err != nil {
		return nil, err
	}
	published, err := h.loadPublishedPoll(ctx, number)
	if err != nil {
		return nil, err
	}
	p := published.Poll

	now := h.Clock.Now()
	if p.State == ballot.Open && !v.Signed && p.Opens != nil && !now.Before(*p.Opens) && p.Closes != nil &&
		now.Before(*p.Closes) {
		err := h.Store.MarkSigned(ctx, p.Number, v.No, h.Clock.Mapping().Case)
		// refused: it has closed just now
		if _, refused := errors.AsType[*procedure.Error](err); err != nil && !refused {
			return nil, err
		}
	}

	head, err := h.buildPollHead(ctx, p)
	if err != nil {
		return nil, err
	}

	o := OpenedVote{
		Poll: OpenedPoll{
			PollHead:     head,
			OutcomeView:  published.view,
			State:        p.State,
			NeedsReceipt: p.NeedsReceipt(),
			Result:       labelAfterVoting(published.view.Outcome),
		},
		Voter:     OpenedVoter{No: v.No, Masked: v.Masked, Units: v.Units, Weight: v.Weight},
		Now:       now,
		Uncounted: v.Uncounted,
	}
	if err := h.addBallots(ctx, &o, p, ballot.NormalizeTracker(in.Body.Receipt)); err != nil {
		return nil, err
	}
	if o.Poll.NoticeFacts, err = h.loadNoticeFacts(ctx, p); err != nil {
		return nil, err
	}

	o.Verifier, err = ballot.VerifierOf(ctx, h.Secret, p.Number)
	return rest.Answer(o), err
}

// mayVote reports whether the vote is open and the voter either has no ballot or may revise the newest, cast[0].
func mayVote(p ballot.Poll, now time.Time, cast []ballot.Receipt) bool {
	if p.State != ballot.Open || p.Closes == nil || !now.Before(*p.Closes) {
		return false
	}
	return len(cast) == 0 || p.MayReviseOnWeb(cast[0].Channel, cast[0].OnSignedList)
}

// shownBallots is how many versions of a voter's ballot the page shows. Each is numbered, so the cut is visible.
const shownBallots = 50

// addBallots adds to o what the holder of a voter's code and of tracker may know of the voter's ballots.
func (h *Handlers) addBallots(ctx context.Context, o *OpenedVote, p ballot.Poll, tracker string) error {
	cast, err := h.Store.Ballots(ctx, p.Number, o.Voter.No)
	if err != nil {
		return err
	}
	slices.Reverse(cast)
	o.Voted = len(cast) > 0

	shown := cast
	if p.NeedsReceipt() && o.Voted {
		shown = selectOpenedBy(cast, tracker)
		countsOnline := cast[0].Channel == ballot.Web
		o.Locked = countsOnline && cast[0].Tracker != tracker
		o.Replaced = !countsOnline && cast[len(cast)-1].Channel == ballot.Web
	}

	o.MayVote = mayVote(p, o.Now, cast) && !o.Locked
	o.Ballots = []ReceiptView{}
	for _, r := range shown[:min(len(shown), shownBallots)] {
		o.Ballots = append(o.Ballots, h.receiptView(ctx, r))
	}
	return nil
}

// selectOpenedBy returns those of a voter's ballots, newest first, that a tracker opens. A web receipt opens its own
// ballot and the earlier ones, each of which was changed with its receipt. The receipt of a paper ballot opens no
// other, because those who entered the paper have it.
func selectOpenedBy(cast []ballot.Receipt, tracker string) []ballot.Receipt {
	i := slices.IndexFunc(cast, func(r ballot.Receipt) bool { return r.Tracker == tracker })
	switch {
	case i < 0:
		return nil
	case cast[i].Channel == ballot.Web:
		return cast[i:]
	}
	return cast[i : i+1]
}

// CastVote casts a web ballot. It is idempotent: a repeated request returns the same receipt. The idempotency key is
// scoped to the voter, because two voters may send the same key.
func (h *Handlers) CastVote(ctx context.Context, in *rest.Body[VoteInput]) (*rest.Reply[ReceiptView], error) {
	number, no, err := h.findVoterByCode(ctx, in.Body.Code)
	if err != nil {
		return nil, err
	}

	r, err := h.Box.Cast(ctx, ballot.Cast{
		Number:  number,
		Voter:   no,
		Choice:  in.Body.Choice,
		Channel: ballot.Web,
		Receipt: ballot.NormalizeTracker(in.Body.Receipt),
		Request: requestKey(no, rest.CallOf(ctx).Key),
		Notice:  personal.NoticeVersion(personal.Resident, in.Body.Notice).Version,
	})
	if err != nil {
		return nil, err
	}

	return rest.Answer(h.receiptView(ctx, r)), nil
}

// requestKey returns a digest of an idempotency key and its sender's id, so that two senders may use the same key.
func requestKey(whose, key string) string { return idempotency.Digest(whose, key) }
