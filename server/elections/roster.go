package elections

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/cases/formtable"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/papers"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file exports the roster of both committees (两委花名册), with one row for each person.

const rosterTitle = "两委花名册"

const rosterWithheldNote = "标注" + formtable.HiddenCell + "的栏目涉及个人信息。完整的花名册可由街道负责人、街道党建办或" +
	"区委组织部导出。"

const rosterBlankNote = "成员的性别、出生年月、政治面貌、学历、户籍为空白的，均系选举时未登记。"

// communityRoster is what is known of a community's two committees.
type communityRoster struct {
	rows         []rosterRow
	hasParty     bool
	hasResidents bool
	openSeats    int // of the residents' committee
}

// describeMissing says which committees the roster lacks, and how many seats are open. It is empty for a whole roster.
func (c communityRoster) describeMissing() (note string) {
	if c.openSeats > 0 {
		note = fmt.Sprintf("居委会尚缺 %d 人。", c.openSeats)
	}

	var missing []string
	if !c.hasParty {
		missing = append(missing, "党组织")
	}
	if !c.hasResidents {
		missing = append(missing, "居委会")
	}

	if len(missing) == 0 {
		return note
	}
	return note + "本平台未查到本社区" + strings.Join(missing, "和") + "的选举结果，名单不全，请另行补充。"
}

// rosterRow is a person who sits on one committee or on both.
type rosterRow struct {
	name        string
	partyPost   string
	office      rules.Office
	both, cross string            // 一肩挑 and 交叉任职, in words
	known       elections.Profile // what the statistics count
	shown       elections.Profile // what the reader may see of that
	notes       []string
}

// listParticulars returns the cells from 性别 to 户籍. One that is blank was never entered.
func (r rosterRow) listParticulars() []any {
	shown := formatParticulars(r.shown)
	cells := make([]any, len(shown))
	for i, known := range formatParticulars(r.known) {
		cells[i] = shown[i]
		if known != "" && shown[i] == "" {
			cells[i] = formtable.HiddenCell
		}
	}
	return cells
}

func formatParticulars(p elections.Profile) []string {
	hukou := map[string]string{"here": "本地户籍", "elsewhere": "外地户籍"}[p.Hukou]
	return []string{p.SexLabel(), elections.FormatMonth(p.Born), p.PartyLabel(), p.Education, hukou}
}

// cells returns the row from the name onward.
func (r rosterRow) cells() []any {
	posts := []any{r.name, r.partyPost, r.office.Label(), r.both, r.cross}
	return slices.Concat(posts, r.listParticulars(), []any{strings.Join(r.notes, "")})
}

// exportRoster returns the roster of the communities in or below a unit, and writes the export to the audit log.
func (s *Service) exportRoster(ctx context.Context, in *unitInput) (*rest.Stream, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	reader := s.newRosterReader()
	rosters, err := s.loadRoster(ctx, reader, in.Unit)
	if err != nil {
		return nil, err
	}

	sight := partial.SightOf(ctx, append(s.listBoardKinds(), partyKind))
	for code, u := range units {
		_, isListed := rosters[code]
		isAsked := in.Unit == "" || strings.Contains(u.Path, "/"+in.Unit+"/")
		isInUse := u.Level == procedure.Community && !u.Disabled && u.MergedInto == ""
		if !isListed && isAsked && isInUse && sight(code) {
			rosters[code] = communityRoster{}
		}
	}

	sheet, isAnyWithheld := buildRosterSheet(rosters, units)
	caveat := partial.Describe(ctx, "换届选举", in.Unit, sight).Partial
	if isAnyWithheld {
		caveat += rosterWithheldNote
	}

	title := units[in.Unit].Name + rosterTitle + " " + calendar.DateOf(s.Clock.Now()).String()
	file, err := rest.Workbook(ctx, title, spreadsheet.WithCaveat([]spreadsheet.Worksheet{sheet}, caveat))
	if err != nil {
		return nil, err
	}

	if err := reader.recordExport(ctx, units[in.Unit]); err != nil {
		return nil, err
	}
	return file, nil
}

// buildRosterSheet returns a row for each person, and one without a name for each community that lacks somebody.
func buildRosterSheet(
	rosters map[string]communityRoster,
	units record.Tree,
) (sheet spreadsheet.Worksheet, isAnyWithheld bool) {
	sheet = spreadsheet.Worksheet{
		Name:  rosterTitle,
		Texts: []float64{16, 16, 10, 12, 18, 9, 9, 13, 13, 12, 13, 13, 40},
		Heads: []any{
			"街道", "社区", "姓名", "党组织职务", "居委会职务", "一肩挑", "交叉任职", "性别", "出生年月", "政治面貌", "学历",
			"户籍", "说明",
		},
	}
	addNote := func(first []any, note string) {
		blanks := slices.Repeat([]any{""}, len(sheet.Heads)-len(first)-1)
		sheet.Rows = append(sheet.Rows, slices.Concat(first, blanks, []any{note}))
	}

	isAnyBlank := false
	byPath := func(a, b string) int { return cmp.Compare(units[a].Path, units[b].Path) }
	for _, code := range slices.SortedFunc(maps.Keys(rosters), byPath) {
		place := []any{units[units[code].Parent].Name, units[code].Name}
		for _, row := range rosters[code].rows {
			sheet.Rows = append(sheet.Rows, slices.Concat(place, row.cells()))
			particulars := row.listParticulars()
			isAnyBlank = isAnyBlank || slices.Contains(particulars, "")
			isAnyWithheld = isAnyWithheld || slices.Contains(particulars, formtable.HiddenCell)
		}
		if missing := rosters[code].describeMissing(); missing != "" {
			addNote(place, missing)
		}
	}

	if isAnyBlank {
		addNote([]any{"注"}, rosterBlankNote)
	}
	return sheet, isAnyWithheld
}

