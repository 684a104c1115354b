package suppliers

import (
	"embed"
	"io/fs"
	"path"
	"strings"

	"gongzhi/server/htmlpage"
)

// templates holds the frame of the suppliers' pages, one file for each page, and the parts that pages share.
//
//go:embed templates
var templates embed.FS

// pageTemplates are the suppliers' pages by name.
var pageTemplates = mustParsePageTemplates()

func mustParsePageTemplates() map[string]htmlpage.Template {
	files, err := fs.Glob(templates, "templates/pages/*.html")
	if err != nil {
		panic(err)
	}
	pages := map[string]htmlpage.Template{}
	for _, file := range files {
		name := strings.TrimSuffix(path.Base(file), ".html")
		pages[name] = htmlpage.Screen(templates, nil, "templates/frame.html", "templates/parts/*.html", file)
	}
	return pages
}
