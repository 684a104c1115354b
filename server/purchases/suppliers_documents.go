package purchases

import (
	"context"
	"net/http"
	"net/url"
	"slices"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/access"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/papers"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// documentLink is a document that a supplier can download.
type documentLink struct {
	Title, URL string
	// Own is true for a document addressed to the supplier, and false for a public one.
	Own bool
}

// addDocuments adds to the page of a purchase its documents, and the replies to the visitor's letters.
func (s *Service) addDocuments(ctx context.Context, page *supplierPage, who *bidding.Supplier) error {
	numbers := []string{page.Tender.Number}
	if who != nil {
		letters, err := s.Bidding.Store.Letters(ctx, page.Tender.Number)
		if err != nil {
			return err
		}
		for _, l := range slices.Backward(letters) {
			if l.Supplier.ID != who.ID {
				continue
			}
			number, err := s.letterCaseNumber(ctx, l)
			if err != nil {
				return err
			}
			numbers = append(numbers, number)
		}
	}

	for _, number := range numbers {
		links, err := s.supplierDocumentLinks(ctx, number, who)
		if err != nil {
			return err
		}
		page.Documents = append(page.Documents, links...)
	}

	return nil
}

// supplierDocumentLinks lists the documents of a purchase, or of a supplier's challenge to it (质疑), that a supplier
// may read, the newest first. who is nil without a login.
func (s *Service) supplierDocumentLinks(
	ctx context.Context, number string, who *bidding.Supplier,
) (links []documentLink, err error) {
	_, issued, err := s.loadIssuedDocuments(ctx, number, who)
	for _, d := range slices.Backward(issued) {
		if d.Reply {
			d.Title += " " + number
		}
		links = append(links, documentLink{
			Title: d.Title,
			URL:   tenderPath(number) + "/ws/" + d.Kind.Key + "/" + url.PathEscape(d.ID),
			Own:   !d.Public,
		})
	}
	return links, err
}

// loadIssuedDocuments returns a case with the documents that a supplier may read. An unknown case has none.
func (s *Service) loadIssuedDocuments(
	ctx context.Context, number string, who *bidding.Supplier,
) (c record.Case, readable []papers.Issued, err error) {
	c, err = s.Reader.Case(ctx, access.Everything, number)
	if procedure.AsError(err) != nil {
		return c, nil, nil
	}
	if err != nil {
		return c, nil, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return c, nil, err
	}

	issued, err := s.documentSource().Issued(ctx, document.Case{Case: c, Units: units}, s.Cases.DocumentKinds)
	for _, d := range issued {
		may := d.Public || (who != nil && d.To == who.Code)
		if d.Reply && who != nil {
			if may, err = s.isSentBy(ctx, c, who); err != nil {
				return c, nil, err
			}
		}
		if may {
			readable = append(readable, d)
		}
	}

	return c, readable, err
}

// isSentBy reports whether case c was filed for a letter from the account who. Anybody can register under a credit
// code, so the code in the case's form proves nothing.
func (s *Service) isSentBy(ctx context.Context, c record.Case, who *bidding.Supplier) (bool, error) {
	remedy, err := s.loadRemedy(ctx, c)
	if err != nil || remedy == nil {
		return false, err
	}
	letters, err := s.Bidding.Store.Letters(ctx, remedy.Purchase)
	for _, l := range letters {
		if l.Supplier.ID != who.ID {
			continue
		}
		if as, err := s.letterCaseNumber(ctx, l); err != nil || as == c.Number {
			return err == nil, err
		}
	}
	return false, err
}

// loadRemedy returns the details of c if it is a supplier's inquiry, challenge or complaint, and nil
// for any other case.
func (s *Service) loadRemedy(ctx context.Context, c record.Case) (*purchases.Remedy, error) {
	dossier := s.Hooks[c.Kind].Dossier
	if dossier == nil {
		return nil, nil
	}
	d, err := dossier(ctx, c.Number, purchases.Unsent{})
	return d.Remedy, err
}

// sendSupplierDocument serves the document that the URL names as a Word file, if it is public or
// addressed to the visitor.
func (s *Service) sendSupplierDocument(ctx context.Context, g *gin.Context) error {
	who, err := s.signedInSupplier(ctx)
	if err != nil {
		return err
	}

	c, issued, err := s.loadIssuedDocuments(ctx, g.Param("number"), who)
	if err != nil {
		return err
	}

	at := slices.IndexFunc(issued, func(d papers.Issued) bool {
		return d.Kind.Key == g.Param("kind") && d.ID == g.Param("id")
	})
	if at < 0 {
		return procedure.Errorf(procedure.NotFound, "document.not_found",
			"未找到该文书，或您不是其收件方。请登录后在采购页面下载发送给您的文书。")
	}

	file, err := s.Cases.Printing().FillIssued(ctx, issued[at].Kind, c, issued[at].Document)
	if err != nil {
		return err
	}
	g.Header("Content-Disposition", rest.Disposition(file.Title+".docx"))
	g.Data(http.StatusOK, rest.DOCX, file.Word())
	return nil
}
