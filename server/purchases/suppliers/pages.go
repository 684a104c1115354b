package suppliers

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/gin-gonic/gin"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/notify"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/server/htmlpage"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// Suppliers have a session cookie of their own, so that a supplier is never mistaken for an official or the reverse.
const (
	secureSupplierCookie = "__Host-gongzhi-gys"
	PlainSupplierCookie  = "gongzhi-gys"
	supplierSessionKey   = "supplier"
	SupplierIdle         = 2 * time.Hour // an offer is not written in half an hour
)

// supplierPage is the data of the template of a suppliers' page.
type supplierPage struct {
	Show      string // the file in templates/pages
	Title     string
	Who       *bidding.Supplier // nil: nobody has signed in
	Error     string
	Done      string    // what has just been done
	Form      rest.Form // the typed input, which a refused form shows again
	Open      []tenderView
	Mine      []tenderView
	Rest      []tenderView // the running tenders that no longer take offers
	Tender    *tenderView
	Lots      []lotView // the lots of the tender, or of the project whose lot it is
	Letters   []ownLetter
	Notices   []publicNotice // the notices of one case, the newest first
	Documents []documentLink
	Board     noticeBoard
	Mandate   *mandateView
	Confirm   *confirmation
	Finals    []finalView // the final prices of the current round, the last one first
	Refunded  string      // when the refund of the deposits was recorded
	Outcome   *purchases.Outcome
	outcomes  map[int]*purchases.Outcome // keyed by round
	Saved     bool                       // the page is downloaded, and has no links
	Rounds    []roundView
	Resets    []ownReset
	LastReset string          // when the password was last reset, or a reset requested; empty if not recently
	Sends     string          // the channels that send reset codes, in Chinese; empty if none does
	Mails     bool            // reset codes can be sent by mail
	Personal  personal.Notice // the privacy notice for the registration
	Framed    bool            // the page is shown in a frame, where the browser may refuse the cookie
	Today     string
	next      string // the page to go to instead
}

// supplierVisit is a request to a page of suppliers.
type supplierVisit struct {
	*gin.Context
	who  *bidding.Supplier
	form rest.Form
	// unread is why the files of the form were refused. The handler returns it with its page, which
	// keeps what was typed.
	unread error
}

// supplierHandler builds a page. A page that it returns with an error is shown with the error's message.
type supplierHandler func(ctx context.Context, v supplierVisit) (supplierPage, error)

// Pages returns the handler of the suppliers' pages. Responses are not compressed, because they echo what
// the supplier typed.
func (s *Service) Pages() http.Handler {
	pages := rest.NewGin(s.Proxies)
	const get, post = http.MethodGet, http.MethodPost
	for _, r := range []struct {
		method, path string
		handle       supplierHandler
		known        bool // only for suppliers who have signed in
	}{
		{method: get, path: "", handle: s.homePage, known: false},
		{method: get, path: "/register", handle: showEmptyForm(registerPage), known: false},
		{method: post, path: "/register", handle: s.registerSupplier, known: false},
		{method: get, path: "/login", handle: showEmptyForm(loginPage), known: false},
		{method: post, path: "/login", handle: s.supplierLogin, known: false},
		{method: post, path: "/logout", handle: s.supplierLogout, known: false},
		{method: get, path: "/password", handle: showEmptyForm(forgottenPasswordPage), known: false},
		{method: post, path: "/password", handle: s.requestResetCode, known: false},
		{method: get, path: "/password/new", handle: showEmptyForm(newPasswordPage), known: false},
		{method: post, path: "/password/new", handle: s.renewPassword, known: false},
		{method: get, path: "/unit", handle: s.showMandate, known: true},
		{method: post, path: "/unit", handle: s.uploadMandate, known: true},
		{method: get, path: "/cg/:number", handle: s.casePage, known: false},
		{method: post, path: "/cg/:number/offer", handle: s.submitOffer, known: true},
		{method: post, path: "/cg/:number/offer/check", handle: s.previewOffer, known: true},
		{method: post, path: "/cg/:number/edit", handle: s.loadTenderPage, known: true},
		{method: get, path: "/cg/:number/receipt", handle: s.receiptPage, known: true},
		{method: post, path: "/cg/:number/final/check", handle: s.previewFinalPrice, known: true},
		{method: post, path: "/cg/:number/final", handle: s.submitFinalPrice, known: true},
		{method: post, path: "/cg/:number/final/leave", handle: s.leaveNegotiation, known: true},
		{method: post, path: "/cg/:number/withdraw", handle: s.withdrawOffer, known: true},
		{method: post, path: "/cg/:number/letter", handle: s.sendLetter, known: true},
		{method: get, path: "/cg/:number/rounds", handle: s.ownRoundsPage, known: true},
	} {
		takesFiles := r.method == post &&
			(r.path == "/unit" || r.path == "/cg/:number/offer" || r.path == "/cg/:number/letter")
		pages.Handle(r.method, tenders.SuppliersPath+r.path, s.supplierRoute(r.handle, r.known, takesFiles))
	}

	pages.GET(tenders.SuppliersPath+"/cg/:number/papers/:file", s.supplierDownload(s.sendTenderAttachment))
	pages.GET(tenders.SuppliersPath+"/cg/:number/files/:file", s.supplierDownload(s.sendLetterFile))
	pages.GET(tenders.SuppliersPath+"/cg/:number/ws/:kind/:id", s.supplierDownload(s.sendSupplierDocument))
	pages.GET(tenders.SuppliersPath+"/cg/:number/notices/:file", s.supplierDownload(s.sendNoticeFile))
	missing := func(g *gin.Context) {
		s.renderSupplierPage(g, supplierPage{},
			procedure.Errorf(procedure.NotFound, "route.not_found", "未找到该页面，请核对网址。"))
	}
	pages.NoRoute(missing)
	pages.NoMethod(missing)
	return rest.NoStore(s.Auth.WithSession(secureSupplierCookie, PlainSupplierCookie, pages))
}

