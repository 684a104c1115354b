package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/payments"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file stores contracts. A contract's book is its append-only list of entries, which are hash-chained so that
// changes in the database are detected. The contract's own row holds a summary for lists.

type contractRow struct {
	ID      string `gorm:"primaryKey"`
	Unit    string
	Number  string
	Signed  string
	Summary string
	Head    string // the chain of the last entry
	// RowsUntil is the last day of its rows in the list of payments, or noLastDay.
	RowsUntil string
	RowsHead  string // the Head for which RowsUntil was computed
}

// noLastDay sorts after every day.
const noLastDay = "9999-12-31"

func (contractRow) TableName() string { return "contracts" }

// name is what an operator calls the contract.
func (r contractRow) name() string { return "合同 " + r.Number }

// sumUp sets what lists read of the row's book.
func (r *contractRow) sumUp(b *contracts.Book) (err error) {
	r.RowsUntil, r.RowsHead = noLastDay, r.Head
	if day, isKnown := b.LastDayOfRows(); isKnown {
		r.RowsUntil = day.String()
	}
	r.Summary, err = db.Encode(b.Summary(r.ID))
	return err
}

type entryRow struct {
	Contract string `gorm:"primaryKey"`
	Seq      int    `gorm:"primaryKey"`
	Body     string
	Chain    string
}

func (entryRow) TableName() string { return "contract_entries" }

// Contracts returns the summaries of all contracts, most recently signed first.
func (r *Reader) Contracts(ctx context.Context) ([]contracts.Summary, error) {
	return r.listSummaries(ctx, r.db.Read(ctx).Order("signed DESC, id"), "the contracts")
}

// UnfinishedContracts returns the contracts that are neither finished nor void: those of a case, or all if number is
// empty. The list of all names those that cannot be read as bad items. The first condition of each query repeats that
// of a partial index, so that the index is used.
func (r *Reader) UnfinishedContracts(ctx context.Context, number string) ([]contracts.Summary, error) {
	q := r.db.Read(ctx).Where(`summary LIKE ` + summaryUnfinished + ` AND summary NOT LIKE ` + summaryVoid).Order("id")
	if number != "" {
		q = q.Where("summary LIKE ?", summaryOfCase(number))
	}
	var rows, incomplete []contractRow
	if err := q.Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the unfinished contracts: %w", err)
	}

	// A summary that was cut short may not say that it is unfinished. It lacks its last member, as a former one does.
	if err := r.db.Read(ctx).Where(formerSummary).Order("id").Find(&incomplete).Error; err != nil {
		return nil, fmt.Errorf("read the incomplete summaries of contracts: %w", err)
	}
	rows = append(rows, incomplete...)
	slices.SortFunc(rows, func(a, b contractRow) int { return cmp.Compare(a.ID, b.ID) })
	rows = slices.CompactFunc(rows, func(a, b contractRow) bool { return a.ID == b.ID })

	list, err := each.Collect(ctx, rows, contractRow.name, func(row contractRow) ([]contracts.Summary, error) {
		summary, err := r.readSummary(ctx, row)
		isOfOtherCase := number != "" && summary.Case != number
		if err != nil || summary.Finished || summary.Void || isOfOtherCase {
			return nil, err
		}
		summary.Head = row.Head
		return []contracts.Summary{summary}, nil
	})
	if number != "" { // nothing says to which case an unreadable contract belongs
		return list, each.IgnoreBadItems(err)
	}
	return list, err
}

// ContractsWithPayments returns the contracts of the filter's units that may have rows from its first day on.
func (r *Reader) ContractsWithPayments(ctx context.Context, f payments.Filter) ([]contracts.Summary, error) {
	q := r.db.Read(ctx).Where(`(rows_until >= ? OR `+formerRowsUntil+`)`, f.From.String())
	if len(f.Units) > 0 {
		q = q.Where("unit IN ?", f.Units)
	}
	return r.listSummaries(ctx, q, "the contracts with payments")
}

// VoidContracts returns the void contracts of a buyer.
func (r *Reader) VoidContracts(ctx context.Context, unit string) ([]contracts.Summary, error) {
	q := r.db.Read(ctx).Where(`unit = ? AND summary LIKE `+summaryVoid, unit).Order("number")
	return r.listSummaries(ctx, q, "the void contracts")
}

func (r *Reader) listSummaries(ctx context.Context, q *gorm.DB, what string) ([]contracts.Summary, error) {
	return db.List(q, what, func(row contractRow) (contracts.Summary, error) {
		summary, err := r.readSummary(ctx, row)
		summary.Head = row.Head
		return summary, db.Wrap(err, row.name())
	})
}

