package store

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"
	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// voterRow is a voter of the frozen roll with the current ballot. The personal data is in personRow, so that casting,
// counting and the public roll read little, even of a million voters.
type voterRow struct {
	Poll      string `gorm:"primaryKey"`
	No        string `gorm:"primaryKey"`
	Pseudonym string
	Masked    string
	Building  string
	Heads     int64
	Area      int64
	Choice    string
	Channel   string
	N         int
	Leaf      int64
	Proxy     string
	Signed    bool
}

func (voterRow) TableName() string { return "poll_voters" }

// personRow stores a voter's personal data.
type personRow struct {
	Poll string `gorm:"primaryKey"`
	No   string `gorm:"primaryKey"`
	Body string // an encrypted Person
}

func (personRow) TableName() string { return "poll_persons" }

// Person holds the encrypted fields of a ballot.Voter that voterRow lacks. Earlier releases stored the whole voter
// under the same JSON names.
type Person struct {
	Key       string   `json:"key"`
	Units     []string `json:"units"`
	Address   string   `json:"address"`
	Names     []string `json:"names"`
	Speaker   string   `json:"speaker"`
	Contact   string   `json:"contact,omitempty"`
	Developer bool     `json:"developer,omitempty"`
}

type voterWithPerson struct {
	Row  voterRow `gorm:"embedded"`
	Body string
}

func selectVotersWithPersons(q *gorm.DB) *gorm.DB {
	return q.Table("poll_voters").Select(voterColumns + ", poll_persons.body").
		Joins("JOIN poll_persons USING (poll, no)")
}

// personLabel returns the label to which the encryption of a voter's personal data is bound.
func personLabel(no string) string { return "person " + no }

// searchTexts returns the texts by which a search finds a voter.
func searchTexts(v ballot.Voter) rolls.Text {
	return rolls.Text{No: v.No, Texts: slices.Concat([]string{v.Address}, v.Names, v.Units)}
}

// voter decrypts the personal data and returns the whole voter.
func (r voterWithPerson) voter(people rolls.Roll) (ballot.Voter, error) {
	row := r.Row
	p, err := rolls.Open[Person](people, personLabel(row.No), r.Body)
	return ballot.Voter{
		Key:       p.Key,
		Units:     p.Units,
		Address:   p.Address,
		Names:     p.Names,
		Speaker:   p.Speaker,
		Contact:   p.Contact,
		Developer: p.Developer,
		No:        row.No,
		Pseudonym: row.Pseudonym,
		Building:  row.Building,
		Masked:    row.Masked,
		Weight:    row.weight(),
		Choice:    ballot.Choice(row.Choice),
		Channel:   ballot.Channel(row.Channel),
		N:         row.N,
		Signed:    row.Signed,
	}, err
}

func (r voterRow) weight() rules.Weight { return rules.Weight{Heads: r.Heads, Area: r.Area} }

func errNoVoter(no string) error {
	return db.NotFound(ballot.CodeVoter, "清册中未找到第 %.20s 号", no)
}

func limitOrDefault(limit int) int {
	if limit < 1 {
		return 1000
	}
	return limit
}

// Voters lists the voters who match f and whose numbers follow after, in order, with their personal data decrypted.
func (r *Reader) Voters(
	ctx context.Context, number string, f ballot.VoterFilter, after string, limit int,
) ([]ballot.Voter, error) {
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}

	building, err := r.findBuilding(ctx, number, f.Building)
	if err != nil {
		return nil, err
	}

	rows, err := rolls.ReadMatching[voterWithPerson](people, r.db.Read(ctx), f.Text, after, limitOrDefault(limit),
		func() *gorm.DB {
			q := selectVotersWithPersons(r.db.Read(ctx)).Where("poll = ? AND no > ?", number, after).Order("no")
			if f.Building != "" {
				q = q.Where("building IN ? AND no BETWEEN ? AND ?", building.spellings, building.first, building.last)
			}
			if f.Last != "" {
				q = q.Where("no <= ?", f.Last)
			}
			if f.Silent {
				q = q.Where("choice = ''")
			}
			return q
		})
	if err != nil {
		return nil, fmt.Errorf("read voters: %w", err)
	}

	voters, err := db.Convert(rows, func(row voterWithPerson) (ballot.Voter, error) { return row.voter(people) })
	if err != nil {
		return nil, err
	}
	return voters, r.markUncounted(ctx, number, voters)
}

// rollBuilding is how a roll writes a building, and the lowest and the highest number of its voters.
type rollBuilding struct {
	spellings   []string
	first, last string
}

