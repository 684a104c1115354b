package polls

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

const shownLetterRuns = 20

// Board returns the organiser's dashboard of a vote to anybody who sees the case, without the data that the caller
// may not read. It reads the store's running totals, never ballots, so its cost does not grow with the number of
// voters.
func (h *Handlers) Board(ctx context.Context, in *PollPath) (*rest.Reply[Board], error) {
	loaded, err := h.loadPoll(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	poll, err := h.withVotingWindow(ctx, loaded.kase.Kind, loaded.poll)
	if err != nil {
		return nil, err
	}
	loaded.poll.Opens = poll.Opens

	review, err := h.loadReview(ctx, poll)
	if err != nil {
		return nil, err
	}

	board := Board{
		OutcomeView: newOutcomeView(poll, review),
		Poll:        redactCertified(poll, loaded.who.User.ID),
		Now:         h.Clock.Now(),
		May:         loaded.rights(),
		Secrecy:     loaded.secrecy(),
	}
	if board.Notice, err = poll.Rule.Notice(poll.Options.Counting); err != nil {
		return nil, err
	}

	channels, err := h.Store.Channels(ctx, poll.Number)
	if err != nil {
		return nil, err
	}
	for _, c := range []ballot.Channel{ballot.Web, ballot.Paper, ballot.Door} {
		board.Channels = append(board.Channels, ChannelCount{Channel: c, Label: c.Label(), Ballots: channels[c]})
		board.Turnout.Ballots += channels[c]
	}

	if board.Cells, err = h.loadCells(ctx, poll, loaded.readsChoices()); err != nil {
		return nil, err
	}
	totals, err := h.Store.Totals(ctx, poll.Number)
	if err != nil {
		return nil, err
	}

	board.Turnout.fill(poll, totals)
	board.Canvassers, board.Enterers = poll.Canvassers, poll.Enterers
	board.CanvassersRevision = revisionOfPeople(poll.Canvassers).Revision
	board.EnterersRevision = revisionOfPeople(poll.Enterers).Revision
	if board.Sheets, err = h.Store.PaperCounts(ctx, poll.Number); err != nil {
		return nil, err
	}

	if loaded.doesClericalWork() {
		if board.Days, err = h.previewVotingDays(ctx, loaded.kase.Kind, poll); err != nil {
			return nil, err
		}
		if board.Received, err = h.askForReceivedPaper(ctx, poll); err != nil {
			return nil, err
		}
	}

	stands := pollStanding{poll: poll, outcome: board.Outcome, totals: totals, channels: channels}
	stands.poll.Hidden = poll.Hidden || board.Secrecy.Restricted
	if board.Forecast, err = stands.forecast(); err != nil {
		return nil, err
	}

	if board.Forecast != nil {
		board.Totals = &totals
	}
	if board.Measures, err = stands.measures(); err != nil {
		return nil, err
	}

	board.Left = windowLeft(poll, board.Now)
	if board.Prospects, err = h.assessProspects(ctx, stands); err != nil {
		return nil, err
	}

	if board.May.People {
		if board.Letters, err = h.Store.LetterRuns(ctx, poll.Number, shownLetterRuns); err != nil {
			return nil, err
		}
		if board.Reissues, err = h.Store.Reissues(ctx, poll.Number); err != nil {
			return nil, err
		}
		if board.Readings, err = h.Readings.Of(ctx, poll.Number); err != nil {
			return nil, err
		}
	}

	if board.Gaps, err = h.loadGaps(ctx, poll); err != nil {
		return nil, err
	}
	if board.Witnesses, err = h.Store.Sendings(ctx, poll.Number); err != nil {
		return nil, err
	}
	if board.Checkpoint, err = h.lastCheckpoint(ctx, poll.Number); err != nil {
		return nil, err
	}
	if err := h.addGuidance(ctx, loaded, &board); err != nil {
		return nil, err
	}

	if board.Secrecy.Restricted {
		board.removeNonPublic()
	}
	if r := board.Poll.Result; r != nil {
		board.Art278Note = describeArt278(r, poll.State)
		board.Conclusion = board.Outcome.Conclusion(*r)
		board.Marks = r.Marks()
	}
	return rest.Answer(board), nil
}

// addGuidance sets b's timeline, next step and notice preview. It also clears b.May.Letters while the voting
// days are unknown.
func (h *Handlers) addGuidance(ctx context.Context, m loadedPoll, b *Board) error {
	desk, err := h.Cases.Desk(ctx, b.Poll.Number)
	if err != nil {
		return err
	}

	versions, err := h.Store.RollVersions(ctx, b.Poll.Number)
	if err != nil {
		return err
	}
	notices, err := h.Reader.CaseNotices(ctx, b.Poll.Number)
	if err != nil {
		return err
	}
	unprinted, err := h.Store.CountUnprinted(ctx, b.Poll.Number, lettersValidSince(notices))
	if err != nil {
		return err
	}

	var imported *time.Time
	if len(versions) > 0 {
		imported = &versions[0].At
	}
	b.May.Letters = b.May.Letters && b.Poll.Opens != nil // no letter without dates
	isPrinted := b.Poll.Frozen && unprinted == 0
	b.Path = buildTimeline(b.Poll, desk.Deadlines, imported, isPrinted)
	b.Next = findNextStep(b.Poll, desk.Tasks, b.May, isPrinted)
	if b.Next == nil && m.wasClerk {
		b.Next = findClerkStep(b.Poll, desk.Tasks, b.May)
	}
	b.Paper, err = h.previewNotice(ctx, m.kase.Kind, b.Poll, desk.Tasks, versions)
	return err
}

// fill sets the size of the roll, the weight of the cast ballots and their percentages. It leaves Ballots unchanged.
func (t *Turnout) fill(p ballot.Poll, totals rules.Totals) {
	t.Voters, t.All = p.Voters, p.All
	for _, w := range []rules.Weight{totals.Yes, totals.No, totals.Abstain} {
		t.Cast.Heads, t.Cast.Area = t.Cast.Heads+w.Heads, t.Cast.Area+w.Area
	}
	t.HeadsPercent = rules.PercentFloor(t.Cast.Heads, t.All.Heads)
	if p.Options.Counting == rules.ByOwner {
		t.AreaPercent = rules.PercentFloor(t.Cast.Area, t.All.Area)
	}
}

// lastCheckpoint returns a poll's newest checkpoint, or nil if it has none.
func (h *Handlers) lastCheckpoint(ctx context.Context, number string) (*ballot.Checkpoint, error) {
	list, err := h.Store.LastCheckpoints(ctx, number, 1)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	return &list[0], nil
}

// loadCells returns the turnout by building, with small buildings merged. It includes choices only if they are not
// secret and readsChoices says that the caller may read each voter's choice: a building that voted unanimously
// reveals all its voters.
func (h *Handlers) loadCells(ctx context.Context, p ballot.Poll, readsChoices bool) ([]ballot.Cell, error) {
	cells, err := h.Store.Cells(ctx, p.Number)
	if err != nil {
		return nil, err
	}
	merged := mergeCells(cells)
	if readsChoices && !areChoicesSecret(p) {
		suppressSmallCells(merged)
		return merged, nil
	}
	for i := range merged {
		clearChoices(&merged[i])
		merged[i].Quiet = !readsChoices
	}
	return merged, nil
}

func clearChoices(c *ballot.Cell) {
	c.Yes = rules.Weight{}
	c.No = rules.Weight{}
	c.Abstain = rules.Weight{}
}

// suppressSmallCells hides the choices of cells with fewer than SmallCell ballots, because those who visit the
// households know who has voted. If the hidden cells together are still too small, the next smallest is hidden too,
// since they could be derived by subtraction from the totals.
func suppressSmallCells(cells []ballot.Cell) {
	bySize := make([]*ballot.Cell, 0, len(cells))
	for i := range cells {
		if cells[i].Ballots > 0 {
			bySize = append(bySize, &cells[i])
		}
	}

	slices.SortStableFunc(bySize, func(a, b *ballot.Cell) int { return cmp.Compare(a.Ballots, b.Ballots) })
	sum := int64(0)
	for _, c := range bySize {
		if c.Ballots >= ballot.SmallCell && (sum == 0 || sum >= ballot.SmallCell) {
			break
		}
		sum += c.Ballots
		c.Quiet = true
		clearChoices(c)
	}
}

// mergeCells merges the buildings with fewer than SmallCell voters into one cell, which comes last. If that
// cell is still small, the smallest other building joins it, because it could otherwise be derived by
// subtraction from the totals.
func mergeCells(cells []ballot.Cell) []ballot.Cell {
	cells = slices.Clone(cells)
	slices.SortFunc(cells, func(a, b ballot.Cell) int { return compareBuildings(a.Building, b.Building) })
	var large, small []ballot.Cell
	var voters int64 // the voters of the small cells
	for _, c := range cells {
		if c.Voters < ballot.SmallCell {
			small = append(small, c)
			voters += c.Voters
		} else {
			large = append(large, c)
		}
	}

	if len(small) == 0 {
		return large
	}

	if voters < ballot.SmallCell && len(large) > 0 {
		least := slices.MinFunc(large, func(a, b ballot.Cell) int { return cmp.Compare(a.Voters, b.Voters) })
		small = append(small, least)
		large = slices.DeleteFunc(large, func(c ballot.Cell) bool { return c.Building == least.Building })
		slices.SortFunc(small, func(a, b ballot.Cell) int { return compareBuildings(a.Building, b.Building) })
	}

	return append(large, sumCells(small))
}

// sumCells adds up the turnout of several buildings in one cell, which is named after all of them.
func sumCells(cells []ballot.Cell) ballot.Cell {
	sum := cells[0]
	names := []string{sum.Building}
	for _, c := range cells[1:] {
		names = append(names, c.Building)
		sum.Voters, sum.Ballots = sum.Voters+c.Voters, sum.Ballots+c.Ballots
		for _, w := range []struct{ to, from *rules.Weight }{
			{&sum.All, &c.All}, {&sum.Cast, &c.Cast}, {&sum.Yes, &c.Yes}, {&sum.No, &c.No}, {&sum.Abstain, &c.Abstain},
		} {
			w.to.Heads, w.to.Area = w.to.Heads+w.from.Heads, w.to.Area+w.from.Area
		}
	}
	sum.Building = buildingNames(names)
	return sum
}

// buildingNames joins the names of up to 8 buildings, as in 3、4、7 号楼. If there are more, it appends
// their total number.
func buildingNames(names []string) string {
	if len(names) == 1 {
		return names[0]
	}

	const most = 8 // that a chart has room for
	more := ""
	if len(names) > most {
		more = fmt.Sprintf("等 %d 栋", len(names))
		names = names[:most]
	}

	numbers := make([]string, len(names))
	for i, n := range names {
		numbers[i] = strings.TrimSpace(strings.TrimSuffix(n, "号楼"))
		if _, err := strconv.Atoi(numbers[i]); err != nil {
			return strings.Join(names, "、") + more
		}
	}

	return strings.Join(numbers, "、") + " 号楼" + more
}

// compareBuildings compares names of buildings as numbers if both are (2 before 10), and otherwise as text.
func compareBuildings(a, b string) int {
	x, errX := strconv.Atoi(strings.TrimSuffix(a, "号楼"))
	y, errY := strconv.Atoi(strings.TrimSuffix(b, "号楼"))
	if errX == nil && errY == nil && x != y {
		return x - y
	}
	return strings.Compare(a, b)
}