// readSummary decodes a contract's summary, or derives it from the book if it is damaged.
func (r *Reader) readSummary(ctx context.Context, row contractRow) (contracts.Summary, error) {
	if summary, err := db.Decode[contracts.Summary](row.Summary); err == nil {
		return summary, nil
	}

	b, err := r.Contract(ctx, row.ID)
	if err != nil {
		return contracts.Summary{}, err
	}
	return b.Summary(row.ID), nil
}

// Contract returns a contract's book up to the first entry that was altered in the database. It fails if that
// is the first entry.
func (r *Reader) Contract(ctx context.Context, id string) (*contracts.Book, error) {
	row, err := db.One[contractRow](r.db.Read(ctx).Where("id = ?", id), "a contract", noContractError())
	if err != nil {
		return nil, err
	}
	b, err := loadBook(r.db.Read(ctx), row)
	if err == nil && len(b.Entries) == 0 {
		return nil, alteredContractError() // not even the terms are left
	}
	return b, err
}

func noContractError() error { return db.NotFound(contracts.CodeNone, "未找到该合同。") }

func alteredContractError() error {
	return db.Conflict(contracts.CodeBroken, "本合同的记录已在数据库中被改动，请联系系统管理员对照备份核对。")
}

// loadBook builds a contract's book from its entries. It stops where their hash chain breaks, and sets
// Book.Broken to that entry.
func loadBook(tx *gorm.DB, row contractRow) (*contracts.Book, error) {
	var rows []entryRow
	if err := tx.Where("contract = ?", row.ID).Order("seq").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read a contract: %w", err)
	}

	head, whole := "", 0
	for whole < len(rows) && rows[whole].Seq == whole+1 && rows[whole].Chain == chainHash(head, rows[whole].Body) {
		head = rows[whole].Chain
		whole++
	}

	entries, err := db.Convert(rows[:whole], func(r entryRow) (contracts.Entry, error) {
		return db.Decode[contracts.Entry](r.Body)
	})
	if err != nil {
		return nil, err
	}

	b, err := contracts.Fold(entries)
	if err != nil {
		return nil, err
	}
	b.Head = head
	if head != row.Head {
		b.Broken = whole + 1
	}

	return b, nil
}

// chainHash returns the hash of an entry's body, chained to before, which is the hash of the previous entry.
func chainHash(before, body string) string {
	return db.Hash([]byte(before + "\n" + body))
}

// WriteContract validates e, appends it to contract id (e.Agreed creates it) and returns the book; a repeated entry
// changes nothing. It refuses an altered book, a number or voucher that the buyer has used, and what store.LockClaims
// refuses of the claims in ctx.
func (w *Writer) WriteContract(
	ctx context.Context, id string, e contracts.Entry, l contracts.Limits, today calendar.Date,
) (book *contracts.Book, err error) {
	err = w.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := db.CheckText(e.NewNumber()); err != nil {
			return err
		}
		if e.Agreed != nil {
			begun := contractRow{ID: id, Unit: e.Agreed.Unit, Number: e.Agreed.Number}
			if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&begun).Error; err != nil {
				return fmt.Errorf("begin a contract: %w", err)
			}
		}

		others, err := lockOthers(tx, id, e)
		if err != nil {
			return err
		}
		missing := noContractError()
		if e.Agreed != nil {
			missing = db.Conflict(contracts.CodeNumber, "编号为 %.60s 的合同已登记。", e.Agreed.Number)
		}

		row, err := db.One[contractRow](db.ForUpdate(tx).Where("id = ?", id), "a contract", missing)
		if err != nil {
			return err
		}
		before, err := loadBook(tx, row)
		if err != nil {
			return err
		}
		if before.Broken > 0 {
			return alteredContractError()
		}

		var duplicate error // reported only for an entry that is valid and new
		for _, o := range others {
			other, err := loadBook(tx, o)
			if err != nil {
				return err
			}
			doubts, err := other.CheckUnique(e)
			duplicate = cmp.Or(duplicate, err)
			e.Warnings = slices.Concat(e.Warnings, doubts)
		}

		var added bool
		if book, added, err = before.Add(e, l, today); err != nil || !added {
			return err
		}
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}
		if duplicate != nil {
			return duplicate
		}

		if err := store.EnqueueInTx(tx, reportToCashier(id, before, book)...); err != nil {
			return err
		}
		return saveLastEntry(tx, row, book, before.Head)
	})
	if err != nil {
		return nil, err
	}
	return book, nil
}

// lockOthers returns the buyer's contracts other than id, or nil unless e.HasUniqueNumber. It locks all of the buyer's
// contracts in id order, so that two requests cannot write one voucher into two books.
func lockOthers(tx *gorm.DB, id string, e contracts.Entry) ([]contractRow, error) {
	if !e.HasUniqueNumber() {
		return nil, nil
	}
	var rows []contractRow
	err := db.ForUpdate(tx).Where("unit IN (SELECT unit FROM contracts WHERE id = ?)", id).Order("id").Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("lock the contracts of a buyer: %w", err)
	}
	return slices.DeleteFunc(rows, func(r contractRow) bool { return r.ID == id }), nil
}

