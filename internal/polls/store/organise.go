package store

import (
	"context"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// ChooseDays stores the voting days that the notice will name, and audits the change. It refuses other days once the
// poll is announced.
func (w *Writer) ChooseDays(ctx context.Context, number string, days voting.VotingDays) error {
	text, err := db.Encode(days)
	if err != nil {
		return err
	}
	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		switch {
		case p.Days == text:
			return nil
		case p.State != string(ballot.Preparing) || p.Opens != db.Never:
			return db.Conflict(ballot.CodeTerms, "表决 %s 的投票时间已确定，不得更改", number)
		}
		p.Days = text
		return p.writeAuditEntry(tx, "选定表决日期", record.AuditChange{
			Name:  "表决日期",
			After: days.First.String() + " 至 " + days.Last.String(),
		})
	})
}

// NameCanvassers replaces the people who may take ballots at the door, and audits the change. It refuses once
// the poll is over.
func (w *Writer) NameCanvassers(ctx context.Context, number string, people []ballot.Canvasser) error {
	return w.namePeople(ctx, number, "入户人员", func(p *pollRow) *string { return &p.Canvassers }, people)
}

// NameEnterers is NameCanvassers for the people who may enter paper ballots.
func (w *Writer) NameEnterers(ctx context.Context, number string, people []ballot.Canvasser) error {
	return w.namePeople(ctx, number, "录票人员", func(p *pollRow) *string { return &p.Enterers }, people)
}

// namePeople replaces the list of people in a column of a poll. title names the list in the audit log.
func (w *Writer) namePeople(
	ctx context.Context, number, title string, column func(*pollRow) *string, people []ballot.Canvasser,
) error {
	text, err := db.Encode(people)
	if err != nil {
		return err
	}
	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if err := core.LockDeclaredClaims(tx); err != nil || *column(p) == text {
			return err
		}
		if p.State != string(ballot.Preparing) && !p.acceptsPaperBallots() {
			return db.Conflict(ballot.CodeOver, "表决 %s 已结束", number)
		}
		var before []ballot.Canvasser
		if err := decodeOptional(*column(p), &before); err != nil {
			return err
		}
		*column(p) = text
		change := record.AuditChange{Name: title, Before: canvasserNames(before), After: canvasserNames(people)}
		return p.writeAuditEntry(tx, "指定"+title, change)
	})
}

func canvasserNames(people []ballot.Canvasser) string {
	return strings.Join(db.Map(people, func(c ballot.Canvasser) string { return c.Name + "（" + c.User + "）" }), "、")
}

func (r pollRow) writeAuditEntry(tx *gorm.DB, what string, change record.AuditChange) error {
	terms, err := r.terms()
	if err != nil {
		return err
	}
	entry := record.AuditEntry{
		Kind:    record.AuditCase,
		What:    what,
		Thing:   r.Number,
		Name:    terms.Title,
		Changes: []record.AuditChange{change},
	}
	return core.Audit(tx, entry)
}
