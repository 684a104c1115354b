package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// This file stores suppliers' accounts and their encrypted offers.

type supplierRow struct {
	ID       string `gorm:"primaryKey"`
	Code     string
	Name     string
	Contact  string // encrypted, as Phone and Mail are
	Phone    string
	Password string
	Mail     string
	At       int64
	Notice   int
}

func (supplierRow) TableName() string { return "suppliers" }

// suppliersRoll names the key that encrypts the suppliers' contact details. Package rolls has one key for each list
// of people (a roll), and treats all suppliers as one such list.
const suppliersRoll = "suppliers"

// contactColumns returns pointers to r's contact, phone and mail fields, keyed by the label that each one's
// encryption is bound to.
func (r *supplierRow) contactColumns() map[string]*string {
	return map[string]*string{"contact " + r.ID: &r.Contact, "phone " + r.ID: &r.Phone, "mail " + r.ID: &r.Mail}
}

func (r supplierRow) decrypt(safe *rolls.Safe) (bidding.Supplier, error) {
	people, err := safe.StandaloneRoll(suppliersRoll)
	if err != nil {
		return bidding.Supplier{}, err
	}

	for whose, column := range r.contactColumns() {
		if *column, err = people.OpenText(whose, *column); err != nil {
			return bidding.Supplier{}, err
		}
	}

	return bidding.Supplier{
		ID:      r.ID,
		Code:    r.Code,
		Name:    r.Name,
		Contact: r.Contact,
		Phone:   r.Phone,
		Mail:    r.Mail,
		At:      db.Moment(r.At),
		Notice:  r.Notice,
	}, nil
}

func (r *supplierRow) encryptContacts(safe *rolls.Safe) error {
	people, err := safe.StandaloneRoll(suppliersRoll)
	if err != nil {
		return err
	}
	for whose, column := range r.contactColumns() {
		*column = people.SealText(whose, *column)
	}
	return nil
}

// encryptOldSuppliers encrypts all suppliers' contact details, which must still be plaintext. It acts only if roll
// is suppliersRoll.
func (w *Writer) encryptOldSuppliers(tx *gorm.DB, roll string) error {
	if roll != suppliersRoll {
		return nil
	}
	var rows []supplierRow
	if err := tx.Find(&rows).Error; err != nil {
		return fmt.Errorf("read the suppliers: %w", err)
	}
	for i := range rows {
		if err := rows[i].encryptContacts(w.safe); err != nil {
			return err
		}
	}
	return db.ErrorOf(db.Replace(tx, "id").CreateInBatches(&rows, 500), "seal the suppliers")
}

// roundRow is the lock of a round.
type roundRow struct {
	Name string `gorm:"primaryKey"`
}

func (roundRow) TableName() string { return "offer_rounds" }

type offerRow struct {
	Bidder string `gorm:"primaryKey"`
	Round  string
	At     int64
	Body   []byte
	Files  []byte
	Size   int64
}

func (offerRow) TableName() string { return "offers" }

func (r offerRow) toSealed() (bidding.Sealed, error) {
	return bidding.Sealed{Bidder: r.Bidder, At: db.Moment(r.At), Body: r.Body}, nil
}

// findSupplier returns the decrypted supplier that matches the SQL condition where, and its password hash,
// or a not-found error.
func (r *Reader) findSupplier(
	ctx context.Context, where, value string,
) (who bidding.Supplier, password string, err error) {
	row, err := db.One[supplierRow](r.db.Read(ctx).Where(where, value), "a supplier",
		db.NotFound(bidding.CodeSupplier, "未找到该供应商。"))
	if err != nil {
		return who, "", err
	}
	who, err = row.decrypt(r.safe)
	return who, row.Password, err
}

// Supplier returns the supplier with a credit code, and its password hash.
func (r *Reader) Supplier(ctx context.Context, code string) (bidding.Supplier, string, error) {
	return r.findSupplier(ctx, "code = ?", code)
}

// SupplierByID returns the supplier with an id, and its password hash.
func (r *Reader) SupplierByID(ctx context.Context, id string) (bidding.Supplier, string, error) {
	return r.findSupplier(ctx, "id = ?", id)
}

// SealedOffers returns the encrypted offers of the bidders, given by pseudonym.
func (r *Reader) SealedOffers(ctx context.Context, bidders []string) ([]bidding.Sealed, error) {
	var all []offerRow
	for piece := range db.Pieces(bidders) {
		var rows []offerRow
		if err := r.db.Read(ctx).Where("bidder IN ?", piece).Find(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the offers: %w", err)
		}
		all = append(all, rows...)
	}
	return db.Convert(all, offerRow.toSealed)
}

