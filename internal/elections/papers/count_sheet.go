package papers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// CountSheets are the blank count sheets (计票单) of a ballot. Their lines are in the order in which the
// console asks for them.
type CountSheets struct {
	Heading
	Round    string        `doc:"轮次" help:"如：第 2 次投票：另行选举，或预选；第一次投票时为空"`
	Stations []SheetHead   `doc:"投票站,required" help:"每个投票站一项；流动票箱列在第一个投票站下，无法混合计票的单独列出"`
	Offices  []SheetOffice `doc:"职务,required" help:"选票上的职务"`
}

// SheetHead is the station of one count sheet.
type SheetHead struct {
	Name   string     `doc:"站名" help:"投票站或流动票箱的名称；预选时为空"`
	Day    time.Time  `doc:"投票日" help:"该投票站的投票日期；预选时为空"`
	Mobile int64      `doc:"流动投票人数" help:"流动票箱公布的人数，不含已除名人员；投票站为 0"`
	Note   string     `doc:"情况" help:"中止、继续或重新投票的决定，以及混合计票的要求"`
	Boxes  []SheetBox `doc:"混合票箱" help:"与本站混合计票的流动票箱"`
	Rows   []string   `doc:"正字行" help:"唱票记录中每位候选人的计票行，每行 100 票；本项为截至该行末的累计票数"`
}

// SheetBox is the line of a mobile box on the count sheet of a station.
type SheetBox struct {
	Name   string `doc:"票箱名称" help:"流动票箱的名称"`
	Voters int64  `doc:"票箱人数" help:"公布的人数，不含已除名人员"`
}

const (
	// votesInRow fill one row of the tally sheet, which has room for 20 tally marks (正) of five strokes each.
	votesInRow = 100
	// mostTallyRows fill one page.
	mostTallyRows = 30
)

// tallyRows returns the running totals of the rows in which the votes of so many voters can be tallied.
func tallyRows(voters int64) (totals []string) {
	for row := range min(max((voters+votesInRow-1)/votesInRow, 1), mostTallyRows) {
		totals = append(totals, strconv.FormatInt((row+1)*votesInRow, 10))
	}
	return totals
}

// expectedVoters returns how many people may vote at a station: those of its groups, or else an equal share of all.
func (e election) expectedVoters(r round, station elections.Station, groups []electorate.ResidentGroup) (voters int64) {
	if station.Mobile > 0 {
		return station.Mobile
	}
	for _, g := range groups {
		if own, _ := elections.StationOf(e.Places, g.Name); own.Name == station.Name {
			voters += int64(g.Voters)
		}
	}
	fixed := int64(len(slices.DeleteFunc(slices.Clone(r.Stations), func(s elections.Station) bool {
		return s.Mobile > 0
	})))
	return cmp.Or(voters, (r.Election.Voters+fixed-1)/fixed)
}

// SheetOffice is the part of a count sheet for one office.
type SheetOffice struct {
	Label      string   `doc:"名称" help:"如：主任（应选 1 人）"`
	Candidates []string `doc:"候选人,required" help:"顺序与选票相同"`
	WriteIns   []string `doc:"另选栏" help:"供填写另选人的空白栏；不得另选他人时无此项"`
}

// leastWriteInLines leaves room for the different names that voters write in for a single seat.
const leastWriteInLines = 2

// sheetOffices returns the blank lines of a count sheet for each contest. writeIns adds lines for write-ins.
func sheetOffices(contests []rules.Contest, writeIns bool) (offices []SheetOffice) {
	for _, c := range contests {
		o := SheetOffice{Label: fmt.Sprintf("%s（应选 %d 人）", c.Office.Label(), c.Seats), Candidates: c.Candidates}
		if c.Office == rules.Recalled {
			o.Label = "罢免（同意罢免的记赞成）"
		} else if writeIns {
			o.WriteIns = blanks(max(c.Seats, leastWriteInLines))
		}
		offices = append(offices, o)
	}
	return offices
}

func (s Source) defineCountSheet() document.Kind {
	const title = "计票单"
	return document.Define(document.Spec[CountSheets]{
		Key:           "election.count_sheet",
		Title:         title,
		NotesReadings: true,
		Procedures:    electionAndRecallKinds(),
		Template:      mustReadTemplate("count_sheet"),
		NoArchive:     true,
		Sample: CountSheets{
			Heading:  sampleHeading(),
			Stations: []SheetHead{{Name: "第一投票站", Day: sampleDay(), Rows: tallyRows(votesInRow)}},
			Offices:  sheetOffices(sampleContests(), true),
		},
		List: listUntilUsed(s, func(ctx context.Context, e election) ([]document.Document[CountSheets], error) {
			if pre := e.Preselection; pre.Known() && !pre.Held && e.kase.State.Open() {
				return listOnceKnown(
					e.kase,
					pre.Fact,
					newDocument("preselection", title+"（预选）", func() CountSheets {
						return CountSheets{
							Heading:  e.heading(pre.At),
							Round:    "预选",
							Stations: []SheetHead{{Rows: tallyRows(e.Election.Voters)}},
							Offices:  sheetOffices(pre.Contests, false),
						}
					}),
				), nil
			}

			r, err := s.currentRound(ctx, e)
			if err != nil {
				return nil, err
			}
			groups, err := s.Rolls.ElectorateGroups(ctx, e.kase.Number)
			ready := r.And(e.Arranged)

			return listOnceKnown(e.kase, ready, newDocument(r.id(), r.title(title), func() CountSheets {
				return CountSheets{
					Heading:  e.heading(ready.At),
					Round:    r.name(),
					Stations: e.sheetHeads(r, groups),
					Offices:  sheetOffices(r.Contests(), r.Tie == nil),
				}
			})), err
		}),
	})
}

// sheetHeads returns a sheet for each box that is not void, except for the mobile boxes that are mixed with a station.
func (e election) sheetHeads(r round, groups []electorate.ResidentGroup) (heads []SheetHead) {
	stations := slicex.Filter(r.Stations, func(s elections.Station) bool {
		return r.Box(s.Name).State != elections.BoxVoid
	})

	for _, station := range stations {
		if r.findHost(station, stations) != "" {
			continue
		}

		head := SheetHead{
			Name:   station.Name,
			Day:    r.dayAt(station.Name),
			Mobile: station.MobileVoters(),
			Note:   r.BoxNote(station.Name),
		}
		voters := e.expectedVoters(r, station, groups)
		for _, box := range stations {
			if r.findHost(box, stations) == station.Name {
				head.Boxes = append(head.Boxes, SheetBox{box.Name, box.MobileVoters()})
				head.Note += box.Name + "先清点张数，再与本站的选票混合计票；多于公布人数的，封存不计。"
				voters += box.MobileVoters()
			}
		}

		head.Rows = tallyRows(voters)
		heads = append(heads, head)
	}
	return heads
}

// findHost returns the station with which a mobile box is mixed: the first that is counted at the same time. It
// returns "" if there is none, or if box is not mobile.
func (r round) findHost(box elections.Station, stations []elections.Station) string {
	return slicex.First(stations, func(s elections.Station) bool {
		isAtSameTime := r.dayAt(s.Name).Equal(r.dayAt(box.Name)) && r.Box(s.Name).State == r.Box(box.Name).State
		return box.Mobile > 0 && s.Mobile == 0 && isAtSameTime
	}).Name
}

// dayAt returns the day on which a station votes: a decision may have moved it.
func (r round) dayAt(station string) time.Time {
	return cmp.Or(r.Box(station).Day, r.Day).Start()
}
