package admissions

import (
	"context"
	"crypto/subtle"
	"embed"
	"encoding/json"
	"math"
	"net/http"
	"slices"
	"strings"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/cases/caseforms"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/htmlpage"
	"gongzhi/server/rest"
)

// This file serves the public page on which whoever holds the receipt of a refusal (拒绝回执) checks whether it is
// genuine and still valid. The receipt's check code, which is the hash of its event, is the only key to it.

//go:embed receipt_check.html
var receiptCheckFiles embed.FS

var receiptCheckPage = htmlpage.Screen(receiptCheckFiles, nil, "receipt_check.html")

// receiptCheck is what the page shows.
type receiptCheck struct {
	Path         string
	Number, Code string // as they were entered
	MinCode      int
	IsUnknown    bool   // they name no receipt
	Text         string // of the receipt in force; empty: only the form is shown
	IsReplaced   bool   // a correction has replaced the receipt that was named
	Ending       string // see caseforms.Standing
}

func (s *Service) receiptCheckPage() rest.Page {
	claims := func(r *http.Request) bool { return r.URL.Path == urlpath.ReceiptCheck }
	return rest.PublicPages(s.Proxies, s.serveReceiptCheck, claims)
}

func (s *Service) serveReceiptCheck(g *gin.Context) {
	check := receiptCheck{
		Path:    urlpath.ReceiptCheck,
		Number:  strings.ToUpper(strings.TrimSpace(g.Query("number"))),
		Code:    strings.ToLower(strings.Join(strings.Fields(g.Query("code")), "")),
		MinCode: caseforms.MinCheckCode,
	}
	if check.Number != "" || check.Code != "" {
		if err := s.checkReceipt(g.Request.Context(), &check); err != nil {
			htmlpage.SendError(g, s.Logger, err)
			return
		}
	}

	status := http.StatusOK
	if check.IsUnknown {
		status = http.StatusNotFound
	}
	receiptCheckPage.Send(g, s.Logger, status, check)
}

// checkReceipt completes check with what is on record. An unknown case and a wrong code give the same result.
func (s *Service) checkReceipt(ctx context.Context, check *receiptCheck) error {
	check.IsUnknown = true
	if len(check.Code) < caseforms.MinCheckCode || !isPlainASCII(check.Number) {
		return nil
	}

	types := []procedure.EventType{procedure.ReceiptIssued, procedure.ReceiptSetAside, procedure.CaseClosed}
	events, err := s.Reader.EventsOfTypes(ctx, check.Number, math.MaxInt64, types)
	if err != nil && !procedure.IsNotFound(err) {
		return err
	}

	receipts := slicex.Filter(events, func(e procedure.Event) bool { return e.Type == procedure.ReceiptIssued })
	named := slices.IndexFunc(receipts, func(e procedure.Event) bool {
		leading := e.Hash[:min(len(e.Hash), len(check.Code))]
		return subtle.ConstantTimeCompare([]byte(leading), []byte(check.Code)) == 1
	})
	if named < 0 {
		return nil
	}

	var inForce procedure.Issued
	if err := json.Unmarshal(receipts[len(receipts)-1].Data, &inForce); err != nil {
		return err
	}
	standing, err := caseforms.ReadStanding(events)
	check.IsUnknown = false
	check.Text = inForce.Text
	check.IsReplaced = named < len(receipts)-1
	check.Ending = standing.Ending
	return err
}

// isPlainASCII reports whether a text can be a case's number. A database may refuse other bytes with an error.
func isPlainASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' })
}
