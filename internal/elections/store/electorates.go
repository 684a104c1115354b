package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// This file reads the voters' rolls (选民名单) of elections, which the tables call electorates. A roll has numbered
// versions. A voter's row belongs to the versions from Since up to, but not including, Until, which is 0 while the
// voter is on the roll. Personal data is encrypted.

type rollRow struct {
	CaseNumber string `gorm:"primaryKey"`
	District   string
	Community  string
	Day        string
	Version    int
	Voters     int
	LastNo     int
	Settled    bool
	Anonymous  bool // the personal data has been erased
}

func (rollRow) TableName() string { return "electorates" }

type versionRow struct {
	CaseNumber  string `gorm:"primaryKey"`
	Version     int    `gorm:"primaryKey;autoIncrement:false"`
	Fingerprint string
	Voters      int
	Why         string
	ByName      string
	At          int64
}

func (versionRow) TableName() string { return "electorate_versions" }

func (r versionRow) version() (electorate.Edition, error) {
	return electorate.Edition{
		Version:     r.Version,
		Fingerprint: r.Fingerprint,
		Voters:      r.Voters,
		Why:         r.Why,
		By:          r.ByName,
		At:          db.Moment(r.At),
	}, nil
}

type voterRow struct {
	CaseNumber string `gorm:"primaryKey"`
	No         string `gorm:"primaryKey"`
	Since      int    `gorm:"primaryKey;autoIncrement:false"`
	Until      int
	Residents  string
	Name       string // keyed digest of the normalized name
	Number     string
	Shown      string
	Traits     string // JSON; empty on rolls that were imported before traits were stored
	Body       string // the encrypted electorate.Elector; empty once it is erased
}

func (voterRow) TableName() string { return "electorate_voters" }

func (r voterRow) encryptionLabel() string { return fmt.Sprintf("voter %s %d", r.No, r.Since) }

// decrypt returns the row's voter. For an erased voter it returns a placeholder with only the number and group.
func (r voterRow) decrypt(people rolls.Roll) (electorate.Elector, error) {
	if r.Body == "" {
		return electorate.Elector{No: r.No, Name: rolls.Erased, Group: r.Residents}, nil
	}
	return rolls.Open[electorate.Elector](people, r.encryptionLabel(), r.Body)
}

func decryptVoters(people rolls.Roll, rows []voterRow) ([]electorate.Elector, error) {
	return db.Convert(rows, func(r voterRow) (electorate.Elector, error) { return r.decrypt(people) })
}

// withVoter returns the row, which has its key, filled with a voter.
func (r voterRow) withVoter(people rolls.Roll, v electorate.Elector) (voterRow, error) {
	r.Residents, r.Name = v.Group, people.Name(electorate.NormalizeName(v.Name))
	r.Number, r.Shown = v.Number, v.Shown
	if err := db.CheckText(r.Residents); err != nil {
		return r, err
	}

	var err error
	if r.Traits, err = db.Encode(v.Traits); err != nil {
		return r, err
	}
	r.Body, err = people.Seal(r.encryptionLabel(), v)
	return r, err
}

func searchIndexEntry(v electorate.Elector) rolls.Text {
	return rolls.Text{No: v.No, Texts: []string{v.Name, v.Home}}
}

// readRoll returns the roll of a case, or the zero row if it has none.
func readRoll(tx *gorm.DB, number string) (rollRow, error) {
	row, _, err := db.Optional[rollRow](tx.Where("case_number = ?", number), "the voters' roll")
	return row, err
}

// Electorate returns the state of a case's roll, or the zero value if it has none.
func (r *Reader) Electorate(ctx context.Context, number string) (electorate.Roll, error) {
	row, err := readRoll(r.db.Read(ctx), number)
	return electorate.Roll{
		Version:   row.Version,
		Voters:    row.Voters,
		Settled:   row.Settled,
		Anonymous: row.Anonymous,
	}, err
}

// ElectorateVersions returns the versions of a roll, newest first.
func (r *Reader) ElectorateVersions(ctx context.Context, number string) ([]electorate.Edition, error) {
	q := r.db.Read(ctx).Where("case_number = ?", number).Order("version DESC")
	return db.List(q, "the versions of a voters' roll", versionRow.version)
}

// ElectorateGroups counts the voters of the newest version by residents' group.
func (r *Reader) ElectorateGroups(ctx context.Context, number string) ([]electorate.ResidentGroup, error) {
	return countGroups(r.db.Read(ctx).Where("case_number = ? AND until = 0", number))
}

// countGroups counts the voters that a query selects by group, in roll order.
func countGroups(voters *gorm.DB) ([]electorate.ResidentGroup, error) {
	var all []electorate.ResidentGroup
	result := voters.Model(&voterRow{}).
		Select("residents AS name, COUNT(*) AS voters").
		Group("residents").
		Order("MIN(no)").
		Scan(&all)
	return all, db.ErrorOf(result, "count the groups of a voters' roll")
}

// RollVoters returns up to limit voters of the newest version who match f, in order, starting behind the
// voter number after.
func (r *Reader) RollVoters(
	ctx context.Context, number string, f electorate.Filter, after string, limit int,
) ([]electorate.Elector, error) {
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}

	chosen := func() *gorm.DB {
		q := r.db.Read(ctx).Where("case_number = ? AND until = 0 AND no > ?", number, after).Order("no")
		if f.Group != "" {
			q = q.Where("residents = ?", f.Group)
		}
		return q
	}

	rows, err := rolls.ReadMatching[voterRow](people, r.db.Read(ctx), f.Text, after, limit, chosen)
	if err != nil {
		return nil, fmt.Errorf("read a voters' roll: %w", err)
	}
	return decryptVoters(people, rows)
}

