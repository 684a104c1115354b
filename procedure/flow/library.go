package flow

import (
	"cmp"
	"embed"
	"encoding/json"
	"io/fs"
	"path"
	"strings"
	"sync"
)

// The folder released has the templates for clients that know only the formats before 6. Programs depend on their steps, answers
// and fields, so these files never change.
//
//go:embed library/*.yaml library/released/*.yaml
var library embed.FS

// Templates returns the names of the library's templates: procedures that a district copies, changes and publishes.
var Templates = sync.OnceValue(func() []string { return listTemplates("library") })

// These hold each template as JSON, which is read many times faster than its file.
var (
	templateJSON = sync.OnceValue(func() map[string][]byte { return readTemplates("library") })
	releasedJSON = sync.OnceValue(func() map[string][]byte { return readTemplates("library/released") })
)

func listTemplates(folder string) (names []string) {
	files, _ := fs.Glob(library, folder+"/*.yaml") // the pattern is valid
	for _, file := range files {
		names = append(names, strings.TrimSuffix(path.Base(file), ".yaml"))
	}
	return names
}

func readTemplates(folder string) map[string][]byte {
	all := map[string][]byte{}
	for _, name := range listTemplates(folder) {
		file, _ := library.ReadFile(folder + "/" + name + ".yaml") // it was listed
		d, err := Read(file)
		if err != nil {
			panic(name + ": " + err.Error()) // a test reads them all
		}
		d.Template = name
		all[name] = d.Text()
	}
	return all
}

// Template returns a fresh copy of the named template, or nil.
func Template(name string) *Definition { return decodeTemplate(templateJSON()[name]) }

// TemplateFor returns a fresh copy of the named template for a client that knows the formats up to format, or nil. A template that
// exists only in the latest format is returned in that.
func TemplateFor(name string, format int) *Definition {
	if format >= meaningsFormat {
		return Template(name)
	}
	return cmp.Or(decodeTemplate(releasedJSON()[name]), Template(name))
}

func decodeTemplate(text []byte) *Definition {
	var d Definition
	if json.Unmarshal(text, &d) != nil {
		return nil
	}
	return &d
}
