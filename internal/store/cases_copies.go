package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// copyReadRow records that a copy (抄送, a case sent to somebody for information) was read after its case had closed.
// While a case is open, reading a copy is an event in its log. A closed case does not record that event.
type copyReadRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Copy       string `gorm:"primaryKey"`
	Command    string
	Reader     string // as the record shows an actor
	At         int64
}

const copyReadsTable = "copy_reads"

func (copyReadRow) TableName() string { return copyReadsTable }

// MarkCopyRead stores the command that marks a copy of a closed case as read (已阅), together with its effect. The same
// id with the same request returns what is stored and fresh=false. It returns CodeCaseOpen for an open case, whose
// workflow records the reading, and CodeCopyRead if the copy was read before.
func (s *Store) MarkCopyRead(ctx context.Context, c record.Command) (stored record.Command, fresh bool, err error) {
	if err := checkCommand(c); err != nil {
		return record.Command{}, false, err
	}
	err = s.db.Script(ctx, func(out *db.Script) error {
		tx := out.TX
		if stored, fresh, err = s.insertOrLoadCommand(tx, c); err != nil || !fresh {
			return err
		}
		if err := markRead(out, stored); err != nil {
			return err
		}

		chain := chainRow{CaseNumber: c.Case}
		if err := tx.Take(&chain).Error; err != nil {
			return fmt.Errorf("read the record: %w", err)
		}
		stored.State, stored.Seq = record.CommandDone, chain.Head

		err := tx.Model(&commandRow{ID: c.ID}).Select("state", "seq").
			Updates(commandRow{State: string(stored.State), Seq: stored.Seq}).Error
		if err != nil {
			return fmt.Errorf("settle the command: %w", err)
		}

		// This is no event of the log, but the pages that show the copy must refresh.
		return AppendToFeed(out, []procedure.Event{
			{Case: c.Case, Seq: chain.Head, Type: procedure.TaskRead, At: stored.At},
		})
	})
	return stored, fresh, err
}

// markRead stores that the copy c.Task of a closed case was read, and lowers its holder's unread count. It refuses an
// open case and a copy that was read before.
func markRead(out *db.Script, c record.Command) error {
	tx := out.TX
	kase, err := db.One[projection.CaseRow](tx.Where("number = ?", c.Case), "the case",
		db.NotFound(CodeCase, "未找到编号为 %.40s 的办件", c.Case))
	if err != nil {
		return err
	}
	if kase.Open {
		return db.Conflict(CodeCaseOpen, "办件 %s 尚未办结，阅读情况将由流程记入办理记录", c.Case)
	}

	copied, err := db.One[projection.CopyRow](tx.Where("case_number = ? AND id = ?", c.Case, c.Task), "the copy",
		db.NotFound(CodeCopy, "未找到该抄送"))
	if err != nil {
		return err
	}

	mark := copyReadRow{CaseNumber: c.Case, Copy: c.Task, Command: c.ID, Reader: c.Actor.Title(), At: db.Micros(c.At)}
	result := db.Once(tx, "case_number", "copy").Create(&mark)
	if result.Error != nil {
		return fmt.Errorf("mark the copy: %w", result.Error)
	}
	if !copied.Unread || result.RowsAffected == 0 {
		return db.Conflict(CodeCopyRead, "该抄送已阅")
	}
	if err := applyLaterReads(tx, db.Where("case_number = ?", c.Case)); err != nil {
		return err
	}

	holder := projection.CountKey{
		HolderUnit: copied.HolderUnit,
		HolderRole: copied.HolderRole,
		HolderUser: copied.HolderUser,
		Kind:       procedure.Kind(kase.Kind),
	}
	return projection.CountDeltas{holder: -1}.Write(out)
}

// applyLaterReads clears the unread flag of the copies that were read after their cases had closed. of selects
// rows of copy_reads.
func applyLaterReads(tx *gorm.DB, of db.Condition) error {
	result := tx.Exec(
		"UPDATE copies SET unread = FALSE WHERE (case_number, id) IN (SELECT case_number, copy FROM copy_reads WHERE "+
			of.SQL()+")",
		of.Args()...,
	)
	return db.ErrorOf(result, "mark copies as read")
}

// FillLaterReads sets ReadAt and ReadBy on the copies that were read after their case had closed.
func (r *Reader) FillLaterReads(ctx context.Context, copies []record.Copy) error {
	if len(copies) == 0 {
		return nil
	}

	numbers := db.Map(copies, func(c record.Copy) string { return c.Case })
	var rows []copyReadRow
	if err := r.db.Read(ctx).Where("case_number IN ?", numbers).Find(&rows).Error; err != nil {
		return fmt.Errorf("read who has read the copies: %w", err)
	}

	for _, row := range rows {
		for i := range copies {
			if c := &copies[i]; c.Case == row.CaseNumber && c.ID == row.Copy {
				c.ReadAt, c.ReadBy = new(db.Moment(row.At)), row.Reader
			}
		}
	}

	return nil
}