// AddSupplier stores a new supplier with its contact details encrypted. It refuses a credit code that has an account.
func (w *Writer) AddSupplier(ctx context.Context, s bidding.Supplier, passwordHash string) error {
	if err := db.CheckText(s.Code, s.Name, s.Contact, s.Phone, s.Mail); err != nil {
		return err
	}

	row := supplierRow{
		ID:       s.ID,
		Code:     s.Code,
		Name:     s.Name,
		Contact:  s.Contact,
		Phone:    s.Phone,
		Password: passwordHash,
		Mail:     s.Mail,
		At:       db.Micros(s.At),
		Notice:   s.Notice,
	}
	if err := row.encryptContacts(w.safe); err != nil {
		return err
	}

	added := db.Once(w.db.Write(ctx), "code").Create(&row)
	return db.RequireChange(
		added,
		"register a supplier",
		db.Conflict(bidding.CodeRegistered,
			"该统一社会信用代码已注册，请直接登录；如非贵单位注册，请联系采购单位。"),
	)
}

// withRoundLock runs f in a transaction that locks a round of offers. now is the database's time, converted by clock
// and read once the lock is held, so a request that waited past the deadline is late.
func (w *Writer) withRoundLock(
	ctx context.Context, round string, clock func(time.Time) time.Time, f func(tx *gorm.DB, now time.Time) error,
) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		row := roundRow{Name: round}
		if err := db.Once(tx, "name").Create(&row).Error; err != nil {
			return fmt.Errorf("begin a round of offers: %w", err)
		}
		if err := db.ForUpdate(tx).Where("name = ?", round).Take(&row).Error; err != nil {
			return fmt.Errorf("lock a round of offers: %w", err)
		}
		now, err := w.db.Clock(tx, clock)
		if err != nil {
			return err
		}
		return f(tx, now)
	})
}

func lateError() error {
	return db.Conflict(bidding.CodeLate,
		"已过截止时间，不得再递交、修改或撤回；截止前递交的仍然有效（政府采购货物和服务招标投标管理办法第三十三条、第三十四条）。")
}

// PutOffer stores the encrypted offer that seal returns for the time of receipt, and moves the bidder's earlier offer
// to the former offers. It refuses from the deadline on, beyond the quota, and if the earlier offer conflicts with
// h.Once or h.Replaces.
func (w *Writer) PutOffer(
	ctx context.Context, h bidding.Handover, clock func(time.Time) time.Time, seal func(at time.Time) ([]byte, error),
) (kept bidding.Sealed, err error) {
	err = w.withRoundLock(ctx, h.Round, clock, func(tx *gorm.DB, now time.Time) error {
		if !now.Before(h.Until) {
			return lateError()
		}

		used, err := readUsage(tx, h.Round, h.Bidder)
		if err != nil {
			return err
		}
		if err := used.Admit(h.Size); err != nil {
			return err
		}
		if _, err := retireOffer(tx, h, now, true); err != nil {
			return err
		}

		body, err := seal(now)
		if err != nil {
			return err
		}
		row := offerRow{Bidder: h.Bidder, Round: h.Round, At: db.Micros(now), Body: body, Files: h.Files, Size: h.Size}
		if err := db.Replace(tx, "bidder").Create(&row).Error; err != nil {
			return fmt.Errorf("keep an offer: %w", err)
		}

		kept, err = row.toSealed()
		return err
	})
	return kept, err
}

// DropOffer withdraws a bidder's offer by moving it to the withdrawn offers. It refuses from the deadline on, or if
// there is no offer.
func (w *Writer) DropOffer(ctx context.Context, h bidding.Handover, clock func(time.Time) time.Time) error {
	return w.withRoundLock(ctx, h.Round, clock, func(tx *gorm.DB, now time.Time) error {
		if !now.Before(h.Until) {
			return lateError()
		}
		was, err := retireOffer(tx, h, now, false)
		if err == nil && !was {
			err = db.NotFound(bidding.CodeNone, "您尚未递交响应文件，或文件已撤回。")
		}
		return err
	})
}

// EndRound returns a round's encrypted offers in order of arrival, after waiting for writes in progress. It changes no
// offer, and refuses before the deadline until.
func (w *Writer) EndRound(
	ctx context.Context, round string, until time.Time, clock func(time.Time) time.Time,
) (offers []bidding.Sealed, err error) {
	err = w.withRoundLock(ctx, round, clock, func(tx *gorm.DB, now time.Time) error {
		if now.Before(until) {
			return db.Conflict(bidding.CodeSealed,
				"响应文件至截止时间方可开启，此前任何人不得查看（招标投标法第二十二条、第三十六条）。")
		}
		offers, err = db.List(tx.Where("round = ?", round).Order("at, bidder"), "the offers", offerRow.toSealed)
		return err
	})
	return offers, err
}
