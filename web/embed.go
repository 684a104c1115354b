// Package web serves the console (控制台), which is built into the binary.
//
// The folder dist holds what Vite builds. Only dist/placeholder.html is kept under version control, so that the Go
// program can be built without Node; it is what visitors see until the console has been built.
package web

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"mime"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

//go:embed all:dist
var dist embed.FS

const (
	index       = "index.html"
	taskPage    = "task.html"
	reference   = "reference.html"
	placeholder = "placeholder.html"
	hashedDir   = "assets/" // Vite puts a content hash into the name of every file in this folder
)

// Handler serves the built console: files as they are, the entry page for every address that looks like a page of the
// console, the API reference at /api/docs, and 404 for everything else. adapt fits an entry page to the site, such as
// to its base path.
func Handler(adapt func(page []byte) []byte) http.Handler {
	files, err := fs.Sub(dist, "dist")
	if err != nil {
		panic(err) // the folder is part of the binary: its absence is a programming error
	}
	return newHandler(files, adapt)
}

// newHandler returns the handler that Handler describes, for the given files.
func newHandler(files fs.FS, adapt func([]byte) []byte) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			w.Header().Set("Allow", "GET, HEAD")
			http.Error(w, "method not allowed", http.StatusMethodNotAllowed)
			return
		}

		serve := func(name string) bool { return serveFile(w, r, files, name, adapt) }
		name := strings.TrimPrefix(path.Clean("/"+r.URL.Path), "/")
		if name != "" && name != placeholder && !isCompressedCopy(name) && serve(name) {
			return
		}

		// The residents' pages (居民表决, 我要报事) are programs of their own, so that a phone does not
		// load the console.
		if (name == "v" || name == "bs") && serve(name+".html") {
			return
		}

		if name == "api/docs" && (serve(reference) || serve(placeholder)) {
			return
		}

		if opensTask(name, r.URL.Query()) {
			preloadCase(w.Header(), name)
			if serve(taskPage) {
				return
			}
		}

		if isPage(name) && (serve(index) || serve(placeholder)) {
			return
		}
		http.NotFound(w, r)
	})
}

// isPage reports whether a path may be a page of the console: it is outside the API, assets and probes, and is no
// top-level file name. Below the top level a dot is part of an id: /notices/XW-ZR-2026-014.n66.
func isPage(name string) bool {
	switch top, _, _ := strings.Cut(name, "/"); top {
	case "api", "assets", "healthz", "readyz", "metrics":
		return false
	}
	return path.Ext(name) == "" || strings.Contains(name, "/")
}

// opensTask reports whether an address is a message's link to a task, or the page to which 企业微信 or the identity
// provider redirects after a sign-in. These get the light task page, which reloads with the parameter "console" if it
// needs the full console.
func opensTask(name string, query url.Values) bool {
	task := path.Dir(name) == "cases" && query.Has("act")
	return (task || name == "login/workplace" || name == "login/sso") && !query.Has("console")
}

// preloadCase adds Link headers to h, so that the browser fetches the session and the case of a case's page while it
// loads the scripts. The addresses are relative, so they hold below a base path.
func preloadCase(h http.Header, page string) {
	if number, ok := strings.CutPrefix(page, "cases/"); ok {
		for _, address := range []string{"session", "cases/" + url.PathEscape(number)} {
			h.Add("Link", "<../api/v1/"+address+">; rel=preload; as=fetch; crossorigin")
		}
	}
}

// serveFile sends one file with its caching headers, precompressed if the client accepts that. It returns false if
// there is no such file.
func serveFile(w http.ResponseWriter, r *http.Request, files fs.FS, name string, adapt func([]byte) []byte) bool {
	info, err := fs.Stat(files, name)
	if err != nil || info.IsDir() {
		return false
	}

	content, err := fs.ReadFile(files, name)
	if err != nil {
		return false
	}
	built := content
	if path.Ext(name) == ".html" {
		content = adapt(built)
	}

	h := w.Header()
	for _, c := range codings {
		twin, err := fs.ReadFile(files, name+c.suffix)
		if err != nil || !bytes.Equal(content, built) {
			continue
		}
		h.Set("Vary", "Accept-Encoding")
		if acceptsEncoding(r, c.name) {
			content = twin
			h.Set("Content-Encoding", c.name)
			h.Set("Content-Length", strconv.Itoa(len(content))) // ServeContent leaves it out of what is encoded
			break
		}
	}

	h.Set("Content-Type", contentType(name))
	h.Set("X-Content-Type-Options", "nosniff")
	if strings.HasPrefix(name, hashedDir) {
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
	} else {
		// The entry page names the hashed files, so it must be revalidated after every upgrade. The ETag
		// makes that cheap.
		h.Set("Cache-Control", "no-cache")
		h.Set("ETag", fmt.Sprintf(`"%x"`, sha256.Sum256(content)))
	}

	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
	return true
}

// coding is a compression, with the suffix of the copies that the build writes beside files.
type coding struct{ name, suffix string }

var codings = []coding{{"br", ".br"}, {"gzip", ".gz"}} // the smaller first

func isCompressedCopy(name string) bool {
	return slices.ContainsFunc(codings, func(c coding) bool { return path.Ext(name) == c.suffix })
}

func acceptsEncoding(r *http.Request, wanted string) bool {
	for coding := range strings.SplitSeq(strings.Join(r.Header.Values("Accept-Encoding"), ","), ",") {
		name, weight, _ := strings.Cut(coding, ";")
		if strings.EqualFold(strings.TrimSpace(name), wanted) {
			return strings.TrimRight(strings.TrimSpace(weight), "0.") != "q=" // q=0 refuses it
		}
	}
	return false
}

// mediaTypes maps extensions to media types, so that these do not depend on the machine's own table.
var mediaTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".json": "application/json", ".svg": "image/svg+xml", ".png": "image/png", ".ico": "image/x-icon",
	".webp": "image/webp", ".woff2": "font/woff2", ".map": "application/json", ".txt": "text/plain; charset=utf-8",
}

func contentType(name string) string {
	return cmp.Or(mediaTypes[path.Ext(name)], mime.TypeByExtension(path.Ext(name)), "application/octet-stream")
}
