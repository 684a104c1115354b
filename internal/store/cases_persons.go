package store

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// casePersonRow records that a command's form contained an identity number. It is erased with the private
// fields of its case.
type casePersonRow struct {
	Person     string `gorm:"primaryKey"`
	N          int64  `gorm:"primaryKey;autoIncrement:false"`
	CaseNumber string
	Command    string
}

func (casePersonRow) TableName() string { return "case_persons" }

var _ claims.Persons = (*Reader)(nil)

// personDigest returns the keyed digest of an identity number within one procedure. The key is the installation's first
// secret, which survives rotation.
func (r *Reader) personDigest(tx *gorm.DB, kind procedure.Kind, number string) (string, error) {
	secret, err := r.safe.Secret(tx, "")
	if err != nil {
		return "", fmt.Errorf("the key of identity numbers: %w", err)
	}
	return hex.EncodeToString(secret.For("gongzhi case person 1").Digest(string(kind) + "\x00" + number)), nil
}

// indexPersons stores the digests of the identity numbers in c. It returns claims.CodeConcurrent if another form
// with one of these numbers was stored after c had been checked.
func (s *Store) indexPersons(tx *gorm.DB, c record.Command) error {
	for _, p := range c.Persons {
		person, err := s.personDigest(tx, p.Kind, p.Number)
		if err != nil {
			return err
		}
		created := db.Once(tx, "person", "n").Create(&casePersonRow{
			Person:     person,
			N:          p.Seen + 1,
			CaseNumber: c.Case,
			Command:    c.ID,
		})
		if err := db.RequireChange(created, "index the identity number", errConcurrent()); err != nil {
			return err
		}
	}
	return nil
}

// CasesOfPerson returns the open, completed or paid cases of a kind whose forms contain the identity number given as
// number. A filing that has not started yet counts as running. seen is the person's last index row, by which
// indexPersons detects a concurrent filing. It implements claims.Persons.
func (r *Reader) CasesOfPerson(
	ctx context.Context, kind procedure.Kind, number string,
) (cases []claims.PersonCase, seen int64, err error) {
	tx := r.db.Read(ctx)
	person, err := r.personDigest(tx, kind, number)
	if err != nil {
		return nil, 0, err
	}

	var rows []struct {
		N, At                               int64
		CaseNumber, Command, Outcome, State string
		GivenUp, HasFiling                  bool
	}

	err = tx.Raw(
		`SELECT p.n, p.case_number, p.command, commands.state AS outcome, COALESCE(cases.state, ?) AS state,
		COALESCE(filings.at, 0) AS at, filings.at IS NOT NULL AS has_filing, `+IsGivenUp+` AS given_up
		FROM case_persons AS p JOIN commands ON commands.id = p.command
		LEFT JOIN filings ON filings.case_number = p.case_number
		LEFT JOIN cases ON cases.number = p.case_number WHERE p.person = ? ORDER BY p.n`,
		string(procedure.Running), person,
	).Scan(&rows).Error
	if err != nil {
		return nil, 0, fmt.Errorf("read the cases of a person: %w", err)
	}

	for _, row := range rows {
		state := procedure.CaseState(row.State)
		seen = row.N
		isFiledAgain := state.Open() && !row.HasFiling
		if isFiledAgain || row.Outcome == string(record.CommandRefused) {
			continue
		}

		if !state.Open() && state != procedure.Completed {
			paid, err := r.hasPaid(ctx, row.CaseNumber)
			if err != nil && (!row.GivenUp || !damage.Is(err)) {
				return nil, 0, err
			}
			if !paid {
				continue
			}
		}

		i := slices.IndexFunc(cases, func(c claims.PersonCase) bool { return c.Number == row.CaseNumber })
		if i < 0 {
			form, err := r.CaseForm(ctx, row.CaseNumber)
			if row.GivenUp && damage.Is(err) {
				continue
			}
			if err != nil {
				return nil, 0, err
			}
			i = len(cases)
			cases = append(cases, claims.PersonCase{
				Number: row.CaseNumber,
				Filed:  db.Moment(row.At),
				State:  state,
				Forms:  []json.RawMessage{form},
			})
		}

		if row.Outcome == string(record.CommandPending) {
			form, err := r.readCommandForm(r.db.Read(ctx), row.Command)
			if err != nil {
				return nil, 0, err
			}
			if len(form) > 0 {
				cases[i].Forms = append(cases[i].Forms, form)
			}
		}
	}

	return cases, seen, nil
}

// hasPaid reports whether an answer in a case says that money has been paid.
func (r *Reader) hasPaid(ctx context.Context, number string) (bool, error) {
	q := r.db.Read(ctx).Table(projection.TasksTable).Select("case_number, body").Where("case_number = ?", number)
	tasks, err := projection.ListOfCases[record.Task](q, "the tasks of a person's case")
	return slices.ContainsFunc(tasks, record.Task.Paid), err
}

// readCommandForm returns the decrypted form fields that were sent with the command id. The result is empty for
// a filing command.
func (r *Reader) readCommandForm(tx *gorm.DB, id string) (json.RawMessage, error) {
	row, err := findCommand(tx, id)
	if err != nil {
		return nil, fmt.Errorf("read the command: %w", err)
	}
	c, err := r.decryptCommand(tx, row)
	return c.Fields, err
}
