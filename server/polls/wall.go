package polls

import (
	"context"
	"net/http"
	"slices"
	"strconv"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/htmlpage"
)

// This file builds the public page with a poll's roll, the list of who may vote. It is displayed with masked names
// before the vote, so that residents can check their own entries and object.

const wallSuffix = "/roll"

// wallPage is the data of the roll as printed for the notice board.
type wallPage struct {
	Poll      ballot.Poll
	Roll      ballot.RollVersion
	Total     string
	Until     string // last day of the display; empty: it is over
	Host      string
	Office    polls.Office
	Owner     string
	ByArea    bool
	Back      string
	Buildings []building[ballot.WallLine]
}

// building is the part of a list that belongs to one building.
type building[T any] struct {
	Name  string
	Lines []T
}

// buildWallPage returns the data of the public page that shows the masked roll. It refuses before the roll's display
// and after its erasure.
func (h *Handlers) buildWallPage(ctx context.Context, published publishedPoll) (any, error) {
	poll := published.Poll
	if poll.Anonymous {
		return nil, htmlpage.Message{
			Status: http.StatusGone,
			Title:  "清册已删除",
			Text:   "保存期满，清册上的个人信息已删除。表决结果和回执仍可核对。",
		}
	}

	shown, err := h.loadRollDisplay(ctx, poll.Number)
	if err != nil {
		return nil, err
	}
	if shown == nil { // it is still being made
		return nil, htmlpage.Message{Status: http.StatusNotFound, Title: "清册尚未公示", Text: "公示后可在本页查看。"}
	}

	roll, lines, err := ballot.ReadWallRoll(ctx, h.Store, poll.Number)
	if err != nil {
		return nil, err
	}
	head, err := h.buildPollHead(ctx, poll)
	if err != nil {
		return nil, err
	}

	page := wallPage{
		Poll:      poll,
		Roll:      roll,
		Total:     roll.Total.Text(poll.Options.Counting),
		Host:      head.Organiser,
		Owner:     poll.Options.Counting.Label(),
		ByArea:    poll.Options.Counting == rules.ByOwner,
		Back:      urlpath.PublicPage(poll.Number),
		Buildings: groupByBuilding(lines, func(l ballot.WallLine) string { return l.Building }),
	}

	if shown.State == "running" && poll.State == ballot.Preparing {
		page.Until = shown.Deadline.Day.Long()
	}
	page.Office, err = h.loadOffice(ctx, poll.Number)
	return page, err
}

// groupByBuilding groups lines by nameOf, sorts the groups by compareBuildings, and adds 号楼 to names that
// are only a number.
func groupByBuilding[T any](lines []T, nameOf func(T) string) []building[T] {
	var all []building[T]
	for _, group := range record.GroupBy(lines, nameOf) {
		all = append(all, building[T]{Name: nameOf(group[0]), Lines: group})
	}
	slices.SortStableFunc(all, func(a, b building[T]) int { return compareBuildings(a.Name, b.Name) })
	for i := range all {
		if _, err := strconv.Atoi(all[i].Name); err == nil {
			all[i].Name += " 号楼"
		}
	}
	return all
}
