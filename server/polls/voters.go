package polls

import (
	"cmp"
	"context"
	"fmt"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Voters returns a page of the door-to-door list, in the order of voter numbers, and records the access
// in the audit log.
func (h *Handlers) Voters(ctx context.Context, in *votersInput) (*rest.Reply[record.Page[VoterView]], error) {
	m, err := h.loadForRollAccess(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	voters, err := h.loadVoterPage(ctx, in.Number, ballot.VoterFilter{
		Building: in.Building,
		Silent:   in.Silent,
		Text:     in.Text,
	}, in.After, in.Limit)
	if err != nil {
		return nil, err
	}

	if in.IsForPrinting {
		err = h.Readings.RecordPrinting(ctx, m.kase, "走访单", in.After)
	} else {
		err = h.Readings.Read(ctx, m.kase)
	}

	if err != nil {
		return nil, err
	}

	out := record.Page[VoterView]{Next: voters.Next}
	for _, v := range voters.Items {
		view := VoterView{
			No:        v.No,
			Units:     v.Units,
			Building:  v.Building,
			Address:   v.Address,
			Names:     v.Names,
			Speaker:   v.Speaker,
			Contact:   v.Contact,
			Weight:    v.Weight,
			Developer: v.Developer,
			Signed:    v.Signed,
			Voted:     v.Choice != "",
			Channel:   v.Channel,
			Uncounted: v.Uncounted,
		}
		if !m.hidesChoices() {
			view.Choice = v.Choice
		}
		out.Items = append(out.Items, view)
	}

	return rest.Answer(out), nil
}

func (h *Handlers) loadVoterPage(
	ctx context.Context, number string, f ballot.VoterFilter, after string, limit int,
) (record.Page[ballot.Voter], error) {
	voters, err := h.Store.Voters(ctx, number, f, after, limit+1)
	return cutPage(voters, limit, func(v ballot.Voter) string { return v.No }), err
}

// VoterBallots returns every version of one voter's ballot, and records the access in the audit log. While choices are
// secret it omits the choice, and the leaf, tracker and attachments, which reveal it. While a receipt can still change
// its ballot, it omits the leaf and tracker too.
func (h *Handlers) VoterBallots(ctx context.Context, in *voterPath) (*rest.Reply[record.Page[BallotView]], error) {
	m, err := h.loadForRollAccess(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	v, err := h.Store.Voter(ctx, in.Number, in.No)
	if err != nil {
		return nil, err
	}
	receipts, err := h.Store.Ballots(ctx, in.Number, in.No)
	if err != nil {
		return nil, err
	}

	papers, err := h.Store.Papers(ctx, in.Number, in.No)
	if err != nil {
		return nil, err
	}
	if err := h.Readings.Read(ctx, m.kase); err != nil {
		return nil, err
	}

	var out record.Page[BallotView]
	for _, r := range receipts {
		came := papers[r.N]
		b := BallotView{
			N:       r.N,
			Channel: r.Channel,
			At:      r.At,
			Counts:  r.N == v.N,
			By:      came.By.Name,
			Second:  came.Second.Name,
			Proxy:   came.Proxy,
			Notice:  came.Notice,
		}

		if !m.hidesChoices() {
			b.Choice = r.Choice
			if !m.poll.NeedsReceipt() || m.poll.State != ballot.Open {
				b.Tracker, b.Leaf = r.Tracker, r.Leaf
			}
			if b.Files, err = h.Reader.Attachments(ctx, came.Files); err != nil {
				return nil, err
			}
		}

		out.Items = append(out.Items, b)
	}

	return rest.Answer(out), nil
}

// Letters returns a page of letters with voting codes to print, and records the printing in the audit log
// and as a LetterRun.
func (h *Handlers) Letters(ctx context.Context, in *rest.CaseBody[LettersInput]) (*rest.Reply[Letters], error) {
	m, err := h.loadForPrinting(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	voters, err := h.loadVoterPage(ctx, in.Number, ballot.VoterFilter{
		Building: in.Body.Building,
		Silent:   in.Body.Silent,
	}, in.Body.After, in.Body.Limit)
	if err != nil {
		return nil, err
	}

	out := Letters{Next: voters.Next}
	if out.Poll, err = h.buildPollHead(ctx, m.poll); err != nil {
		return nil, err
	}
	if err := h.Readings.RecordPrinting(ctx, m.kase, "表决通知信", in.Body.After); err != nil {
		return nil, err
	}

	out.Items, err = h.issueLetters(ctx, m, in.Body, voters.Items)
	return rest.Answer(out), err
}

// issueLetters returns a letter with the voting code for each voter, and stores the print run. The codes are derived
// from the poll's secret each time and never stored. It fails if the first code does not match a stored digest.
func (h *Handlers) issueLetters(
	ctx context.Context, m loadedPoll, in LettersInput, voters []ballot.Voter,
) (letters []CodeLetter, err error) {
	if len(voters) == 0 {
		return nil, nil
	}

	number := m.poll.Number
	secret, err := ballot.FindCodeSecret(ctx, h.Secret, h.Store, number)
	if err != nil {
		return nil, err
	}

	nonces, err := h.loadNonces(ctx, number)
	if err != nil {
		return nil, err
	}

	base := h.Proxies.Origin(ctx, h.PublicURL)
	for _, v := range voters {
		code := secret.CurrentCode(number, v.No, nonces[v.No])
		letters = append(letters, CodeLetter{
			No:      v.No,
			Address: v.Address,
			Names:   v.Names,
			Units:   v.Units,
			Code:    code,
			Link:    base + "/v#" + code,
		})
	}

	_, _, err = h.Store.VoterByCode(ctx, ballot.CodeHash(letters[0].Code))
	if procedure.AsError(err) != nil {
		return nil, fmt.Errorf("the secret of this program is not the one with which the codes of %s were made", number)
	}
	if err != nil {
		return nil, err
	}

	return letters, h.Store.AddLetters(ctx, number, in.After, ballot.LetterRun{
		By:       m.actor.User,
		Name:     m.actor.Title(),
		At:       h.Clock.Now(),
		Building: in.Building,
		Silent:   in.Silent,
		First:    letters[0].No,
		Last:     letters[len(letters)-1].No,
		Letters:  int64(len(letters)),
	})
}

// loadForPrinting loads a poll for its organiser to print letters or ballot papers. Both name the voter and the voting
// days, so it refuses until the roll is frozen and the days are fixed.
func (h *Handlers) loadForPrinting(ctx context.Context, number string) (loadedPoll, error) {
	m, err := h.loadForClericalWork(ctx, number)
	if err != nil {
		return m, err
	}
	if !isPrintable(m.poll) {
		return m, procedure.Errorf(procedure.Conflict, ballot.CodeRoll,
			"表决通知信和表决票仅适用于在本平台进行的表决，须在清册确定后、表决结束前打印。")
	}
	if m.poll, err = h.withVotingWindow(ctx, m.kase.Kind, m.poll); err != nil {
		return m, err
	}
	if m.poll.Opens == nil {
		return m, procedure.Errorf(procedure.Conflict, ballot.CodeTerms,
			"表决通知信和表决票须载明表决时间，表决公告发布后方可打印。")
	}

	return m, nil
}

// PrintSheets returns a page of the numbered ballot papers to print, and records the printing in the audit log.
func (h *Handlers) PrintSheets(ctx context.Context, in *printSheetsInput) (*rest.Reply[PrintSheets], error) {
	m, err := h.loadForPrinting(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	voters, err := h.loadVoterPage(ctx, in.Number, ballot.VoterFilter{
		Building: in.Building,
		Silent:   in.Silent,
	}, in.After, in.Limit)
	if err != nil {
		return nil, err
	}
	if err := h.Readings.RecordPrinting(ctx, m.kase, "表决票", in.After); err != nil {
		return nil, err
	}

	out := PrintSheets{Next: voters.Next}
	for _, v := range voters.Items {
		out.Items = append(out.Items, PrintSheet{
			No:      v.No,
			Address: v.Address,
			Names:   v.Names,
			Speaker: v.Speaker,
			Units:   v.Units,
			Weight:  v.Weight,
		})
	}

	out.Poll, err = h.buildPollHead(ctx, m.poll)
	return rest.Answer(out), err
}

func (h *Handlers) buildPollHead(ctx context.Context, p ballot.Poll) (PollHead, error) {
	p = p.Masked()
	notice, err := p.Rule.Notice(p.Options.Counting)
	if err != nil {
		return PollHead{}, err
	}

	postponed, err := h.describePostponement(ctx, p)
	if err != nil {
		return PollHead{}, err
	}

	units, err := h.Access.Units(ctx)
	return PollHead{
		Number:     p.Number,
		Title:      p.Title,
		Question:   p.Question,
		Effect:     describeEffect(p),
		Work:       p.Effect,
		Cost:       p.Cost,
		Estate:     p.Estate,
		Organiser:  cmp.Or(p.Host, units[p.Unit].Name),
		Notice:     notice,
		Spoiled:    p.SpoiledRule(),
		Opens:      p.Opens,
		Closes:     p.Closes,
		Postponed:  postponed,
		Revisable:  p.Revisable,
		ByProxy:    p.Proxies > 0,
		Counting:   p.Options.Counting.Label(),
		PublicLink: h.publicPageURL(ctx, p.Number),
		ReadBy:     describeWhoReadsChoices(p),
		Caution:    p.Caution(),
		Personal:   h.Periods.Notice(p.PrivacyVersion()),
		Follows:    describeConsequences(p),
	}, err
}

func (h *Handlers) publicPageURL(ctx context.Context, number string) string {
	return h.Proxies.Origin(ctx, h.PublicURL) + urlpath.PublicPage(number)
}
