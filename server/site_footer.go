package server

import (
	"context"
	"net/http"
	"time"

	"gongzhi/internal/siteinfo"
	"gongzhi/server/htmlpage"
	"gongzhi/server/rest"
)

// footerWithin is how long a page waits for its footer.
const footerWithin = time.Second

// SiteFooter is what the public pages and the sign-in page show at their foot.
type SiteFooter struct {
	Items []siteinfo.FooterItem `json:"items" doc:"the statements in their order; empty while nothing is set"`
}

func (s *Server) getSiteFooter(ctx context.Context, _ *rest.None) (*rest.Reply[SiteFooter], error) {
	return rest.Answer(SiteFooter{Items: s.readFooter(ctx)}), nil
}

// withFooter returns r with a context from which a server-rendered page gets its footer.
func (s *Server) withFooter(r *http.Request) *http.Request {
	return r.WithContext(htmlpage.WithFooter(r.Context(), s.readFooter))
}

// readFooter returns the site's footer. If the database fails, it returns the footer that was read last, so that the
// page which reports the failure still says whom to contact.
func (s *Server) readFooter(ctx context.Context) []siteinfo.FooterItem {
	ctx, cancel := context.WithTimeout(ctx, footerWithin)
	defer cancel()

	info, err := siteinfo.Read(ctx, s.Reader)
	if err != nil {
		s.Logger.WarnContext(ctx, "the site's footer cannot be read", "error", err)
		last, _ := s.lastSiteInfo.Load().(siteinfo.SiteInfo)
		return last.Footer()
	}

	s.lastSiteInfo.Store(info)
	return info.Footer()
}