// PreviousRoll returns the community's latest settled, unerased roll for a day before p.Day, other than case number's,
// or the zero value.
func (r *Reader) PreviousRoll(ctx context.Context, number string, p electorate.Place) (electorate.Former, error) {
	var last rollRow
	result := r.db.Read(ctx).
		Where("community = ? AND case_number <> ? AND settled AND NOT anonymous AND day < ?",
			p.Community, number, p.Day).
		Order("day DESC, case_number DESC").
		Limit(1).
		Find(&last)
	return electorate.Former{
		Case:   last.CaseNumber,
		Day:    last.Day,
		Voters: last.Voters,
	}, db.ErrorOf(result, "look for the last roll of a community")
}

// Compositions counts the voters of each case's newest roll by sex, Party membership and ethnicity.
func (r *Reader) Compositions(ctx context.Context, numbers []string) (map[string]electorate.Composition, error) {
	all := map[string]electorate.Composition{}
	for piece := range db.Pieces(numbers) {
		var rows []struct {
			CaseNumber, Traits string
			Voters             int
		}

		err := r.db.Read(ctx).Model(&voterRow{}).Where("case_number IN ? AND until = 0", piece).
			Select("case_number, traits, COUNT(*) AS voters").Group("case_number, traits").Scan(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("count what is reported of voters: %w", err)
		}

		for _, row := range rows {
			var t electorate.Traits
			if row.Traits != "" {
				if t, err = db.Decode[electorate.Traits](row.Traits); err != nil {
					return nil, err
				}
			}
			c := all[row.CaseNumber]
			c.Add(t, row.Voters)
			all[row.CaseNumber] = c
		}
	}
	return all, nil
}

// Namesakes returns the voters of the newest version who have one of the names.
func (r *Reader) Namesakes(ctx context.Context, number string, names []string) ([]elections.RollLine, error) {
	return r.findLinesByName(ctx, number, names, db.Where("until = 0"))
}

// Bearers returns the voters of the newest version and their housemates who have one of the names.
func (r *Reader) Bearers(ctx context.Context, number string, names []string) ([]elections.RollLine, error) {
	return r.findLinesByName(ctx, number, names, db.Where("until IN (0, ?)", housemateMark))
}

// StruckOff returns the roll lines that a later version has removed or replaced, limited to those that have
// one of the names.
func (r *Reader) StruckOff(ctx context.Context, number string, names []string) ([]elections.RollLine, error) {
	return r.findLinesByName(ctx, number, names, db.Where("until > 0"))
}

// findLinesByName returns the roll lines with one of the names. versions is a condition on the roll's versions.
func (r *Reader) findLinesByName(
	ctx context.Context, number string, names []string, versions db.Condition,
) ([]elections.RollLine, error) {
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}

	called := slicex.FlatMap(names, func(name string) []string { return people.Names(electorate.NormalizeName(name)) })
	slices.Sort(called)
	var lines []elections.RollLine
	for part := range slices.Chunk(slices.Compact(called), lookupBatch) {
		var rows []voterRow
		if err := r.db.Read(ctx).
			Where("case_number = ? AND name IN ?", number, part).
			Where(versions.SQL(), versions.Args()...).
			Find(&rows).Error; err != nil {
			return nil, fmt.Errorf("look for names on a voters' roll: %w", err)
		}

		voters, err := decryptVoters(people, rows)
		if err != nil {
			return nil, err
		}

		lines = append(lines, slicex.Map(voters, electorate.Elector.Line)...)
	}

	slices.SortFunc(lines, func(a, b elections.RollLine) int { return cmp.Compare(a.No, b.No) })
	return lines, nil
}

// lookupBatch is how many people one statement looks up.
const lookupBatch = 500

// OnRolls returns an entry for each voter and each other community of the district on whose roll the voter also is. It
// compares only the rolls of elections within a year of p.Day.
func (r *Reader) OnRolls(
	ctx context.Context, number string, p electorate.Place, voters []electorate.Elector,
) ([]electorate.Twice, error) {
	day, err := calendar.ParseDate(p.Day)
	if err != nil {
		return nil, err
	}

	var rolls []rollRow
	err = r.db.Read(ctx).
		Where("district = ? AND community <> ? AND case_number <> ? AND day > ? AND day < ?",
			p.District, p.Community, number, day.AddMonths(-12).String(), day.AddMonths(12).String()).
		Order("case_number").
		Find(&rolls).Error
	if err != nil || len(rolls) == 0 {
		return nil, err
	}

	numbers, community := make([]string, len(rolls)), map[string]string{}
	for i, roll := range rolls {
		numbers[i], community[roll.CaseNumber] = roll.CaseNumber, roll.Community
	}

	var found []electorate.Twice
	for part := range slices.Chunk(voters, lookupBatch) {
		var known, shown []string
		for _, v := range part {
			shown = append(shown, v.Shown)
			if v.Number != "" {
				known = append(known, v.Number)
			}
		}

		var rows []voterRow
		err := r.db.Read(ctx).
			Where("until = 0 AND case_number IN ? AND (shown IN ? OR number IN ?)",
				numbers, shown, append(known, "none")).
			Order("case_number, no").
			Find(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("look for voters on other rolls: %w", err)
		}

		for _, row := range rows {
			other := electorate.Prints{Number: row.Number, Shown: row.Shown}
			for _, v := range part {
				if v.Same(other) {
					found = append(found, electorate.Twice{
						No:        v.No,
						Name:      v.Name,
						Case:      row.CaseNumber,
						Community: community[row.CaseNumber],
					})
				}
			}
		}
	}

	return found, nil
}
