package suppliers

import (
	"context"
	"net/http"
	"net/url"
	"slices"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/papers"
	"gongzhi/server/purchases/tenders"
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
			number, err := s.Tenders.LetterCaseNumber(ctx, l)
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
	_, issued, err := s.Tenders.LoadIssuedDocuments(ctx, number, who)
	for _, d := range slices.Backward(issued) {
		if d.Reply {
			d.Title += " " + number
		}
		links = append(links, documentLink{
			Title: d.Title,
			URL:   tenders.PublicPath(number) + "/ws/" + d.Kind.Key + "/" + url.PathEscape(d.ID),
			Own:   !d.Public,
		})
	}
	return links, err
}

// sendSupplierDocument serves the document that the URL names as a Word file, if it is public or
// addressed to the visitor.
func (s *Service) sendSupplierDocument(ctx context.Context, g *gin.Context) error {
	who, err := s.signedInSupplier(ctx)
	if err != nil {
		return err
	}

	c, issued, err := s.Tenders.LoadIssuedDocuments(ctx, g.Param("number"), who)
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