// saveLastEntry stores b's last entry, chained to the previous hash head, and updates row. A void contract's
// number becomes free.
func saveLastEntry(tx *gorm.DB, row contractRow, b *contracts.Book, head string) error {
	last := b.Entries[len(b.Entries)-1]
	body, err := db.Encode(last)
	if err != nil {
		return err
	}

	row.Number, row.Signed = b.Number, b.Signed.String()
	if b.Void {
		row.Number = "void " + row.ID // the number may be used again
	}
	row.Head = chainHash(head, body)
	if err := row.sumUp(b); err != nil {
		return err
	}

	if err := tx.Create(&entryRow{Contract: row.ID, Seq: last.Seq, Body: body, Chain: row.Head}).Error; err != nil {
		return fmt.Errorf("write into a contract: %w", err)
	}

	if last.BankReturn != nil {
		if err := store.KeepUpload(tx, last.BankReturn.Slip); err != nil {
			return err
		}
	}

	if payment := b.WarnedPayment(row.ID, last); payment != nil {
		if err := store.SaveWarnedPayment(tx, *payment); err != nil {
			return err
		}
		if err := store.EnqueueInTx(tx, reportEntry(*payment, last)...); err != nil {
			return err
		}
	}

	if err := store.EnqueueInTx(tx, reportApproval(row.ID, b, last)...); err != nil {
		return err
	}
	return db.ErrorOf(tx.Save(&row), "sum a contract up")
}

// SaveWarnedPayments implements contracts.Store.
func (w *Writer) SaveWarnedPayments(ctx context.Context, list []record.WarnedPayment) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		for _, p := range list {
			if err := store.SaveWarnedPayment(tx, p); err != nil {
				return err
			}
		}
		return nil
	})
}

// reportToCashier returns the message that the last entry of b has stopped what could be paid before it, or that its
// review lets such a payment go on. There is none for an entry that has paid all that was owed.
func reportToCashier(id string, before, b *contracts.Book) []notify.Message {
	if len(before.Entries) == 0 {
		return nil
	}

	e := b.Entries[len(b.Entries)-1]
	remark := "合同台账已登记" + b.EntryTitle(e)
	switch isPaid := e.Payment != nil && b.Balances[contracts.Owed] == 0; {
	case before.CanPay() && !b.CanPay() && !isPaid:
		remark += "，请停止支付，应付款项以合同页面为准"
	case !before.CanPay() && b.CanPay() && e.Review != nil && b.ConcernsAlreadyPaid(e.Review.Seq):
		remark += "，本合同恢复支付"
	default:
		return nil
	}
	return []notify.Message{{
		Source:   fmt.Sprintf("contract.%s.%d.payable", id, e.Seq),
		Kind:     notify.Update,
		To:       procedure.Holder{Unit: b.Unit, Role: procedure.StreetCashier},
		At:       e.At,
		Contract: id,
		Title:    b.Title,
		Subject:  "本单位支付",
		Remark:   remark,
		Except:   []string{e.By.User},
	}}
}

// reportApproval returns the message that tells the buyer's office that e has approved what a payment in its case has
// waited for. There is none for another entry. A rejection leaves a duty, which has its own message.
func reportApproval(id string, b *contracts.Book, e contracts.Entry) []notify.Message {
	if e.Review == nil || !e.Review.Approved || b.Case == "" || !b.IsAgreement(e.Review.Seq) {
		return nil
	}

	what := "合同"
	if e.Review.Seq != contracts.Registration {
		what = "合同台账中的" + b.Entries[e.Review.Seq-1].What()
	}
	return []notify.Message{{
		Source:  fmt.Sprintf("contract.%s.%d.approved", id, e.Seq),
		Kind:    notify.Update,
		To:      procedure.Holder{Unit: b.Unit, Role: procedure.StreetOffice},
		At:      e.At,
		Case:    b.Case,
		Title:   b.Title,
		Subject: "本单位办理",
		Remark:  what + "已经" + e.By.Name + "复核同意",
		Except:  []string{e.By.User},
	}}
}

// reportEntry returns the messages about a listed entry. There are none if it awaits a review, because the request for
// that tells the head.
func reportEntry(listed record.WarnedPayment, e contracts.Entry) []notify.Message {
	if e.Pending {
		return nil
	}

	remark := "疑点见合同台账"
	if e.Undo != nil {
		remark = listed.Reason
	}

	messages := notify.ReportPayment(listed, "", remark, e.Told)
	if !e.MovesMoney() {
		for i := range messages {
			messages[i].Kind = notify.Irregular
		}
	}
	return messages
}
