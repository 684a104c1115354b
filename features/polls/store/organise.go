package store

import (
	"context"
	"strings"

	"gorm.io/gorm"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	core "gongzhi/store"
	"gongzhi/store/db"
)

// ChooseDays stores the voting days that the notice will name, and audits the change. It refuses other days once the poll is announced.
func (w *Writer) ChooseDays(ctx context.Context, number string, days procedure.VotingDays) error {
	text, err := db.Encode(days)
	if err != nil {
		return err
	}
	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		switch {
		case p.Days == text:
			return nil
		case p.State != string(ballot.Preparing) || p.Opens != db.Never:
			return db.Conflict(ballot.CodeTerms, "表决 %s 的投票时间已经定下，不能更改", number)
		}
		p.Days = text
		return p.writeAuditEntry(tx, "选定表决日期", record.AuditChange{Name: "表决日期", After: days.First.String() + " 至 " + days.Last.String()})
	})
}

// NameCanvassers replaces the people who may take ballots at the door, and audits the change. It refuses once the poll is over.
func (w *Writer) NameCanvassers(ctx context.Context, number string, people []ballot.Canvasser) error {
	text, err := db.Encode(people)
	if err != nil {
		return err
	}
	return w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if p.Canvassers == text {
			return nil
		}
		if p.State != string(ballot.Preparing) && !p.acceptsPaperBallots() {
			return db.Conflict(ballot.CodeOver, "表决 %s 已经结束", number)
		}
		before, err := p.poll()
		if err != nil {
			return err
		}
		p.Canvassers = text
		return p.writeAuditEntry(tx, "指定入户人员", record.AuditChange{Name: "入户人员", Before: canvasserNames(before.Canvassers), After: canvasserNames(people)})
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
	entry := record.AuditEntry{Kind: record.AuditOperation, What: what, Thing: r.Number, Name: terms.Title, Changes: []record.AuditChange{change}}
	return core.Audit(tx, entry)
}
