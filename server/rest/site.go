package rest

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/training"
)

// Site says where browsers reach the program. The zero value is the root of a host, outside any frame.
//
// Routes, templates and handlers use paths without the base. Mount removes it from requests; Path, SeeOther and
// WriteHTML add it to responses.
type Site struct {
	Origin string   // the origin of the public URL, as a browser writes it; empty without one
	Base   string   // the path of the public URL without a final slash: "/gongzhi", or ""
	Frames []string // the origins that may show the pages in a frame
	// Training marks the pages and workbooks of a demonstration or a training district.
	Training bool
}

var (
	basePattern   = regexp.MustCompile(`^(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)*$`)
	originPattern = regexp.MustCompile(`^https?://([a-z0-9_-]+(\.[a-z0-9_-]+)*)(:[0-9]{1,5})?$`)
	// A base that starts like one of the program's own paths could not be told from a request whose base the
	// gateway has removed.
	ownPaths = regexp.MustCompile(`^/(api$|(api/v1|assets|bs|gs|gys|healthz|notices|ps|readyz|sso|v)(/|$))`)
	rootLink = regexp.MustCompile(` (?:href|src|action)="/[^"]*`)
)

// ReadSite parses the settings GONGZHI_PUBLIC_URL and GONGZHI_FRAME_ORIGINS. Both may be empty.
func ReadSite(publicURL, frameOrigins string) (Site, error) {
	var s Site
	if publicURL != "" {
		u, err := url.Parse(publicURL)
		if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" || u.RawQuery != "" ||
			u.Fragment != "" {
			return Site{},
				errors.New("GONGZHI_PUBLIC_URL 应写作 https://vote.example.cn，在网关的子路径下的写作 https://zw.example.cn/gongzhi")
		}

		s.Origin, s.Base = originOf(u), u.EscapedPath()
		if s.Base = strings.TrimSuffix(s.Base, "/"); strings.Trim(s.Base, "/") == "" {
			s.Base = ""
		}
		if !basePattern.MatchString(s.Base) || (s.Base != "" && strings.ContainsAny(publicURL, "?#")) {
			return Site{}, errors.New(
				"GONGZHI_PUBLIC_URL 的路径只能用英文字母、数字和 - _ . ~，各段用一个 / 隔开，如 /apps/gongzhi",
			)
		}
		if ownPaths.MatchString(s.Base) {
			return Site{}, fmt.Errorf("GONGZHI_PUBLIC_URL 的路径 %s 和本系统自己的地址重名，请换一个，如 /gongzhi",
				s.Base)
		}
	}

	for _, text := range strings.FieldsFunc(frameOrigins, func(r rune) bool {
		return strings.ContainsRune(",，、;； \t\r\n", r)
	}) {
		u, err := url.Parse(text)
		if err != nil || u.User != nil || strings.Trim(u.Path, "/")+u.RawQuery+u.Fragment != "" ||
			!originPattern.MatchString(originOf(u)) {
			return Site{}, fmt.Errorf(
				"GONGZHI_FRAME_ORIGINS 的第 %d 项应写作 https://portal.example.cn：带协议，不带路径，不用通配符",
				len(s.Frames)+1,
			)
		}
		s.Frames = append(s.Frames, originOf(u))
	}

	s.Frames = slices.Compact(slices.Sorted(slices.Values(s.Frames)))
	return s, nil
}

// originOf returns the origin of a URL in lower case and without a default port.
func originOf(u *url.URL) string {
	return u.Scheme + "://" +
		strings.TrimSuffix(strings.ToLower(u.Host), map[string]string{"http": ":80", "https": ":443"}[u.Scheme])
}

type siteKey struct{}

// SiteOf returns the site of a request's context, and the zero value for any other context.
func SiteOf(ctx context.Context) Site {
	s, _ := ctx.Value(siteKey{}).(Site)
	return s
}

// Mount is the outermost middleware: it puts s into the context and strips the base path, which a gateway may or may
// not pass on. If framing is allowed, it also drops the cookies of cross-site requests that are not navigations.
func (s Site) Mount(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = r.WithContext(context.WithValue(r.Context(), siteKey{}, s))
		if s.isUnderBase(r.URL.EscapedPath()) {
			u := *r.URL
			u.Path, u.RawPath = strings.TrimPrefix(u.Path, s.Base), strings.TrimPrefix(u.RawPath, s.Base)
			u.Path = cmp.Or(u.Path, "/")
			r.URL = &u
		}
		// A cookie that works in frames is also sent with the images and scripts that any other site loads from here.
		// Ignore it there, as the browser does with SameSite=Lax.
		if len(s.Frames) > 0 && r.Header.Get("Sec-Fetch-Site") == "cross-site" &&
			r.Header.Get("Sec-Fetch-Mode") != "navigate" {
			r.Header = r.Header.Clone()
			r.Header.Del("Cookie")
		}
		next.ServeHTTP(w, r)
	})
}

// isUnderBase reports whether there is a base and a path is at or below it.
func (s Site) isUnderBase(path string) bool {
	return s.Base != "" && strings.HasPrefix(path+"/", s.Base+"/")
}

// trainingBand stands at the top of a screen, and across every printed page.
const trainingBand = `<aside class="training">` + training.Notice + `</aside><style>` +
	`.training{background:#ffe9a8;color:#4a3500;font:bold 18px/1.3 sans-serif;text-align:center}` +
	`@media print{.training{position:fixed;top:45%;left:0;right:0;background:none;font-size:32pt;opacity:.25}}</style>`

// Adapt returns a page as this site shows it: below its base path, and marked if it is for training.
func (s Site) Adapt(page []byte) []byte {
	if s.Training {
		page = bytes.Replace(page, []byte("<body>"), []byte("<body>"+trainingBand), 1)
	}
	return s.rebase(page)
}

// rebase returns page with s.Base before each href, src and action that starts with a single slash and lacks
// it. It relies on html/template, which escapes quotation marks in text, so that nothing a user has typed looks
// like an attribute.
func (s Site) rebase(page []byte) []byte {
	if s.Base == "" {
		return page
	}
	return rootLink.ReplaceAllFunc(page, func(link []byte) []byte {
		name, path, _ := bytes.Cut(link, []byte(`"`))
		if bytes.HasPrefix(path, []byte("//")) || s.isUnderBase(string(path)) {
			return link
		}
		return slices.Concat(name, []byte(`"`+s.Base), path)
	})
}

// CookieName returns name, with the prefix __Secure- instead of __Host- if the site has a base path: browsers accept
// __Host- only for the whole host, which other systems share below a gateway.
func (s Site) CookieName(name string) string {
	if s.Base == "" {
		return name
	}
	return strings.Replace(name, "__Host-", "__Secure-", 1)
}

// Path returns path, such as urlpath.API+"/commands/7", prefixed with the base path of the site in ctx.
func Path(ctx context.Context, path string) string { return SiteOf(ctx).Base + path }

// SeeOther sends a 303 redirect to path, prefixed with the site's base path.
func SeeOther(g *gin.Context, path string) {
	g.Redirect(http.StatusSeeOther, Path(g.Request.Context(), path))
}

// WriteHTML sends a page that html/template has rendered, adapted to the site.
func WriteHTML(g *gin.Context, status int, page []byte) {
	g.Data(status, "text/html; charset=utf-8", SiteOf(g.Request.Context()).Adapt(page))
}