// findBuilding returns the building that a user has typed. It is zero for an unknown one, so that no voter matches.
func (r *Reader) findBuilding(ctx context.Context, number, typed string) (found rollBuilding, _ error) {
	if typed == "" {
		return found, nil
	}

	var all []sumRow
	err := r.db.Read(ctx).Where("poll = ?", number).Order("first_no").Find(&all).Error
	for _, b := range all {
		if identity.IsSameBuilding(b.Building, typed) {
			found.spellings = append(found.spellings, b.Building)
			found.first, found.last = cmp.Or(found.first, b.FirstNo), max(found.last, b.LastNo)
		}
	}
	return found, db.Wrap(err, "read the buildings")
}

// MaskedVoters lists the voters as the public roll shows them, in the order of their numbers, after a number.
func (r *Reader) MaskedVoters(ctx context.Context, number, after string, limit int) ([]ballot.MaskedVoter, error) {
	var v ballot.MaskedVoter
	scan := func(rows *sql.Rows) (ballot.MaskedVoter, error) {
		err := rows.Scan(&v.No, &v.Pseudonym, &v.Masked, &v.Building, &v.Weight.Heads, &v.Weight.Area, &v.Signed)
		return v, err
	}
	return db.Gather(r.db.Read(ctx), "the masked roll", scan,
		`SELECT no, pseudonym, masked, building, heads, area, signed FROM poll_voters
		WHERE poll = ? AND no > ? ORDER BY no LIMIT ?`, number, after, limitOrDefault(limit))
}

// Voter finds a voter by number.
func (r *Reader) Voter(ctx context.Context, number, no string) (ballot.Voter, error) {
	row, err := loadVoterRow[voterWithPerson](selectVotersWithPersons(r.db.Read(ctx)), number, no)
	if err != nil {
		return ballot.Voter{}, err
	}
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return ballot.Voter{}, err
	}

	voter, err := row.voter(people)
	if err != nil || voter.Choice != "" {
		return voter, err
	}

	uncounted, err := r.loadUncounted(ctx, number, no, no)
	voter.Uncounted = uncounted[no]
	return voter, err
}

// loadVoterRow reads one voter's row, or returns errNoVoter.
func loadVoterRow[R voterRow | voterWithPerson](q *gorm.DB, number, no string) (R, error) {
	return db.One[R](q.Where("poll = ? AND no = ?", number, no), "the voter", errNoVoter(no))
}

// RollVersions lists the versions of a roll, newest first.
func (r *Reader) RollVersions(ctx context.Context, number string) ([]ballot.RollVersion, error) {
	return db.List(r.db.Read(ctx).Where("poll = ?", number).Order("version DESC"), "the versions of the roll",
		pollRollRow.version)
}

// RollLines lists the decrypted lines of a roll version (0: the newest) in order, starting behind the line
// whose code is after.
func (r *Reader) RollLines(
	ctx context.Context, number string, version int, after string, limit int,
) ([]ballot.Line, error) {
	if version == 0 {
		p, err := r.loadPollRow(ctx, number)
		if err != nil {
			return nil, err
		}
		version = p.Roll
	}

	q := func() *gorm.DB { return r.db.Read(ctx).Where("poll = ? AND version = ?", number, version) }
	var place int64
	if after != "" {
		if err := q().Model(&pollLineRow{}).Where("code = ?", after).Select("place").Scan(&place).Error; err != nil {
			return nil, fmt.Errorf("find the line of the roll: %w", err)
		}
	}

	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}
	rows := make([]pollLineRow, 0, limitOrDefault(limit))

	err = db.Each(
		r.db.Read(ctx),
		func(found *sql.Rows) error {
			rows = append(rows, pollLineRow{Poll: number, Version: version})
			return found.Scan(&rows[len(rows)-1].Code, &rows[len(rows)-1].Body)
		},
		"SELECT code, body FROM poll_lines WHERE poll = ? AND version = ? AND (place, code) > (?, ?) ORDER BY place, code LIMIT ?",
		[]any{number, version, place, after, limitOrDefault(limit)},
	)
	if err != nil {
		return nil, fmt.Errorf("read the roll: %w", err)
	}

	lines := make([]ballot.Line, len(rows))
	var opening errgroup.Group // decryption is most of the work, so it runs in parallel
	for first := 0; first < len(rows); first += rollBatch {
		opening.Go(func() (err error) {
			var room []byte
			for i := first; i < min(first+rollBatch, len(rows)) && err == nil; i++ {
				err = people.OpenInto(&lines[i], &room, rows[i].encryptionLabel(), rows[i].Body)
			}
			return err
		})
	}

	return lines, opening.Wait()
}

const voterColumns = `poll_voters.poll, poll_voters.no, poll_voters.pseudonym, poll_voters.masked, poll_voters.building, poll_voters.heads,
	poll_voters.area, poll_voters.choice, poll_voters.channel, poll_voters.n, poll_voters.leaf,
	poll_voters.proxy, poll_voters.signed`