// loadRoster returns the rosters of the communities in or below a unit of which a committee is known.
func (s *Service) loadRoster(
	ctx context.Context, reader *rosterReader, unit string,
) (map[string]communityRoster, error) {
	cases, err := s.listElectionCases(ctx, record.CaseFilter{Unit: unit})
	if err != nil {
		return nil, err
	}
	now, parties, err := s.loadBothCommittees(ctx, cases, unit)
	if err != nil {
		return nil, err
	}

	rosters := map[string]communityRoster{}
	for community, party := range parties {
		rows, err := reader.listPartyRows(ctx, *party)
		if err != nil {
			return nil, err
		}
		rosters[community] = communityRoster{rows: rows, hasParty: true}
	}

	for _, c := range now {
		roster := rosters[c.unit]
		roster.hasResidents, roster.openSeats = true, c.seats-len(c.members)
		if roster.rows, err = reader.addResidents(ctx, roster.rows, c, parties[c.unit]); err != nil {
			return nil, err
		}
		rosters[c.unit] = roster
	}
	return rosters, nil
}

// listPartyRows returns the members of a Party committee: the secretary, the deputies, and then the others.
func (r *rosterReader) listPartyRows(ctx context.Context, party elections.PartyRecord) ([]rosterRow, error) {
	residents, err := elections.FindResidents(ctx, r.service.Hooks, party.Community, party.Members)
	if err != nil {
		return nil, err
	}

	var rows []rosterRow
	for _, member := range party.Committee() {
		row := rosterRow{
			name:      member.Name,
			partyPost: papers.PartyPost(party, member.Name),
			known:     residents.DescribePartyCandidate(member),
		}
		if row.shown, err = r.showPartyMember(ctx, member, party, residents); err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}

	posts := []string{"书记", "副书记", "委员"}
	slices.SortStableFunc(rows, func(a, b rosterRow) int {
		return slices.Index(posts, a.partyPost) - slices.Index(posts, b.partyPost)
	})
	return rows, nil
}

// addResidents adds a residents' committee to the rows of its Party committee. Somebody on both keeps his one row.
func (r *rosterReader) addResidents(
	ctx context.Context, rows []rosterRow, c *sitting, party *elections.PartyRecord,
) ([]rosterRow, error) {
	for i := range rows {
		rows[i].cross = "否"
	}

	partyRows := len(rows)
	for _, m := range c.members {
		row, err := r.newResidentRow(ctx, m, c, party)
		if err != nil {
			return nil, err
		}

		at := slices.IndexFunc(rows[:partyRows], func(other rosterRow) bool {
			return other.office == "" && other.name == m.PartyName
		})
		switch {
		case at < 0:
			rows = append(rows, row)
		case m.Match.IsFound():
			if row.shown.Born == "" && rows[at].shown.Born == row.known.Born { // he reads it in the Party election
				row.shown.Born = row.known.Born
			}
			rows[at] = row
		default:
			rows[at].cross, rows[at].notes = "", []string{"与居委会成员同名，无法确认是否同一人。"}
			rows = append(rows, row)
		}
	}
	return rows, nil
}

func (r *rosterReader) newResidentRow(
	ctx context.Context, m seatedMember, c *sitting, party *elections.PartyRecord,
) (row rosterRow, err error) {
	row = rosterRow{
		name:      m.Name,
		partyPost: m.PartyPost,
		office:    m.office,
		cross:     describeFact(m.figures.Cross, m.figures.CrossOpen),
		known:     m.Profile,
		notes:     describeMatches([]elections.Resident{m.Resident}),
	}
	if m.office == rules.WomanMember { // as on the filing form
		row.office = rules.Member
	}
	if !m.isOnFile {
		row.notes = append(row.notes, "居委会选举结果尚未经街道备案。")
	}
	if m.office == rules.Chair {
		row.both = describeFact(m.figures.Both, m.figures.BothOpen)
	}

	row.shown, err = r.showResident(ctx, m, c, party)
	return row, err
}

// describeFact returns the word for one person's part in a figure, and in the figure of those of whom it is unknown.
func describeFact(counted, open int) string {
	switch {
	case counted > 0:
		return "是"
	case open > 0:
		return "未确认"
	}
	return "否"
}
