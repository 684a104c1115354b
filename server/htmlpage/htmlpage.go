// Package htmlpage renders the pages that the server writes itself, for people without the console. It has their
// two layouts: one for screens, and one for long lists that are printed and posted on a wall. Both are in large
// type and need no script.
package htmlpage

import (
	"bytes"
	"embed"
	"errors"
	"html/template"
	"io/fs"
	"log/slog"
	"maps"

	"github.com/gin-gonic/gin"

	"gongzhi/server/rest"
)

//go:embed *.html
var layouts embed.FS

var messagePage = Screen(layouts, nil, "message.html")

// Template is a page within a layout.
type Template struct{ page *template.Template }

// Screen parses the template files that match patterns into a page with the layout for screens. The files must define
// the templates "title" and "content", and may define "header". It panics if they are malformed.
func Screen(files fs.FS, funcs template.FuncMap, patterns ...string) Template {
	page := template.Must(template.ParseFS(layouts, "screen.html"))
	return Template{template.Must(page.Funcs(funcs).ParseFS(files, patterns...))}
}

// Wall parses a page like Screen, and adds the compact A4 print layout for long lists that are posted on a wall.
func Wall(files fs.FS, funcs template.FuncMap, patterns ...string) Template {
	return Template{template.Must(Screen(files, funcs, patterns...).page.ParseFS(layouts, "wall.html"))}
}

// Send renders the page with data and responds with it, with caching forbidden. If rendering fails, it
// responds with the error.
func (t Template) Send(g *gin.Context, log *slog.Logger, status int, data any) {
	ctx := g.Request.Context()
	var out bytes.Buffer
	values := map[string]any{"Page": data, "Footer": footerOf(ctx)}
	if err := t.page.Execute(&out, values); err != nil {
		rest.Explain(ctx, log, err).Write(g.Writer)
		return
	}
	g.Header("Cache-Control", "no-store")
	rest.WriteHTML(g, status, out.Bytes())
}

// Message is an error that SendError shows in its own words.
type Message struct {
	Status      int
	Title, Text string
}

// Error returns the title.
func (m Message) Error() string { return m.Title }

// SendError responds with a page that explains an error in a heading and a sentence.
func SendError(g *gin.Context, log *slog.Logger, err error) {
	m := Explain(g, log, err)
	messagePage.Send(g, log, m.Status, m)
}

// Explain returns what the user is told about an error, and sets the response headers that go with it.
func Explain(g *gin.Context, log *slog.Logger, err error) (m Message) {
	if errors.As(err, &m) {
		return m
	}
	p := rest.Explain(g.Request.Context(), log, err)
	maps.Copy(g.Writer.Header(), p.GetHeaders())
	return Message{Status: p.Status, Title: p.Title, Text: p.Detail}
}
