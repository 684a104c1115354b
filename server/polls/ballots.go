package polls

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
	"gongzhi/server/htmlpage"
)

// This file builds the public list of ballots (表决票明细) after the count. Each choice is listed with the numbers of
// its ballots, so that a voter can check that his or her ballot was counted as cast.

const ballotsSuffix = "/ballots"

// formatBallotNumber splits a ballot's list number into groups of four characters.
func formatBallotNumber(number string) string {
	var groups []string
	for group := range slices.Chunk([]byte(number), 4) {
		groups = append(groups, string(group))
	}
	return strings.Join(groups, " ")
}

// ballotsPage is the data of the page with the two lists of a vote: each choice with the numbers under which it was
// cast, and who has voted.
type ballotsPage struct {
	Poll   ballot.Poll
	Back   string
	Total  int
	Cast   []castBallots
	ByArea bool
	Voters []listedVoter
	// Contested is that of OutcomeView.
	Contested string
}

type listedVoter struct {
	Masked string
	Area   int64
	State  string
}

type castBallots struct {
	Choice  string
	Numbers []string
}

// buildBallotsPage returns a ballotsPage, which lists ballot numbers by choice and who has voted. It returns a 404
// unless hasBallotList.
func (h *Handlers) buildBallotsPage(ctx context.Context, published publishedPoll) (any, error) {
	poll := published.Poll
	if !hasBallotList(poll) {
		return nil, htmlpage.Message{Status: http.StatusNotFound, Title: "表决票明细尚未公布", Text: "计票并经监票人核对后，可在本页查看。"}
	}

	uncounted, err := h.loadSetAside(ctx, poll)
	if err != nil {
		return nil, err
	}

	page := ballotsPage{
		Poll:      poll,
		Back:      urlpath.PublicPage(poll.Number),
		ByArea:    poll.Options.Counting == rules.ByOwner,
		Contested: published.view.Contested,
	}

	read := func(after string, limit int) ([]ballot.CountedVoter, error) {
		return h.Store.CountedVoters(ctx, poll.Number, after, limit)
	}
	lists, err := ballot.BuildLists(read, false, func(v ballot.ListedVoter) {
		state := describeListedVoter(published, v, uncounted[v.No])
		page.Voters = append(page.Voters, listedVoter{Masked: v.Masked, Area: v.Area, State: state})
	})
	if err != nil {
		return nil, err
	}

	page.Total = len(lists.Ballots)
	for _, c := range []ballot.Choice{ballot.Yes, ballot.No, ballot.Abstain} {
		cast := castBallots{Choice: c.Label()}
		for _, b := range lists.Ballots {
			if b.Choice == c {
				cast.Numbers = append(cast.Numbers, b.Number)
			}
		}
		page.Cast = append(page.Cast, cast)
	}

	return page, nil
}

// loadSetAside returns what the ballots that were set aside mean for their voters, by voter number.
func (h *Handlers) loadSetAside(ctx context.Context, poll ballot.Poll) (map[string]ballot.Uncounted, error) {
	if poll.Result.SetAside == 0 {
		return nil, nil
	}

	sheets, err := h.Store.Sheets(ctx, poll.Number, ballot.PaperAside, "", int(poll.Voters))
	uncounted := make(map[string]ballot.Uncounted, len(sheets))
	for _, s := range sheets {
		uncounted[s.Voter] = s.Uncounted()
	}
	return uncounted, err
}

// describeListedVoter says whether a voter has voted. It gives neither a choice nor why a ballot was set aside.
func describeListedVoter(poll publishedPoll, v ballot.ListedVoter, uncounted ballot.Uncounted) string {
	switch {
	case v.Sealed != "":
		return "已投票"
	case uncounted != "":
		return uncounted.Label()
	case poll.view.Contested != "": // an objection may be that a ballot was lost
		return "无计入的票"
	case poll.Anonymous && poll.Result.SetAside > 0: // the paper ballots were erased with the names
		return poll.Result.SilentWord()
	}
	return "未投票"
}

// hasBallotList reports whether a vote publishes its list of ballots: its choices are commitments (封票), and it
// was counted here.
func hasBallotList(p ballot.Poll) bool { return p.Sealed && isExportable(p) }
