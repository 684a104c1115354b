package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

type letterRow struct {
	Poll     string `gorm:"primaryKey"`
	N        int    `gorm:"primaryKey;autoIncrement:false"`
	ByUser   string
	ByName   string
	At       int64
	Building string
	Silent   bool
	FirstNo  string
	LastNo   string
	Letters  int64
}

func (letterRow) TableName() string { return "poll_letters" }

func (r letterRow) toLetterRun() (ballot.LetterRun, error) {
	return ballot.LetterRun{
		N:        r.N,
		By:       r.ByUser,
		Name:     r.ByName,
		At:       db.Moment(r.At),
		Building: r.Building,
		Silent:   r.Silent,
		First:    r.FirstNo,
		Last:     r.LastNo,
		Letters:  r.Letters,
	}, nil
}

// AddLetters logs that one page of letters with voting codes was exported; after is the voter number before the page. A
// page that continues the latest export run, with the same user and filter, extends that run. It refuses before the
// roll is frozen and after voting.
func (w *Writer) AddLetters(ctx context.Context, number, after string, l ballot.LetterRun) error {
	if err := db.CheckText(l.By, l.Name, l.Building, l.First, l.Last, after); err != nil {
		return err
	}
	if l.By == "" || l.First == "" || l.Last == "" || l.Letters < 1 {
		return db.Invalid(ballot.CodeVoter, "登记表决通知信时须填写打印人和票号")
	}

	row := letterRow{
		Poll:     number,
		N:        1,
		ByUser:   l.By,
		ByName:   l.Name,
		At:       db.Micros(db.Clean(l.At)),
		Building: l.Building,
		Silent:   l.Silent,
		FirstNo:  l.First,
		LastNo:   l.Last,
		Letters:  l.Letters,
	}

	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if !p.Frozen || (p.State != string(ballot.Preparing) && p.State != string(ballot.Open)) {
			return procedure.Errorf(procedure.Conflict, ballot.CodeRoll, "表决通知信仅可在清册确定后、表决结束前打印")
		}
		last, found, err := db.Optional[letterRow](tx.Where("poll = ?", number).Order("n DESC"), "the runs of letters")
		switch {
		case err != nil:
			return err
		case !found:
		case after != "" && last.LastNo == after && last.ByUser == row.ByUser && last.Building == row.Building &&
			last.Silent == row.Silent:
			row.N = last.N
			row.FirstNo = last.FirstNo
			row.Letters = last.Letters + row.Letters
		default:
			row.N = last.N + 1
		}
		return db.ErrorOf(db.Replace(tx, "poll", "n").Create(&row), "keep the run of letters")
	})
}

// LetterRuns lists the logged exports of a poll's letters with voting codes, newest first.
func (r *Reader) LetterRuns(ctx context.Context, number string, limit int) ([]ballot.LetterRun, error) {
	return db.List(r.db.Read(ctx).Where("poll = ?", number).Order("n DESC").Limit(limitOrDefault(limit)),
		"the runs of letters", letterRow.toLetterRun)
}

// CountUnprinted returns how many voters have neither voted nor been included in an export of letters. Exports
// before since do not count.
func (r *Reader) CountUnprinted(ctx context.Context, number string, since time.Time) (n int64, _ error) {
	result := r.db.Read(ctx).
		Raw(`SELECT count(*) FROM poll_voters AS v WHERE v.poll = ? AND v.choice = '' AND NOT EXISTS (
		SELECT 1 FROM poll_letters AS l WHERE l.poll = v.poll AND l.at >= ?
		AND v.no BETWEEN l.first_no AND l.last_no AND l.building IN ('', v.building))`,
			number, db.Micros(since)).Scan(&n)
	return n, db.ErrorOf(result, "count the voters without a letter")
}

// Papers returns the attachments of each version of a voter's ballot and who handled it, by version number.
func (r *Reader) Papers(ctx context.Context, number, voter string) (map[int]ballot.Papers, error) {
	var rows []leafRow
	err := r.db.Read(ctx).Where("poll = ? AND voter = ? AND kind = ?", number, voter, leafBallot).Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the papers of a voter's ballots: %w", err)
	}

	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}

	all := make(map[int]ballot.Papers, len(rows))
	for _, row := range rows {
		if all[row.N], err = row.decodeEvidence(people); err != nil {
			return nil, err
		}
	}

	return all, nil
}

// decodeEvidence returns a ballot's attachments, its proxy and the people who entered it.
func (r leafRow) decodeEvidence(people rolls.Roll) (p ballot.Papers, err error) {
	p.Notice = r.Notice
	if p.Proxy, err = people.DecryptAgent(r.Proxy); err != nil {
		return p, err
	}
	if p.Files, err = db.Decode[[]string](r.Files); err != nil {
		return p, err
	}

	if r.SignedList != "" {
		p.Files = append(p.Files, r.SignedList)
	}
	if err := decodeOptional(r.ByActor, &p.By); err != nil {
		return p, err
	}

	err = decodeOptional(r.SecondActor, &p.Second)
	return p, err
}
