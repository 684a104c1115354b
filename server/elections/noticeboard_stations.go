package elections

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/slicex"
)

// A decision may suspend the voting at a polling station, or move it to another day. This file applies such decisions
// to the polling hours and places that the public notice board shows.

// hoursHead heads the row of the polling hours.
const hoursHead = "投票时间"

// stationDay returns the day on which a station votes; zero if its box is void.
func stationDay(b count.Ballot, station string) calendar.Date {
	box := b.Box(station)
	if box.State == elections.BoxVoid {
		return calendar.Date{}
	}
	return cmp.Or(box.Day, b.Day)
}

// nextStationDay returns the first day from today on which a station votes; zero if there is none.
func nextStationDay(b count.Ballot, today calendar.Date) (next calendar.Date) {
	for _, s := range b.Stations {
		day := stationDay(b, s.Name)
		if !day.Before(today) && (next.IsZero() || day.Before(next)) {
			next = day
		}
	}
	return next
}

// applyStationDecisions returns the published polling hours and places as they hold on day under the
// decisions about stations.
func applyStationDecisions(published []blocks.Row, b count.Ballot, day calendar.Date) []blocks.Row {
	rows := slices.Clone(published)
	usual := slicex.First(rows, func(r blocks.Row) bool { return r.Head == hoursHead }).Text
	var hours []string
	for _, s := range b.Stations {
		if stationDay(b, s.Name) == day {
			hours = append(hours, cmp.Or(blocks.RemoveDigitSpaces(b.Box(s.Name).Hours), usual))
		}
		note := describeStation(b, s.Name, day)
		at := slices.IndexFunc(rows, func(r blocks.Row) bool {
			return blocks.RemoveDigitSpaces(r.Head) == blocks.RemoveDigitSpaces(s.Name)
		})
		switch {
		case note == "":
		case at < 0: // a mobile box has no row
			rows = append(rows, blocks.Row{Head: s.Name, Text: note})
		case stationDay(b, s.Name).Before(day):
			rows[at].Text = note
		default:
			rows[at].Text = note + "地点：" + rows[at].Text
		}
	}

	hours = slices.Compact(hours)
	for i, r := range rows {
		switch {
		case r.Head != hoursHead || len(hours) == 0:
		case len(hours) == 1:
			rows[i].Text = hours[0]
		case slices.Contains(hours, usual):
			rows[i].Text += "（以下另有说明的投票站除外）"
		default:
			rows[i].Text = "见各投票站"
		}
	}

	return rows
}

// describeStation returns what a voter must know on day about a station that does not vote as published, or else "".
func describeStation(b count.Ballot, station string, day calendar.Date) string {
	own := stationDay(b, station)
	switch repoll := b.LatestDecision(station, elections.Repoll); {
	case own.IsZero():
		return "票箱已作废，不再投票。"
	case own.Before(day):
		return "投票已结束。"
	case repoll.Measure != "" && !repoll.Open:
		return b.BoxNote(station) + "仅限原在本站领票的选民参加。"
	}
	return b.BoxNote(station)
}
