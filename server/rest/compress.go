package rest

import (
	"net/http"

	"github.com/klauspost/compress/gzhttp"
)

// Compressed length leaks content (BREACH). An attacker who sees response sizes on the network, and can make the
// victim's browser repeat a request with guesses that appear in the response, recovers a secret in it character by
// character. So no response is compressed that can hold both a secret and a guess:
//
//   - The console's files and the public pages of polls hold no secret and are the same for everybody.
//   - Of the API only responses to GET are compressed. Secrets are returned by POST: sessions, letters with personal
//     codes, and a poll opened by its code with the receipts. The one secret that a GET returns, to its owner, is the
//     URL of the user's own chat robot, and nobody else can write into that response.
//   - Over TLS only same-origin requests are compressed. A navigation from another site is answered uncompressed, and
//     anything else that it embeds comes without the session (SameSite=Lax, or Site.Mount).

// Compressed wraps a handler so that HTML and JSON are sent with gzip where the client accepts it.
func Compressed(next http.Handler) http.Handler {
	wrap, err := gzhttp.NewWrapper(gzhttp.EnableZstd(false), gzhttp.ContentTypes([]string{
		"text/html", "application/json", "application/problem+json",
	}))
	if err != nil {
		panic(err) // the options are the two above
	}
	return wrap(next)
}

// MayCompress reports whether the API response to r is safe from BREACH: r is a GET, and
// same-origin or over plain HTTP.
func (p Proxies) MayCompress(r *http.Request) bool {
	site := r.Header.Get("Sec-Fetch-Site") // browsers send it over TLS alone
	return r.Method == http.MethodGet && (site == "same-origin" || (site == "" && !p.OverTLS(r)))
}
