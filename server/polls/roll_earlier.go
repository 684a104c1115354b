package polls

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file lets a new vote take over the roll of an earlier vote of the same unit, in place of a file. Only the lines
// of the roll are copied, and nothing of ballots or codes.

// Of a unit's latest searchedPolls votes, the rolls of at most offeredRolls are offered.
const (
	searchedPolls = 200
	offeredRolls  = 5
)

// EarlierRoll is the roll of another vote that a new vote can take over.
type EarlierRoll struct {
	Number  string    `json:"number" doc:"the number of the earlier vote"`
	Title   string    `json:"title" doc:"the title of the earlier vote"`
	Estate  string    `json:"estate" doc:"the estate, building or stairway of the earlier vote"`
	Lines   int       `json:"lines" doc:"the number of lines in the roll's last version"`
	At      time.Time `json:"at" doc:"the time at which the roll's last version was imported"`
	Allowed bool      `json:"allowed" doc:"whether the caller may read the roll, and therefore take it over"`
}

// TakeRollInput names the roll to take over.
type TakeRollInput struct {
	Earlier string `json:"earlier" minLength:"1" maxLength:"60" doc:"the number of the vote whose roll is taken over"`
}

// EarlierRolls lists the rolls that a vote can take over: those of the same estate first, and then the newest.
func (h *Handlers) EarlierRolls(ctx context.Context, in *PollPath) (*rest.Reply[record.Page[EarlierRoll]], error) {
	loaded, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	filter := ballot.PollFilter{Unit: loaded.poll.Unit, Limit: searchedPolls}
	listed, err := h.Store.PollPage(ctx, access.From(ctx).Scope, filter)
	if err != nil {
		return nil, err
	}

	fitting := slicex.Filter(listed.Items, func(l ballot.Listed) bool {
		return !l.Anonymous && checkRollFits(l.Poll, loaded.poll) == nil
	})
	isSameEstate := func(l ballot.Listed) bool { return l.Estate == loaded.poll.Estate }
	fitting = append(slicex.Filter(fitting, isSameEstate), slices.DeleteFunc(slices.Clone(fitting), isSameEstate)...)

	offers := []EarlierRoll{}
	for _, l := range fitting[:min(len(fitting), offeredRolls)] {
		offer, err := h.describeEarlierRoll(ctx, l.Poll)
		if err != nil {
			return nil, err
		}
		offers = append(offers, offer)
	}
	return rest.Answer(record.Page[EarlierRoll]{Items: offers}), nil
}

func (h *Handlers) describeEarlierRoll(ctx context.Context, p ballot.Poll) (EarlierRoll, error) {
	versions, err := h.Store.RollVersions(ctx, p.Number)
	if err != nil {
		return EarlierRoll{}, err
	}
	_, refusal := h.loadForRollAccess(ctx, p.Number)
	if refusal != nil && procedure.AsError(refusal) == nil {
		return EarlierRoll{}, refusal
	}

	return EarlierRoll{
		Number:  p.Number,
		Title:   p.Title,
		Estate:  p.Estate,
		Lines:   versions[0].Lines,
		At:      versions[0].At,
		Allowed: refusal == nil,
	}, nil
}

// checkRollFits returns why the roll of the poll earlier cannot become the first roll of p, or nil.
func checkRollFits(earlier, p ballot.Poll) error {
	switch {
	case p.Roll > 0:
		return procedure.Conflictf("roll.imported", "本次表决已有清册。如需更换，请导入文件。")
	case p.State != ballot.Preparing:
		return procedure.Conflictf(ballot.CodeRoll, "本次表决已结束，不再导入清册。")
	case earlier.Unit != p.Unit:
		return procedure.Invalidf("roll.other_unit", "表决 %s 由其他单位组织，其清册不得沿用。请导入文件。", earlier.Number)
	case !earlier.HasUsableRoll():
		return procedure.Invalidf("roll.none", "表决 %s 没有可沿用的清册。请导入文件。", earlier.Number)
	case earlier.Options.Counting != p.Options.Counting:
		return procedure.Invalidf(ballot.CodeRollCounting, "表决 %s 按%s计票，本次表决按%s计票，清册无法沿用。请导入文件。",
			earlier.Number, earlier.Options.Counting.Label(), p.Options.Counting.Label())
	}
	return nil
}

// TakeRoll stores the last version of an earlier vote's roll as the first version of this vote's. The caller must
// organise this vote and may read the earlier roll, and that reading is recorded.
func (h *Handlers) TakeRoll(
	ctx context.Context, in *rest.CaseBody[TakeRollInput],
) (*rest.Reply[ballot.RollVersion], error) {
	loaded, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	earlier, err := h.loadForRollAccess(ctx, in.Body.Earlier)
	if err != nil {
		return nil, err
	}
	if err := checkRollFits(earlier.poll, loaded.poll); err != nil {
		return nil, err
	}

	lines, err := h.carryRoll(ctx, earlier, in.Number)
	if err != nil {
		return nil, err
	}

	version, err := h.storeRoll(ctx, loaded, lines, 1, fmt.Sprintf("沿用表决 %s 的清册", earlier.poll.Number))
	return rest.Answer(version), err
}

// carryRoll records a reading of an earlier vote's roll, and returns its lines for the vote with this number.
func (h *Handlers) carryRoll(ctx context.Context, earlier loadedPoll, number string) ([]ballot.Line, error) {
	if err := h.Readings.Read(ctx, earlier.kase); err != nil {
		return nil, err
	}
	lines, err := ballot.CurrentLines(ctx, h.Store, earlier.poll.Number)
	if err != nil {
		return nil, err
	}
	secret, err := h.Secret.Of(ctx, number)
	if err != nil {
		return nil, err
	}

	ballot.CarryOver(lines, secret.People(number))
	return lines, nil
}
