package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// VerifyCase checks a case's hash chain, its stored head and the form's hash. It refuses with CodeCase if the
// case has no chain.
func (r *Reader) VerifyCase(ctx context.Context, number string) (record.Verification, error) {
	v := record.Verification{Case: number, Broken: []record.Break{}}
	err := r.db.Read(ctx).Transaction(func(tx *gorm.DB) error { // one snapshot: the log may grow meanwhile
		chain, err := db.One[chainRow](tx.Where("case_number = ?", number), "the chain",
			db.NotFound(CodeCase, "未找到编号为 %.40s 的办件", number))
		if err != nil {
			return err
		}

		list, err := db.List(tx.Where("case_number = ? AND seq <= ?", number, chain.Head).Order("seq"), "the record",
			eventRow.uncheckedEvent)
		if err != nil {
			return err
		}

		former, err := r.loadLegacyVerifier(tx, number)
		if err != nil {
			return err
		}
		w := chainVerifier{former: former}
		for _, e := range list {
			w.checkNext(e)
		}

		v.Events, v.Head = int64(len(list)), w.last.Hash
		v.Broken = append(v.Broken, w.finish(chain)...)
		return verifyForm(tx, &v, former)
	})
	return v, err
}

// chainVerifier checks the events of a hash chain in order, and collects the breaks.
type chainVerifier struct {
	last   chainRow
	found  []record.Break
	former legacyVerifier
}

func (w *chainVerifier) addBreak(seq int64, why string) {
	w.found = append(w.found, record.Break{Seq: seq, Why: why})
}

// checkNext adds a break for each way in which e does not continue the chain: its number, its previous
// hash, its own hash.
func (w *chainVerifier) checkNext(e procedure.Event) {
	if e.Seq != w.last.Head+1 {
		w.addBreak(e.Seq, "序号不连续，中间有记录缺失")
	}
	if e.Prev != w.last.Hash {
		w.addBreak(e.Seq, "与上一项记录的摘要不符")
	}
	if e.Sum() != e.Hash && !w.former.acceptsLegacyEvent(e) {
		w.addBreak(e.Seq, "内容与摘要不符，记录被改动过")
	}
	w.last.Head, w.last.Hash = e.Seq, e.Hash
}

// finish compares the last event with the stored head, and returns all breaks.
func (w *chainVerifier) finish(chain chainRow) []record.Break {
	if w.last.Head != chain.Head || w.last.Hash != chain.Hash {
		w.addBreak(0, "末项与登记的链头不符，记录被截去、增补或替换")
	}
	return w.found
}

// verifyForm adds a break to v if the filed form does not match its hash.
func verifyForm(tx *gorm.DB, v *record.Verification, former legacyVerifier) error {
	filing, found, err := findFiling(tx, v.Case)
	if !found {
		return err
	}
	if db.Hash([]byte(filing.Form)) != filing.FormHash && !former.acceptsLegacyForm(filing) {
		v.Broken = append(v.Broken, record.Break{Why: "申报表与其摘要不符，申报内容被改动过"})
	}
	return nil
}

// RecordedCases returns the numbers of all cases that have events or a projection.
func (r *Reader) RecordedCases(ctx context.Context) (numbers []string, err error) {
	err = r.db.Read(ctx).Raw("SELECT case_number FROM events UNION SELECT number FROM cases ORDER BY 1").
		Scan(&numbers).Error
	return numbers, err
}

// CaseFiles returns the case number, name and hash of the attached files of all cases.
func (r *Reader) CaseFiles(ctx context.Context) (files []record.Attachment, _ error) {
	var rows []attachmentRow
	err := r.db.Read(ctx).
		Select("case_number", "name", "sha256").
		Where("case_number <> ''").
		Order("case_number, id").
		Find(&rows).Error
	for _, row := range rows {
		files = append(files, record.Attachment{Case: row.CaseNumber, Name: row.Name, SHA256: row.SHA256})
	}
	return files, err
}
