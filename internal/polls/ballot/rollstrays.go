package ballot

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
	"gongzhi/rules/pattern"
)

// When owners vote, the imported roll (the list of voters) is assumed to list the homes of one housing estate. This
// step of the import marks the rows that look like something else, such as a parking space or a shop.

var (
	parkingPlace = pattern.MustCompile(`车位|车库|地库|停车`)
	// otherPlace is in the address of a shop, a storeroom or a place below ground.
	otherPlace = pattern.MustCompile(
		`商[铺业场]|底商|店[铺面]|门[面市]|网点|地下|负[一二三123]| -[1-3]|储[藏物]|杂物|[仓库]房|车棚|阁楼|用房|会所`,
	)
	// partOfEstate is what follows an estate's name in the name of a building: 二期3栋.
	partOfEstate = regexp.MustCompile(`第?[一二三四五六七八九十东西南北中]+(期|区|组团|号楼|栋|幢|座)|第?[0-9A-Z]`)
)

// isNumberedRoom reports whether a room begins with a digit, or is not given.
func isNumberedRoom(room string) bool { return room == "" || isDigits(room[:1]) }

// checkAssumedHomes marks the rows that are homes only because the file names no use, and that do not look like one.
// Those whose address names a parking space are taken as such.
func (ch *checker) checkAssumedHomes() {
	column := ch.at[fieldUse]
	rows := slices.DeleteFunc(slices.Clone(ch.Rows), func(row *spreadsheet.Row) bool {
		return !row.IsImplied(column) || row.Text(column) != "住宅"
	})

	areas, numbered := make([]int64, len(rows)), 0
	for n, row := range rows {
		cell := row.Cell(ch.at[fieldArea])
		areas[n], _ = parseArea(stripAreaFormatting(cell.Rounded()), cell.Number) // readArea rejects what is no area
		if isNumberedRoom(ch.text(row, fieldRoom)) {
			numbered++
		}
	}

	sorted := slices.Sorted(slices.Values(areas))
	for n, row := range rows {
		p := ch.addressColumns().Of(row)
		use := "住宅"
		var why, about string // about goes into the question's ID, by which clients answer, so its words must stay
		switch address := strings.Join([]string{p.Building, p.Stair, p.Floor, p.Room, ch.text(row, fieldCode)}, " "); {
		case parkingPlace.MatchString(address):
			use = "车位"
			why = "地址疑似车位，暂按车位处理"
			about = "地址像是车位，先按车位算"
		case otherPlace.MatchString(address):
			place := strings.TrimSpace(otherPlace.FindString(address))
			why, about = "地址中含有“"+place+"”，疑似非住宅", "地址里写着“"+place+"”，不像住宅"
		case areas[n] > 0 && areas[n] < min(sorted[3*len(sorted)/4]*2/5, 45_00):
			// not the median: spaces may be as many as homes
			why, about = "面积明显小于一般住宅", "面积比一般住宅小得多"
		case 2*numbered > len(rows) && !isNumberedRoom(p.Room):
			why, about = "房号格式与其他行不一致", "房号的写法和别的不一样"
		default:
			continue
		}

		q := spreadsheet.Question{
			Column:  ch.heading(fieldUse),
			About:   "use\n" + about,
			Default: use,
			Text:    why + "。请选择此类房屋的用途。",
		}

		for _, word := range append(slices.Clone(ch.spec.Columns[column].Words), "") {
			q.Choices = append(q.Choices, spreadsheet.Choice{
				Value: cmp.Or(word, spreadsheet.NotImported),
				Label: ch.spec.Columns[column].Labels[word],
			})
		}

		if answer, _ := ch.AskAbout(row, q); answer == spreadsheet.NotImported {
			row.LeaveOut("%s", why)
		} else {
			row.SetText(column, answer)
		}
	}
}

// doubtOtherEstates marks the homes of other estates than the one with the most, and offers to leave each estate out.
func (ch *checker) doubtOtherEstates() {
	estates := make([]string, len(ch.Rows))
	counts := map[string]int{}
	largest := ""
	for n, row := range ch.Rows {
		if ch.text(row, fieldUse) == "车位" {
			continue
		}
		estates[n] = estateOf(ch.text(row, fieldBuilding))
		if estates[n] == "" && len(row.Titles) > 0 && identity.LooksLikeEstate(row.Titles[0]) {
			// estateOf finds the end of the name by the building's number. A title has none, so one is appended.
			estates[n] = estateOf(row.Titles[0] + "1")
		}
		counts[estates[n]]++
		if counts[estates[n]] > counts[largest] {
			largest = estates[n]
		}
	}

	for n, estate := range estates {
		if estate == "" || estate == largest {
			continue
		}
		answer, _ := ch.AskAbout(ch.Rows[n], spreadsheet.Question{
			Column:  ch.heading(fieldEstate),
			About:   "estate\n" + estate,
			Default: answerYes,
			Text: fmt.Sprintf("“%s”的 %d 行与多数房屋不属于同一小区。请确认是否参加本次表决。",
				spreadsheet.Shorten(estate), counts[estate]),
			Choices: []spreadsheet.Choice{
				{Value: answerYes, Label: "参加，列入清册"},
				{Value: spreadsheet.NotImported, Label: "属于其他小区，不列入"},
			},
		})
		if answer == spreadsheet.NotImported {
			ch.Rows[n].LeaveOut("属于“%s”的房屋", spreadsheet.Shorten(estate))
		}
	}
}

// estateOf returns the name of the estate that stands before a building's number, or "". A shorter text than three
// characters, such as 东 or 高层, names none.
func estateOf(building string) string {
	if isDigits(building) {
		return ""
	}
	at := partOfEstate.FindStringIndex(building)
	if at == nil || len([]rune(building[:at[0]])) < 3 {
		return ""
	}
	return building[:at[0]]
}
