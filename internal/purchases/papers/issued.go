package papers

import (
	"context"

	"gongzhi/internal/document"
	"gongzhi/internal/purchases"
)

// This file selects the documents of a purchase that suppliers may download. Some are public, such as the procurement
// documents. Others are addressed to one supplier, such as the letter to the winner.

// Issued is a document that the buyer has published or sent to a supplier.
type Issued struct {
	Kind document.Kind
	document.Document[any]
	// Public is true if anybody may read it. Otherwise only the supplier whose credit code (its national identifier)
	// is To may. If Reply is true, it answers a formal challenge (质疑), and only the supplier who sent that may read
	// it.
	Public bool
	To     string
	Reply  bool
}

// Issued returns the case's documents of the given kinds that suppliers may read, without drafts, the
// newest of each kind last.
func (s Source) Issued(ctx context.Context, c document.Case, kinds []document.Kind) (all []Issued, err error) {
	f, err := s.loadCaseFile(ctx, c)
	if err != nil {
		return nil, err
	}

	add := func(key string, act purchases.Act, d document.Document[any], to Issued) {
		for _, k := range kinds {
			if k.Key == key && !act.Draft {
				to.Kind, to.Document = k, d
				all = append(all, to)
			}
		}
	}

	for _, p := range f.solicitations() {
		add(solicitationKey, p.Act, p.toUntypedDocument(), Issued{Public: true})
	}
	for n, p := range f.awardLetters() { // a draft, which a list may lack, comes last
		add(awardLetterKey, p.Act, p.toUntypedDocument(), Issued{To: f.Awards[n].Winner.Code})
	}

	for _, p := range f.replies() {
		add(replyKey, p.Act, p.toUntypedDocument(), Issued{Reply: true})
	}
	if len(f.Contracts) == 0 || c.Kind != purchaseKind {
		return all, nil
	}

	books, err := s.loadBooks(ctx, c.Number)
	for n, p := range f.contracts(books) {
		add(contractKey, p.Act, p.toUntypedDocument(), Issued{
			Public: f.Contracts[n].Published,
			To:     f.Contracts[n].Provider.Code,
		})
	}

	return all, err
}

func (p actDocument[T]) toUntypedDocument() document.Document[any] {
	return actDocument[any]{Act: p.Act, id: p.id, title: p.title, data: p.data}.toDocument()
}