// supplierRoute adapts a page handler to gin: it loads the session, reads the form and renders the page. If known is
// true, a visitor must sign in. To bound memory, files are read only if takesFiles and the supplier is signed in. The
// time limit begins after the upload.
func (s *Service) supplierRoute(handle supplierHandler, known, takesFiles bool) gin.HandlerFunc {
	return func(g *gin.Context) {
		v := supplierVisit{Context: g}
		var page supplierPage
		who, err := s.signedInSupplier(g.Request.Context())

		v.who = who
		if g.Request.Method == http.MethodPost {
			files := int64(0)
			if who != nil && takesFiles {
				end, gone := s.uploads.begin(g.Request.Context(), who.ID)
				if gone != nil {
					return
				}
				defer end()
				files = rest.MaxFile
			}
			form, unread := rest.ReadForm(g, s.Clock.Wall(), files)
			v.form = form
			if files > 0 {
				v.unread = unread
			} else if err == nil && (who != nil || !known) {
				err = unread
			}
		}

		ctx, cancel := context.WithTimeout(g.Request.Context(), rest.RequestTimeout)
		defer cancel()
		if err == nil && who != nil && takesFiles { // the session may have been ended while the files arrived
			who, err = s.signedInSupplier(ctx)
			v.who = who
		}

		switch {
		case err != nil:
		case known && who == nil:
			page = loginPage(rest.Form{Values: url.Values{"cg": {g.Param("number")}}})
			err = rest.NewProblem(http.StatusUnauthorized, "supplier.signed_out",
				"您尚未登录或登录已过期，请登录后重新递交。")
		default:
			page, err = handle(ctx, v)
		}

		page.Who = cmp.Or(page.Who, v.who)
		if err == nil && page.Who != nil && page.next == "" {
			page.LastReset, err = s.recentReset(ctx, page.Who)
		}
		s.renderSupplierPage(g, page, err)
	}
}

// renderSupplierPage renders a suppliers' page, with the message of err if there is one. Otherwise a set
// page.next redirects.
func (s *Service) renderSupplierPage(g *gin.Context, page supplierPage, err error) {
	status := http.StatusOK
	if err != nil {
		m := htmlpage.Explain(g, s.Logger, err)
		status, page.Error = m.Status, m.Text
		if page.Show == "" {
			page.Show, page.Title = "error", m.Title
		}
	} else if page.next != "" {
		rest.SeeOther(g, page.next)
		return
	} else if len(damage.Noted(g.Request.Context())) > 0 {
		page.Error = "部分项目的" + damage.Title + "，本页内容可能不全。如有疑问，请联系采购人。"
	}

	page.Sends, page.Mails = s.describeCodeChannels(), s.canSendOver(notify.Mail)
	page.Framed = g.GetHeader("Sec-Fetch-Dest") == "iframe"
	page.Today = calendar.DateOf(s.Clock.Now()).Long()
	cmp.Or(pageTemplates[page.Show], pageTemplates["error"]).Send(g, s.Logger, status, page)
}

// supplierDownload returns a handler that runs send with a timeout, and shows its error as a page. send may fail only
// before responding.
func (s *Service) supplierDownload(send func(context.Context, *gin.Context) error) gin.HandlerFunc {
	return func(g *gin.Context) {
		ctx, cancel := context.WithTimeout(g.Request.Context(), rest.ExportTimeout)
		defer cancel()
		if err := send(ctx, g); err != nil {
			who, _ := s.signedInSupplier(ctx) // for the header only
			s.renderSupplierPage(g, supplierPage{Who: who}, err)
		}
	}
}

// signedInSupplier returns the supplier of the session, or nil.
func (s *Service) signedInSupplier(ctx context.Context) (*bidding.Supplier, error) {
	var who bidding.Supplier
	valid, err := s.Auth.CheckSession(ctx, supplierSessionKey, SupplierIdle, func(id string) (_ string, err error) {
		var hash string
		who, hash, err = s.Bidding.Store.SupplierByID(ctx, id)
		return access.Fingerprint(hash), err
	})
	if !valid {
		return nil, err
	}
	return &who, nil
}

func (s *Service) signInSupplier(ctx context.Context, who bidding.Supplier, passwordHash string) error {
	return s.Auth.StartSession(ctx, supplierSessionKey, who.ID, access.Fingerprint(passwordHash))
}
