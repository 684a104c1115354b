package documentstore

import (
	"context"
	"errors"

	"gorm.io/gorm"

	"gongzhi/internal/document"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type documentNumberRow struct {
	CaseNumber, Kind, Document, Number string
}

func (documentNumberRow) TableName() string { return "document_numbers" }

// documentCounter, followed by a series' mark, is the prefix under which the table counters numbers that series.
const documentCounter = "document:"

// errAlreadyAllocated rolls the counter back when the document had its number already.
var errAlreadyAllocated = errors.New("the number was given before")

// NumberDocument returns a document's number (发文字号). At the first call for it, it takes the next
// number of the series.
func (s *Store) NumberDocument(ctx context.Context, id document.Identity, series document.Series) (string, error) {
	number, err := s.DocumentNumber(ctx, id)
	if err != nil || number != "" {
		return number, err
	}

	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		n, err := store.NextCounterValue(tx, series.District, documentCounter+series.Mark, series.Year)
		if err != nil {
			return err
		}
		number = series.Format(n)
		made := db.Once(tx).Create(&documentNumberRow{
			CaseNumber: id.Case,
			Kind:       id.Kind,
			Document:   id.ID,
			Number:     number,
		})
		return db.RequireChange(made, "number a document of "+id.Case, errAlreadyAllocated)
	})
	if errors.Is(err, errAlreadyAllocated) { // another request was faster, and the counter is rolled back
		return s.DocumentNumber(ctx, id)
	}

	return number, err
}

// DocumentNumber returns the number that a document has taken, or "".
func (s *Store) DocumentNumber(ctx context.Context, id document.Identity) (number string, err error) {
	result := s.db.Read(ctx).
		Raw("SELECT number FROM document_numbers WHERE case_number = ? AND kind = ? AND document = ?",
			id.Case, id.Kind, id.ID).Scan(&number)
	return number, db.ErrorOf(result, "read the number of a document of "+id.Case)
}
